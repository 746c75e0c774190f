import AdminUseCases
import AsyncIO
import ControlPlane
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Collects a project's refused origins and tokens from all nodes. The request is the project's ID in UTF-8.
struct RefusalExchange: PeerHandler {
    let gatekeeper: Gatekeeper

    private static let operation: PeerOperation = "access-refusals"

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation, let project = ProjectID(String(decoding: request, as: UTF8.self)) else {
            return nil
        }
        return PeerAnswer<PeerList<Row>>(.success(PeerList(rows(of: project)))).encoded
    }

    func report(of project: ProjectID, asking nodes: [UInt64], through links: (any PeerLinks)?) async -> RefusalReport {
        var report = RefusalReport()
        var all = rows(of: project)
        if let links {
            let results = await nodes.concurrentResults { node throws(ServiceError) -> PeerList<Row> in
                let bytes = try await links.call(
                    Self.operation, Array(project.text.utf8), to: node, within: .seconds(1))
                return try decodeAnswer(bytes)
            }
            for result in results {
                if case .success(let list) = result { all += list.elements } else { report.isComplete = false }
            }
        }
        report.refusals = all.filter(\.isAttributed).map(\.refusal)
        report.unattributed = all.filter { !$0.isAttributed }.map(\.refusal)
        return report
    }

    private func rows(of project: ProjectID) -> [Row] {
        gatekeeper.refusals(of: project).map { Row($0, isAttributed: true) }
            + gatekeeper.refusals(of: nil).map { Row($0, isAttributed: false) }
    }

    /// One refusal:
    ///
    ///   u8      1 if it is the project's
    ///   run     kind, run text
    ///   varint  count, varint time in milliseconds
    private struct Row: PeerMessage {
        let refusal: AccessRefusal
        let isAttributed: Bool

        init(_ refusal: AccessRefusal, isAttributed: Bool) {
            self.refusal = refusal
            self.isAttributed = isAttributed
        }

        func write(to writer: inout ByteWriter) {
            writer.write(flag: isAttributed)
            writer.writeRun(refusal.kind.rawValue)
            writer.writeRun(refusal.text)
            writer.writeCount(refusal.count)
            writer.writeVarint(UInt64(clamping: refusal.lastAt.milliseconds))
        }

        init(from reader: inout ByteReader) throws(ByteReader.Problem) {
            isAttributed = try reader.readFlag()
            guard let kind = AccessRefusal.Kind(rawValue: try reader.readString()) else { throw .invalid("kind") }
            let text = try reader.readString()
            let count = try reader.readCount()
            let time = Timestamp(milliseconds: Int64(clamping: try reader.readVarint()))
            refusal = AccessRefusal(kind: kind, text: text, count: count, lastAt: time)
        }
    }
}
