import Cryptography
import Formats
import Leaderboards
import NodeRuntime

/// A running node as the destination of a partial restore, over its admin API.
final class RemoteDestination: RestoreTransport {
    private struct Outline: Decodable, Sendable {
        struct Erasure: Decodable, Sendable {
            let digest: String
            let milliseconds: Int64
        }

        let shards: Int?
        let erasures: [Erasure]
        let irreplaceable: [String]
    }

    let client: AdminClient
    private let project: String
    private var nextProgress = ContinuousClock.now
    var progress = Progress()

    init(_ client: AdminClient, project: String) { (self.client, self.project) = (client, project) }

    func makeUpload(from origin: String, replaces: Bool, isDry: Bool) async throws -> RestoreUpload {
        let outline = try await client.send(
            .post, "projects/\(escaped(project))/restore", within: 600, as: Outline.self)
        var upload = RestoreUpload(
            from: origin, to: project, among: outline.shards, through: self, replaces: replaces, isDry: isDry)
        for erasure in outline.erasures {
            let digest = [UInt8](hexadecimal: erasure.digest.utf8) ?? []
            try upload.addErasure(sha256: digest, at: Timestamp(milliseconds: erasure.milliseconds))
        }
        upload.irreplaceable = Set(outline.irreplaceable)
        return upload
    }

    /// The time of that audit entry, or of the last one before it.
    func time(ofRevision revision: Int64) async throws -> Timestamp? {
        let page = try await client.send(
            .get, "audit", query: [("cursor", String(revision + 1)), ("limit", "1")], expecting: "items")
        return page[list: "items"].first.flatMap { Timestamp(rfc3339: $0[cell: "at"]) }
    }

    func audit(_ note: String) async throws { _ = try await post(["note": .string(note)]) }

    func ban(_ user: [UInt8]) async throws { _ = try await post(["ban": .string(base64URL(user))]) }

    private func post(_ body: JSONValue, within seconds: Int64 = 30) async throws -> JSONValue {
        try await client.send(
            .post, "projects/\(escaped(project))/restore", body: body, within: seconds, expecting: "result")
    }

    /// Repeats a step while the node says that it has done nothing, for longer than a killed run's parcel or lock lasts.
    func send(_ step: [UInt8]) async throws -> [UInt8] {
        let body: JSONValue = ["step": .string(base64URL(step))]
        let patience = Patience(seconds: 90)
        while true {
            do {
                return bytes(ofBase64URL: try await post(body, within: 120)[cell: "result"]) ?? []
            } catch let failure as Failure where failure.problemCode == "unavailable" && !patience.isOver {
                progress.show("Waiting: \(failure)")
                try await Task.sleep(for: .milliseconds(250))
            }
        }
    }

    /// At most once a second, because each line stays if the output is a file.
    func show(_ text: String) {
        guard ContinuousClock.now >= nextProgress else { return }
        nextProgress = .now + .seconds(1)
        progress.show(text)
    }

    func warn(_ text: String) {
        progress.end()
        Progress.say(Output.printable("Warning: \(text)."))
    }
}
