internal import Leaderboards
import ShardModel

// A project that spreads its keys has a shelf in each shard. When shards are divided or joined, such a shelf goes to every shard that
// may get one of its values, and each keeps what belongs to it.
extension LeaderboardKey {
    var isSpreadShelf: Bool { kind.policy.moved == .byValue && !liesTogether }
}

extension RedisValues {

    /// The numbers of the shelves that an operation takes values from.
    func shelvesSorted(by operation: MoveOperation) -> [UInt32] {
        guard case .divide(let division) = operation, !division.start.isSeparating,
            division.stage == .divided || division.stage == .opened && shard.moves.isRelayed
        else { return [] }
        return shard.leaderboards.filter { $0.value.key.isSpreadShelf }.keys.sorted()
    }

    /// Drops the values that belong to other shards.
    func sortOut(_ shelf: Leaderboard, in layout: ShardLayout) {
        let strangers = shelf.members.notes.valueIDs.filter {
            layout.shard(of: LeaderboardKey(project: shelf.key.project, id: $0)) != shard.id.number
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
        shard.changed(shelf)
    }
}
