package import Leaderboards
package import ShardModel

/// A service whose questions are answered from one player's point of view. Everything else passes through.
package struct PlayerService: LeaderboardService {
    let base: any LeaderboardService
    private let player: [UInt8]

    package init(_ base: any LeaderboardService, player: [UInt8]) {
        self.base = base
        self.player = player
    }

    package func answer<Question: LeaderboardQuestion>(
        _ question: Question
    ) async throws(ServiceError) -> Positioned<Question.Answer> {
        do throws(ServiceError) {
            return try await base.answer(PlayerQuestion(player: player, question: question))
        } catch {
            // Other nodes know a player's form only of the questions that `LeaderboardCalls` lists in it.
            guard error == .unknownOperation else { throw error }
        }
        return try await base.answer(question)
    }

    package func submit(
        _ batch: SubmissionBatch, project: String, upload: String?
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        try await base.submit(batch, project: project, upload: upload)
    }

    package func apply<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer> {
        try await base.apply(change)
    }

    package func list(
        project: String, after id: String?, limit: Int
    ) async throws(ServiceError) -> [LeaderboardDescription] {
        let listed = try await base.list(project: project, after: id, limit: limit)
        return try await base.recount(listed, for: player)
    }

    package func keys(
        ofProject project: String, after id: String?, countMax: Int
    ) async throws(ServiceError) -> [LeaderboardKey] {
        try await base.keys(ofProject: project, after: id, countMax: countMax)
    }

    package func clusterSupports(revision: Int) -> Bool { base.clusterSupports(revision: revision) }
    package var hasOlderRegions: Bool { base.hasOlderRegions }
    package var otherRegions: (any OtherRegions)? { base.otherRegions }
    package var shardCount: Int { base.shardCount }
    package func furtherRegions(of project: String) -> [String] { base.furtherRegions(of: project) }
    package func foreignHome(of key: LeaderboardKey) -> String? { base.foreignHome(of: key) }
    package func readiness() async -> Readiness { await base.readiness() }
}
