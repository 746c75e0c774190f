internal import Leaderboards
package import NodeCalls
import ShardEngine
package import ShardModel

extension Node {
    /// The newest that this node has heard of.
    package var places: ShardPlaces { environment.table.places }
    package var localPlaces: ShardPlaces? { places }
    package var homes: MovedHomes { environment.homes }
    /// False for a standalone node.
    package var mayMove: Bool { cluster != nil }

    /// Gives the order to divide. The owners of the shards carry it out, whatever becomes of this node.
    ///
    /// A layout at rest only revises the dedications. On return, no shared shard takes keys of their projects.
    package func divide(_ layout: ShardLayout) async throws(ServiceError) {
        _ = try shards()
        guard mayMove else { throw .unavailable("only a cluster can divide its shards", retryAfter: 60) }
        let post = DivisionPost(environment: environment, patience: .seconds(5))
        let order = MoveOperation.divide(Division(layout, layout.isDividing ? .planned : .revised))
        try await post.send(order, to: 0)
        environment.table.learn(layout)
        await post.announceLayout()
        if !layout.isDividing { try await post.send(order, toAll: Array(1..<layout.shardCount)) }
    }

    /// The moves of leaderboards that haven't left this node's shards yet.
    package func departures() async -> [HomeMove] {
        var found: [HomeMove] = []
        for known in homes.all {
            if let move = try? await shard(of: known.key).departure(of: known.key) { found.append(move) }
        }
        return found
    }

    /// Hands each step of a leaderboard's way to `deliver`, and drops the leaderboard when its new home has it.
    package func sendAway(_ move: HomeMove, deliver: (ArrivalRequest) async throws(ServiceError) -> Void)
        async throws(ServiceError)
    {
        let shard = try shard(of: move.key)
        if homes[move.key]?.isNewer(than: move) != true {
            let (requests, last) = try await shard.pack(move)
            let loader = environment.loader(of: shard.id)
            // Checkpoints go on meanwhile. They remove pages in the order of sending, and only after their expiry.
            for parcel in requests {
                let bytes = try await shard.blocking { () throws(LoadError) in try parcel.pack(with: loader) }
                try await send(bytes, of: move.key, deliver)
            }
            try await send(last, of: move.key, deliver)
        }
        try await shard.move(.moveHome(move.at(.left)))
        await shard.endWaiting(.moved(to: nil))
    }

    private func send(
        _ parcel: [UInt8], of key: LeaderboardKey, _ deliver: (ArrivalRequest) async throws(ServiceError) -> Void
    ) async throws(ServiceError) {
        let label = ParcelLabel(number: clock.randomNumber())
        for operation in MoveOperation.delivering(parcel, label, room: configuration.shard.records) {
            try await deliver(ArrivalRequest(operation, for: key))
        }
    }

    /// Takes a step of a leaderboard that comes from another region.
    package func take(_ arrival: ArrivalRequest) async throws(ServiceError) -> PeerNothing {
        guard mayMove else { throw .unknownOperation }
        let place = place(of: arrival.key)
        try await shard(at: place).move(arrival.operation) { actor throws(ServiceError) in
            guard actor.has(place), !actor.state.isFrozen else { throw .moved(to: nil) }
        }
        return PeerNothing()
    }
}
