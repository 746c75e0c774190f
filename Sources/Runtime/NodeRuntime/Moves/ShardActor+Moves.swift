internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

// The owner's part in moves of leaderboards: it takes their steps, and lends its checkpoints to those who pack parcels.
extension ShardActor {
    static var outOfTurn: ServiceError { .unavailable("another move started in the meantime", retryAfter: 1) }

    /// Returns the number of the shard's last record when the operation is durable.
    ///
    /// - Parameter check: throws if the operation must not be done; called in the same step
    @discardableResult
    func move(
        _ operation: MoveOperation, if check: @Sendable (isolated ShardActor) throws(ServiceError) -> Void = { _ in }
    ) async throws(ServiceError) -> UInt64 {
        var preparation = MovePreparation(loader: environment.loader(of: id))
        while true {
            try admitWrite(evenIfFrozen: true)
            try check(self)
            if case let missing = shard.missing(for: operation), !missing.isEmpty {
                try await load(missing)
                continue
            }
            guard let step = shard.preparation(for: operation, beyond: preparation) else { break }
            let (loader, before) = (environment.loader(of: id), shard)
            preparation = try await blocking { () throws(LoadError) in try step(loader.pieces(of:)) }
            // Memory that was read again has other pieces.
            if shard !== before { throw Self.outOfTurn }
        }
        let isInTurn = try await write("move") { shard, record in
            (try? shard.move(operation, preparation, into: &record)) != nil
        }
        guard isInTurn.value else { throw Self.outOfTurn }
        tellMoves()
        return tail.number
    }

    /// Runs work that reads checkpoints.
    func blocking<Value: Sendable>(_ body: @escaping @Sendable () throws(LoadError) -> Value) async throws(ServiceError)
        -> Value
    {
        do throws(PieceTrouble) { return try await onThread(body) } catch {
            if case .damaged(let problem) = error { throw .corrupted("shard \(id): \(problem)") }
            throw .stopping
        }
    }

    /// Runs `body` while nobody else takes or verifies a checkpoint of the shard.
    func reservingCheckpoints<Value>(_ body: () async throws(ServiceError) -> Value) async throws(ServiceError) -> Value
    {
        guard !keeping.isReserved else { throw Self.outOfTurn }
        keeping.isReserved = true
        defer { keeping.isReserved = false }
        return try await body()
    }

    /// A checkpoint with everything that was done before the call. Precondition: checkpoints are reserved.
    func currentCheckpoint() async throws(ServiceError) -> ShardManifest {
        while isTakingCheckpoint || isCheckpointInUse {
            // That may take minutes, and clients wait.
            if state.isFrozen { throw Self.outOfTurn }
            do { try await environment.clock.sleep(for: .milliseconds(20)) } catch { throw .stopping }
        }
        try admitReadNow()
        if shard.isDirty || checkpoint.generations.isEmpty, await !takeCheckpoint() {
            throw .unavailable("shard \(id) can't take a checkpoint", retryAfter: 5)
        }
        let (store, id, generation) = (environment.store, id, checkpoint.generations.last ?? 0)
        guard let manifest = try await blocking({ try? store.manifest(generation, of: id) }) else {
            throw Self.outOfTurn
        }
        return manifest
    }

    /// The parcel of a leaderboard that is leaving, and the parcels of request keys that must arrive before it.
    func pack(_ move: HomeMove) async throws(ServiceError) -> (requests: [Parcel], last: [UInt8]) {
        try admitReadNow()
        guard shard.moves.homes[move.key] == move else { throw moved }
        let (loader, settings) = (environment.loader(of: id), shard.settings)
        return try await reservingCheckpoints { () async throws(ServiceError) in
            for _ in 0..<2 {
                let manifest = try await currentCheckpoint()
                let parcels = try await blocking { () throws(LoadError) in
                    try MigrationSet.parcels(for: move, in: manifest, settings: settings)
                }
                let last = parcels[parcels.count - 1]
                let seasons = try await blocking { () throws(LoadError) in try last.unscrubbedSeasons(with: loader) }
                if seasons.isEmpty {
                    let bytes = try await blocking { () throws(LoadError) in try last.pack(with: loader) }
                    return (Array(parcels.dropLast()), bytes)
                }
                do { for season in seasons { try await scrub(season) } } catch {
                    throw error as? ServiceError ?? Self.outOfTurn
                }
            }
            throw .unavailable("its closed seasons still have metadata of erased players", retryAfter: 1)
        }
    }

    /// The move of a leaderboard, if this node owns the shard that it hasn't left yet.
    func departure(of key: LeaderboardKey) -> HomeMove? {
        guard role == .owner, shard.untoldMove == nil, let move = shard.moves.homes[key], move.stage == .leaving else {
            return nil
        }
        return move
    }
}
