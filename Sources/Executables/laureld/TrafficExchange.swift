import AsyncIO
import ControlPlane
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Tenancy

/// Collects a project's `TrafficReport` from all nodes. The request is the project's ID in UTF-8.
struct TrafficExchange: PeerHandler {
    let gatekeeper: Gatekeeper

    private static let operation: PeerOperation = "traffic"
    /// For clocks that differ, and nodes that accept an erased player's token a little longer.
    private static let erasureMargin = Duration.seconds(10)

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation, let project = ProjectID(String(decoding: request, as: UTF8.self)) else {
            return nil
        }
        return PeerAnswer<TrafficReport>(.success(gatekeeper.traffic(of: project))).encoded
    }

    /// Erased players are left out here, because a message to forget them could miss a node.
    func report(
        of project: ProjectID, asking nodes: [UInt64], through links: (any PeerLinks)?,
        _ service: any LeaderboardService
    ) async -> TrafficReport {
        var parts = [gatekeeper.traffic(of: project)]
        if let links {
            let results = await nodes.concurrentResults { node throws(ServiceError) -> TrafficReport in
                try decodeAnswer(
                    try await links.call(Self.operation, Array(project.text.utf8), to: node, within: .seconds(1)))
            }
            for case .success(let part) in results { parts.append(part) }
        }
        var report = TrafficReport(merging: parts)
        report.isComplete = parts.count > nodes.count
        if report.players.isEmpty { return report }
        do {
            let request = RestoreStepRequest(ErasureList.key(of: project.text), .readLastErasures)
            let page = try ErasureList.Page.decode(try await service.apply(request).value.bytes)
            report.players.removeAll {
                page.mayHaveErased($0.name, since: $0.lastAt.advanced(by: .zero - Self.erasureMargin))
            }
        } catch {
            (report.players, report.isComplete) = ([], false)
        }
        return report
    }
}
