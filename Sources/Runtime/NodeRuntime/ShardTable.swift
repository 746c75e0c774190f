internal import Leaderboards
import NodeCalls
internal import ShardModel
internal import Synchronization

/// The shards of a node, and the newest layout that it has heard of. That is a hint for finding shards: each of them knows
/// which keys it has.
///
/// Invariant: while the node serves, there is an actor for each shard of the layout.
final class ShardTable: Sendable {
    /// Makes an actor and lets it run.
    typealias Maker = @Sendable (ShardID) -> ShardActor

    private let configuredCount: Int
    private let layoutNumber: Atomic<UInt64>
    private let state = Mutex<(actors: [ShardActor], make: Maker?)>(([], nil))

    init(configuredCount: Int) {
        self.configuredCount = configuredCount
        layoutNumber = Atomic(ShardLayout(configuredCount).number)
    }

    var all: [ShardActor] { state.withLock { $0.actors } }
    func actor(at index: Int) -> ShardActor? { state.withLock { index < $0.actors.count ? $0.actors[index] : nil } }
    var version: UInt64 { layoutNumber.load(ordering: .acquiring) }
    var layout: ShardLayout { ShardLayout(number: version)! }
    var places: ShardPlaces { ShardPlaces(layout, configuredCount: configuredCount) }

    /// - Parameter make: nil if their number can't grow
    func open(_ actors: [ShardActor], growingBy make: Maker?) { state.withLock { $0 = (actors, make) } }

    /// Takes a layout that follows from a durable record, unless a newer one is known.
    func learn(_ layout: ShardLayout) {
        guard layout.number > version else { return }
        state.withLock { state in
            guard let make = state.make, layout.number > version else { return }
            state.actors += (state.actors.count..<layout.to).map { make(ShardID(UInt16($0))) }
            layoutNumber.store(layout.number, ordering: .releasing)
        }
    }

    func stopGrowing() { state.withLock { $0.make = nil } }

    /// The actors refer to the table, so it lets go of them in the end.
    func close() { open([], growingBy: nil) }
}
