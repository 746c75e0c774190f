import AsyncIO
internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardEngine
import ShardModel

/// Carries the steps of a division to the owners of shards.
struct DivisionPost: Sendable {
    let environment: ShardEnvironment
    /// How long a step is offered to a shard that has no owner, or no room.
    var patience = Duration.seconds(60)

    /// For a frozen shard: it gives up before clients do.
    var hurried: DivisionPost { DivisionPost(environment: environment, patience: .seconds(2)) }
    /// Each has a parcel in memory.
    private static let childrenAtOnce = 4
    private static let stepsAtOnce = 32

    /// Divides the next shards of the layout, as long as this node owns them.
    func divideNext() async {
        if environment.table.isBehind, case let peers = peers, !peers.isEmpty {
            await exchangeLayouts(with: peers[Int(environment.clock.randomNumber() % UInt64(peers.count))])
        }
        while case let layout = environment.table.layout, layout.isDividing, !Task.isCancelled {
            let shard = environment.table.all[layout.nextParent]
            do throws(ServiceError) {
                try await shard.divide(layout, self)
            } catch {
                if Task.isCancelled { return }
                environment.logger.warning("can't divide shard \(shard.id) yet; will retry: \(error.text)")
                try? await environment.clock.sleep(for: .seconds(1))
            }
            if environment.table.layout == layout { return }
        }
    }

    /// Tells all nodes the layout, because writes would wait too long for gossip.
    func announceLayout() async {
        _ = await peers.concurrentMap { await exchangeLayouts(with: $0) }
    }

    /// The first shard's owner knows every order, but not always its progress.
    func refreshLayout() async {
        let owner = environment.table.actor(at: 0)?.ownerElsewhere
        if let owner { await exchangeLayouts(with: NodeID(owner)) }
        if owner == nil || environment.table.layout.isDividing { await announceLayout() }
    }

    private var peers: [NodeID] {
        let members = environment.ownership?.exchange.members ?? []
        return members.filter { $0.isPresent && $0.id.number != environment.configuration.node }.map(\.id)
    }

    /// After a failure, gossip tells the node that is behind to ask again.
    private func exchangeLayouts(with peer: NodeID) async {
        guard let exchange = environment.ownership?.exchange,
            let layout: ShardLayout = try? await exchange.ask(
                peer, .layout, environment.table.layout, within: .seconds(1))
        else { return }
        environment.table.learn(layout)
    }

    func send(_ relays: [Int: Relay], _ attempt: UInt64) async throws(ServiceError) {
        _ = try await each(relays.sorted { $0.key < $1.key }, atOnce: Self.stepsAtOnce) { item throws(ServiceError) in
            let label = ParcelLabel(attempt: attempt, number: environment.clock.randomNumber())
            for operation in MoveOperation.relaying(item.value, label, room: environment.configuration.shard.records) {
                try await send(operation, to: item.key)
            }
        }
    }

    /// Brings children up to date with a checkpoint of their parent.
    func fill(
        _ consignments: [Consignment], from belongings: MigrationSet, with extras: Consignment.Extras = [],
        of parent: ShardActor, _ attempt: UInt64
    ) async throws(ServiceError) -> [Consignment] {
        let loader = environment.loader(of: parent.id)
        return try await each(consignments, atOnce: Self.childrenAtOnce) { consignment throws(ServiceError) in
            var consignment = consignment
            for parcel in consignment.parcels(from: belongings, with: extras) {
                let bytes = try await parent.blocking { () throws(LoadError) in try parcel.pack(with: loader) }
                let label = ParcelLabel(attempt: attempt, number: environment.clock.randomNumber())
                for operation in MoveOperation.delivering(bytes, label, room: environment.configuration.shard.records) {
                    try await send(operation, to: consignment.destination)
                }
            }
            return consignment
        }
    }

    func send(_ operation: MoveOperation, toAll shards: [Int]) async throws(ServiceError) {
        _ = try await each(shards, atOnce: Self.stepsAtOnce) { shard throws(ServiceError) in
            try await send(operation, to: shard)
        }
    }

    /// A step with an unknown outcome ends the attempt: it might be carried out after a later one.
    func send(_ operation: MoveOperation, to number: Int) async throws(ServiceError) {
        let end = environment.clock.uptime() + patience
        while true {
            if Task.isCancelled { throw .stopping }
            do throws(ServiceError) { return try await sendOnce(operation, to: number) } catch {
                guard !error.mayHaveHappened, error != ShardActor.outOfTurn, environment.clock.uptime() < end else {
                    throw error
                }
            }
            try? await environment.clock.sleep(for: .milliseconds(50))
        }
    }

    private func sendOnce(_ operation: MoveOperation, to number: Int) async throws(ServiceError) {
        let shard = environment.table.all[number]
        guard let owner = shard.ownerElsewhere, let exchange = environment.ownership?.exchange else {
            try await shard.move(operation)
            return
        }
        let time = if case .unpack = operation { ArrivalRequest.answerTime } else { Duration.seconds(10) }
        let _: PeerNothing = try await exchange.ask(
            NodeID(owner), .division, DivisionRequest(operation, for: number), within: time)
    }

    /// The results in any order.
    private func each<Item: Sendable, Value: Sendable>(
        _ items: [Item], atOnce: Int, _ body: @escaping @Sendable (Item) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> [Value] {
        do { return try await items.inParallel(atOnce) { try await body($0) } } catch {
            throw error as? ServiceError ?? .stopping
        }
    }
}
