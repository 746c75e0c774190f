internal import Leaderboards
import ShardModel

// A project that spreads its keys has a shelf in each shard. When shards are divided or joined, such a shelf goes to every shard that
// may get one of its values, and each keeps what belongs to it.
extension LeaderboardKey {
    var isSpreadShelf: Bool { kind.policy.moved == .byValue && !liesTogether }
}

extension Shard {
    /// The pieces to load for a step of a move.
    package func missing(for operation: MoveOperation) -> [MissingPiece] {
        guard hasStored else { return [] }
        let relayed = (try? relay(in: operation)).map { Set($0.named.keys).union($0.fingerprints.keys).sorted() }
        return (relayed ?? shelvesSorted(by: operation)).compactMap { number in
            guard case .stored(let stored)? = leaderboards[number] else { return nil }
            return .leaderboard(stored)
        }
    }

    /// The numbers of the shelves that an operation takes values from.
    func shelvesSorted(by operation: MoveOperation) -> [UInt32] {
        guard case .divide(let division) = operation, !division.start.isSeparating,
            division.stage == .divided || division.stage == .opened && moves.isRelayed
        else { return [] }
        return leaderboards.filter { $0.value.key.isSpreadShelf }.keys.sorted()
    }

    /// Drops the values that belong to other shards.
    func sortOut(_ shelf: Leaderboard, in layout: ShardLayout) {
        let strangers = shelf.members.notes.valueIDs.filter {
            layout.shard(of: LeaderboardKey(project: shelf.key.project, id: $0)) != id.number
        }
        shelf.changeNotes { notes in for id in strangers { notes.apply(.remove, to: id, listsDeadlines: true) } }
        shelf.findNextExpiry()
    }

    /// Adds the values of a shelf that is in no shard.
    func take(valuesOf other: Leaderboard, onto shelf: Leaderboard) {
        shelf.changeNotes { notes in
            for id in other.members.notes.valueIDs {
                guard let head = other.members.notes.head(of: id) else { continue }
                notes.apply(StoredValue(shelf: other, head: head).making, to: id, listsDeadlines: true)
                if head.deadline != nil { notes.apply(.setDeadline(head.deadline), to: id, listsDeadlines: true) }
            }
        }
        shelf.findNextExpiry()
        changed(shelf)
    }
}
