package import Leaderboards
package import NodeCalls
package import ShardModel

/// Mails a studio once about each result that waits for it.
package struct HeldResultWatch: Sendable {
    /// The seasons that were mailed, while they are held. After a restart, the mail's id prevents a second one.
    package typealias Mailed = [LeaderboardKey: Set<HeldResults.Season>]

    /// A working verifier ends such a wait by itself.
    private static let verdictPatience = Duration.seconds(600)

    private let service: any LeaderboardService
    private let mailer: WarningMailer

    package init(of service: any LeaderboardService, to mailer: WarningMailer) {
        (self.service, self.mailer) = (service, mailer)
    }

    /// - Parameter listed: the held results of this node's shards
    package func look(at listed: [HeldResults], _ mailed: inout Mailed, now: Timestamp) async throws {
        let keys = Set(listed.map(\.leaderboard))
        mailed = mailed.filter { keys.contains($0.key) }
        var due: [String: [HeldResults]] = [:]
        for var held in listed.sorted(by: { $0.leaderboard.id < $1.leaderboard.id }) {
            let known = mailed[held.leaderboard]
            if held.seasons.isEmpty {
                // Nothing changes on disk, so one load is enough.
                guard known == nil, let loaded = try await service.heldResults(of: held.leaderboard) else { continue }
                held = loaded
            }
            mailed[held.leaderboard] = known?.intersection(held.seasons)
            held.seasons.removeAll {
                known?.contains($0) == true || $0.wait == .verdicts && now < $0.since.advanced(by: Self.verdictPatience)
            }
            if !held.seasons.isEmpty { due[held.leaderboard.project, default: []].append(held) }
        }
        for (project, results) in due.sorted(by: { $0.key < $1.key }) {
            try await mailer.warn(of: results, in: project)
            for held in results { mailed[held.leaderboard, default: []].formUnion(held.seasons) }
        }
    }
}
