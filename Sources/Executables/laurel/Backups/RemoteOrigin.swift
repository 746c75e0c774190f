import AsyncIO
import BackupStorage
import CurlClients
import Foundation
import Leaderboards

/// A running node as the source of a backup, over its admin API.
struct RemoteOrigin: BackupOrigin {
    let client: AdminClient

    func outline() async throws -> BackupOutline {
        var bytes: [UInt8] = []
        try await stream("backup", []) { bytes += $0 }
        guard let outline = try? JSONDecoder().decode(BackupOutline.self, from: Data(bytes)) else {
            throw BackupError.unavailable(
                "\(client.address) can't be backed up by this version of laurel")
        }
        return outline
    }

    func checkpoint(of shard: ShardID, _ body: ([UInt8]) async throws -> Void) async throws {
        try await stream("backup/shards/\(escaped(shard.description))", [], body)
    }

    func records(group: Int, from position: LogPosition, _ body: ([UInt8]) async throws -> Void) async throws {
        try await stream("backup/logs/\(escaped(group))", [("position", position.description)], body)
    }

    func control(_ body: ([UInt8]) async throws -> Void) async throws { try await stream("backup/control", [], body) }

    func history(_ body: ([UInt8]) async throws -> Void) async throws {
        do { try await stream("backup/history", [], body) } catch let failure as Failure {
            throw BackupError.unavailable(failure.description)
        }
    }

    private func stream(
        _ path: String, _ query: [(String, String?)], _ body: ([UInt8]) async throws -> Void
    ) async throws {
        let request = client.request(.get, "/admin/v1/" + path + AdminClient.text(of: query), within: 48 * 3600)
        let download: Download
        do { download = try await client.http.download(request) } catch {
            throw Failure(.unavailable, "\(client.address) can't be reached: \(AdminClient.reason(error))")
        }
        guard download.head.status == 200 else {
            let bytes = Data(try await download.collect(upTo: 1 << 20))
            if download.head.status == 404, path == "backup/history" {
                return Progress.say(
                    "Warning: the node's version can't back up its history. Upgrade it to include that.")
            }
            throw client.failure(status: download.head.status, bytes)
        }
        while true {
            let part: [UInt8]?
            do { part = try await download.next() } catch {
                // The node has sent its status already, so ending the response is its only way to report a failure.
                let advice =
                    switch path {
                    case "backup/control": "Is its control database available? --without-control leaves that out."
                    case "backup/history": "Is its history database available? --without-history leaves that out."
                    default: "Run the command again."
                    }
                throw Failure(.unavailable, "\(client.address) closed the connection during \(path). \(advice)")
            }
            guard let part else { return }
            try await body(part)
        }
    }
}
