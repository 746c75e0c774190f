internal import Leaderboards
import ShardModel

// A project that spreads its keys has a value store in each shard. When shards are divided or joined, such a value
// store goes to every shard that may get one of its values, and each keeps what belongs to it.
extension LeaderboardKey {
    var isSpreadValueStore: Bool { kind.policy.moved == .byValue && !liesTogether }
}

extension RedisValues {
    /// Drops the values that belong to other shards.
    func sortOut(_ store: Leaderboard, in layout: ShardLayout) {
        let strangers = store.members.notes.valueIDs.filter {
            layout.shard(of: LeaderboardKey(project: store.key.project, id: $0)) != shard.id.number
        }
        store.changeNotes { notes in for id in strangers { notes.apply(.remove, to: id, listsDeadlines: true) } }
        store.findNextValueDeadline()
    }

    /// Adds the values of a value store that is in no shard.
    func take(valuesOf other: Leaderboard, onto store: Leaderboard) {
        store.changeNotes { notes in
            for id in other.members.notes.valueIDs {
                guard let head = other.members.notes.head(of: id) else { continue }
                notes.apply(StoredValue(store: other, head: head).making, to: id, listsDeadlines: true)
                if head.deadline != nil { notes.apply(.setDeadline(head.deadline), to: id, listsDeadlines: true) }
            }
        }
        store.findNextValueDeadline()
        shard.changed(store)
    }
}
