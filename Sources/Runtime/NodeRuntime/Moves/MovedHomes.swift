package import Leaderboards
package import ShardModel
internal import Synchronization

/// The leaderboards that were moved between regions, as far as this node has heard. That is a hint for finding them: the
/// shard that one has left refuses it.
package final class MovedHomes: Sendable {
    private let moves = Mutex<[LeaderboardKey: HomeMove]>([:])
    private let sum = Atomic<UInt64>(0)

    package init() {}

    /// The same on nodes that know the same; 0 while they know none.
    package var digest: UInt64 { sum.load(ordering: .acquiring) }

    package subscript(key: LeaderboardKey) -> HomeMove? { digest == 0 ? nil : moves.withLock { $0[key] } }

    /// Sorted by key.
    package var all: [HomeMove] { moves.withLock { $0 }.values.sorted { $0.key < $1.key } }

    /// The answer to a node that has sent its digest.
    package func news(for digest: UInt64) -> [HomeMove] { digest == self.digest ? [] : all }

    /// Takes moves that follow from durable records, unless newer ones are known.
    package func learn(_ heard: some Sequence<HomeMove>) {
        moves.withLock { moves in
            for move in heard where move.isNewer(than: moves[move.key]) {
                let old = moves.updateValue(move, forKey: move.key)
                sum.wrappingAdd(Self.hash(move) &- (old.map(Self.hash) ?? 0), ordering: .releasing)
            }
        }
    }

    private static func hash(_ move: HomeMove) -> UInt64 {
        move.encoded.withUnsafeBytes { ChainHash.digest(of: $0).low }
    }
}
