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

    /// Not a tuple: each `withLock` would wrap its closure in two more thunks, which leak and finally overflow the stack.
    private struct State {
        var actors: [ShardActor] = []
        var make: Maker?
    }

    private let configuredCount: Int
    private let layoutNumber: Atomic<UInt64>
    private let state = Mutex(State())
    /// The layout, if its number alone doesn't describe it.
    private let dedicated = Mutex<ShardLayout?>(nil)
    private let heardNumber = Atomic<UInt64>(0)

    init(configuredCount: Int) {
        self.configuredCount = configuredCount
        layoutNumber = Atomic(ShardLayout(configuredCount).number)
    }

    var all: [ShardActor] { state.withLock { $0.actors } }
    func actor(at index: Int) -> ShardActor? { state.withLock { index < $0.actors.count ? $0.actors[index] : nil } }
    var version: UInt64 { layoutNumber.load(ordering: .acquiring) }
    var layout: ShardLayout { ShardLayout(number: version) ?? dedicated.withLock { $0! } }
    /// Whether another node has newer dedications.
    var isBehind: Bool { heardNumber.load(ordering: .relaxed) > version }
    var places: ShardPlaces { ShardPlaces(layout, configuredCount: configuredCount) }

    /// - Parameter make: nil if their number can't grow
    func open(_ actors: [ShardActor], growingBy make: Maker?) {
        state.withLock { $0 = State(actors: actors, make: make) }
    }

    /// Takes a layout that follows from a durable record, unless a newer one is known.
    func learn(_ layout: ShardLayout) {
        guard layout.number > version else { return }
        state.withLock { state in
            guard let make = state.make, layout.number > version else { return }
            state.actors += (0..<layout.shardCount).dropFirst(state.actors.count).map { make(ShardID(UInt16($0))) }
            dedicated.withLock { $0 = layout }
            layoutNumber.store(layout.number, ordering: .releasing)
        }
    }

    /// Takes the number of another node's layout.
    func hear(_ number: UInt64) {
        if let layout = ShardLayout(number: number, layout.dedications) { learn(layout) }
        heardNumber.store(number, ordering: .relaxed)
    }

    func stopGrowing() { state.withLock { $0.make = nil } }

    /// The actors refer to the table, so it lets go of them in the end.
    func close() { open([], growingBy: nil) }
}
