internal import Leaderboards
import ShardModel

extension Quotas {
    /// The boards of sealed seasons that are only on disk. Precondition: all leaderboards are in memory.
    package var missingSeasons: [MissingPiece] {
        shard.sortedNumbers.map(shard.residentLeaderboard).flatMap { $0.missingBoards(of: $0.seasons) }
    }

    /// Recounts everything in the accounts, and returns the differences.
    ///
    /// Precondition: all leaderboards are in memory, including the boards of their sealed seasons.
    package func usageProblems() -> [String] {
        var counted: [String: Holdings] = [:]
        var problems: [String] = []
        for number in shard.sortedNumbers {
            let leaderboard = shard.residentLeaderboard(number)
            let boards: [Board] = [leaderboard.allTime] + leaderboard.seasons.compactMap { $0.board }
            for board in boards where board.metadata.values.reduce(0, { $0 + $1.count }) != board.metadataByteCount {
                problems.append("the metadata of \(leaderboard.key) is miscounted")
            }
            var size = leaderboard.measureSize()
            // The metadata of withdrawn members in sealed seasons is still counted.
            if !leaderboard.members.withdrawn.isEmpty { size.storedBytes = leaderboard.members.size.storedBytes }
            for (counter, kept) in [("size", leaderboard.members.size), ("account", leaderboard.countedSize.gross)]
            where kept != size {
                problems.append("\(counter) of \(leaderboard.key): \(kept), not \(size)")
            }
            if leaderboard.kind.policy.counted == .nothing { continue }
            size.waived = leaderboard.waivedSize(of: size)
            var holdings = size.billed
            holdings.leaderboards = leaderboard.kind.policy.counted == .keyAndSize ? 1 : 0
            counted[leaderboard.key.project, default: Holdings()] += holdings
        }
        for account in shard.usage.sorted {
            let expected = counted.removeValue(forKey: account.project) ?? Holdings()
            if account.holdings != expected {
                problems.append("\(account.project): \(account.holdings), not \(expected)")
            }
        }
        return problems + counted.keys.sorted().map { "\($0) has no account" }
    }
}
