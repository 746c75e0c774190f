import ControlPlane
import Formats
import Leaderboards
import NameRules
import NodeCalls
import ShardModel
import Tenancy

/// A device can name a new level or clan, which other players then read. So blocked words apply, as to players' names.
extension GatewayResponder {
    func checksValues(of caller: Caller) -> Bool {
        caller.offlineSecondsMax != nil && gatekeeper.namePolicy(of: caller.project).hasBlockedWords
    }

    /// A score's dimension values that have a blocked word.
    func suspectValues(of submission: Submission, in batch: SubmissionBatch, by caller: Caller) -> [FeedEvent.Dimension]
    {
        let words = gatekeeper.namePolicy(of: caller.project).blockedWords
        return batch.dimensions(of: submission).filter { words.blocks(text: $0.value) }
    }

    func refuseBlockedValues(in updates: inout Updates, by caller: Caller) async throws {
        guard checksValues(of: caller) else { return }
        var problems: [Submission.Slice: Problem] = [:]
        for submission in updates.batch.submissions {
            problems[submission.attributes] = try await problem(withValuesOf: submission, in: updates.batch, by: caller)
        }
        if !problems.isEmpty { try updates.remove { submission, _, _ in problems[submission.attributes] } }
    }

    func problem(withValuesOf submission: Submission, in batch: SubmissionBatch, by caller: Caller) async throws
        -> Problem?
    {
        guard checksValues(of: caller) else { return nil }
        let key = LeaderboardKey(project: caller.project.text, id: batch.string(submission.leaderboard))
        for suspect in suspectValues(of: submission, in: batch, by: caller)
        where try await !isKnown(suspect.value, of: suspect.name, in: key) {
            return Problem(blockedAt: "dimensions.\(suspect.name)")
        }
        return nil
    }

    func checkClan(of membership: GroupMembership, in key: LeaderboardKey, by caller: Caller) async throws {
        let name = String(decoding: membership.group, as: UTF8.self)
        guard checksValues(of: caller), gatekeeper.namePolicy(of: caller.project).blockedWords.blocks(text: name),
            try await !isKnown(name, of: membership.dimension, in: key)
        else { return }
        throw Problem(blockedAt: "group")
    }

    /// Whether the studio has listed or declared a value, or other players have it already.
    ///
    /// - Parameter dimension: nil for that of the first clans
    private func isKnown(_ value: String, of dimension: String?, in key: LeaderboardKey) async throws -> Bool {
        do throws(ServiceError) {
            let definition = try await service.describe(key).value.definition
            guard let dimension = dimension ?? definition.contest.groups.first?.dimension else { return false }
            if definition.allowedValues[dimension]?.contains(value) == true { return true }
            if definition.runDimensions.contains(dimension) {
                return try await service.level(LevelName(dimension: dimension, value: value), of: key, seenBy: [])
                    != nil
            }
            var board = definition.longestBoard
            (board.dimension, board.value) = (dimension, value)
            return try await service.page(key, board, .from(offset: 0, limit: 0), ReadOptions()).value.total > 0
        } catch {
            guard case .refused = error else { throw error }
            return false
        }
    }
}

extension Problem {
    fileprivate init(blockedAt field: String) {
        self.init(.nameBlocked, at: field, "The name contains a blocked word.")
    }
}
