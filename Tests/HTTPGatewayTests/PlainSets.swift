import Leaderboards
import ShardModel
import Synchronization

@testable import HTTPGateway

extension FakeService {
    /// A plain sorted set, as the Redis protocol makes them.
    func addSet(_ key: String, _ entries: [([UInt8], Double)], project: String = "default") {
        let key = LeaderboardKey(project: project, id: key)
        state.withLock { state in
            state.boards[key] = LeaderboardDescription(
                key: key,
                definition: LeaderboardDefinition(
                    columns: [Column(name: "score", type: .decimal, order: .ascending, operator: .latest)],
                    tie: .member,
                    version: 0),
                createdAt: Self.now, updatedAt: Self.now, entryCount: entries.count)
            state.rows[key] = entries.enumerated().map { index, entry in
                Row(user: entry.0, score: Score([.decimal(entry.1)]), updatedAt: nil, metadata: nil, sequence: index)
            }
            state.keepsTimes = false
        }
    }

    /// The names in a set.
    func members(of key: String) -> [[UInt8]] {
        state.withLock { $0.rows[LeaderboardKey(project: "default", id: key)]?.map(\.user) ?? [] }
    }
}
