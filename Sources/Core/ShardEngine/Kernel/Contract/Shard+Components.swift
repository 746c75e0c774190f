import Leaderboards
import ShardModel

// How the kernel and the flows reach all components at once.

extension Shard {
    var components: [any ShardComponent] { Components.all.map { $0.init(shard: self) } }

    /// The tables of the kernel and the components, in their stored order.
    var tables: [any ManifestTable] {
        var tables: [any ManifestTable] = [UsageSection(shard: self), MoveSection(shard: self)]
        for case .table(let type) in Components.all.flatMap({ $0.storage }) {
            tables.append(type.init(shard: self))
        }
        return tables.sorted { $0.section < $1.section }
    }

    /// Asks all components before a season that is due closes.
    func mayClose(_ slot: Leaderboard.SeasonSlot, of leaderboard: Leaderboard, into record: inout RecordBuilder) -> Bool
    {
        Components.all.allSatisfy { $0.init(shard: self).mayClose(slot, of: leaderboard, into: &record) }
    }

    /// Asks all components before a prize is paid.
    func prizeHolds(on prize: Prize, besides asker: (any ShardComponent.Type)? = nil) -> PrizeHolds {
        Components.all.reduce([]) { $1 == asker ? $0 : $0.union($1.init(shard: self).holds(on: prize)) }
    }

    /// Puts an event to all components, which may refuse it.
    func propose(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        for type in Components.all { try type.init(shard: self).handle(event, into: &record) }
    }

    /// The same for an event that can't be refused.
    func broadcast(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        do { try propose(event, into: &record) } catch { preconditionFailure("a component has refused with \(error)") }
    }
}
