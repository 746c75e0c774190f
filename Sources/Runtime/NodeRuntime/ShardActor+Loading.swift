internal import ClusterTopology
internal import Dispatch
internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Telemetry

extension ShardActor {
    /// Loads pieces into memory. Commands for other leaderboards go on meanwhile. If a piece is being loaded already,
    /// this waits for it.
    func load(_ pieces: [MissingPiece]) async throws(ServiceError) {
        let sample = pieces.count > Self.shortLoadMax ? Array(pieces.prefix(2 * Self.shortLoadMax)) : nil
        if let sample { longLoads.append(sample) }
        defer { if let sample, let index = longLoads.firstIndex(of: sample) { longLoads.remove(at: index) } }
        for piece in pieces {
            if case .hold(let leaderboard, _) = piece { return try await outlast(piece, in: leaderboard) }
            if loading[piece] != nil {
                await withCheckedContinuation { loading[piece]!.append($0) }
                continue
            }
            loading[piece] = []
            defer { for waiter in loading.removeValue(forKey: piece) ?? [] { waiter.resume() } }
            do throws(PieceTrouble) {
                try await loadNow(piece)
            } catch {
                // A leaderboard deleted in the meantime has rightly lost its pieces.
                guard shard.isMissing(piece) else { continue }
                guard case .damaged(let error) = error else {
                    throw .stopping
                }
                environment.logger.error("checkpoint of shard \(id) is damaged: \(error)")
                // The older of the two kept checkpoints and the log lead to the same state.
                guard await fallBack() else { throw .corrupted("checkpoint of shard \(id): \(error)") }
                // Nothing is loaded any more: the caller looks again at what is missing.
                return
            }
        }
    }

    /// Makes `run` drop memory and go back to the checkpoint before the newest, from which the log leads to the same
    /// state. Returns when that is done; false if there is no such checkpoint.
    private func fallBack() async -> Bool {
        if !state.isReloading {
            guard !state.isStopping, let newest = checkpoint.generations.last else { return false }
            if checkpoint.generations.count < 2 {
                guard await environment.log(of: id).firstPosition() == .start else { return false }
            }
            guard !state.isReloading, checkpoint.generations.last == newest, !state.isStopping else { return false }
            transition(.reload(.unavailable("shard \(id) goes back to an older checkpoint", retryAfter: 1)))
            damagedGeneration = newest
            wake()
        }
        while state.isReloading { await withCheckedContinuation { reloadWaiters.append($0) } }
        return true
    }

    func loadNow(_ piece: MissingPiece) async throws(PieceTrouble) {
        let loader = environment.loader(of: id)
        switch piece {
        case .leaderboard(let stored):
            let pool = stored.isLarge ? environment.loadingThreads : nil
            let loaded = try await onThread(of: pool) { () throws(LoadError) in
                try loader.load(stored)
            }
            SlowLog.measure("load leaderboard", project: stored.key.project) { shard.install(loaded) }
            if role == .owner, !state.isLent { shard.transactions.holdIfInterrupted(afterLoading: stored.key) }
        case .lookup(let lookup):
            let install = try await onThread { () throws(LoadError) in try lookup.base.fetch(with: loader) }
            if role == .owner, !state.isLent { install(shard) }
        case .hold: break
        case .standings(let leaderboard):
            // A follower has borrowed the shard for this.
            let project = role == .follower || !state.isLent ? shard.overall.resume(leaderboard) : nil
            await giveWay(for: project ?? "")
        case .snapshot:
            while role == .owner, !state.isLent, shard.largeSnapshots.continueCopy(of: piece) { await giveWay() }
        case .season(let leaderboard, let window, let season):
            guard let sealed = shard.season(season, of: window, leaderboard: leaderboard) else { return }
            try await onThread { () throws(LoadError) in try loader.read(sealed) }
            do throws(LoadError) {
                while try !sealed.check(slotsMax: Self.checkedAtOnce) { await giveWay() }
            } catch {
                throw .damaged(error)
            }
            shard.install(sealed)
        }
    }

    /// Adds the snapshots that a write must wait for, unless it waits for other pieces first.
    @inline(__always)
    func addSnapshots(to missing: inout [MissingPiece], where isWritten: (LeaderboardKey) -> Bool) {
        guard !shard.largeSnapshots.isEmpty, missing.isEmpty, role == .owner else { return }
        missing = shard.largeSnapshots.missing(at: environment.clock.now(), where: isWritten)
    }

    /// More pieces may not arrive between two evictions.
    private static var shortLoadMax: Int { 16 }

    /// How many entries of a season are checked before other commands get their turn: about a millisecond.
    private static var checkedAtOnce: Int { 8192 }

    /// Runs blocking work on a thread for it.
    func onThread<Value: Sendable>(
        of pool: NIOThreadPool? = nil, _ body: @escaping @Sendable () throws(LoadError) -> Value
    ) async throws(PieceTrouble) -> Value {
        do { return try await (pool ?? environment.threads).runIfActive { try body() } } catch {
            throw (error as? LoadError).map(PieceTrouble.damaged) ?? .stopping
        }
    }
}

/// Why a piece of a checkpoint could not be brought into memory.
enum PieceTrouble: Error, CustomStringConvertible {
    case damaged(LoadError)
    /// The node doesn't read checkpoints any more. Nothing is wrong with them.
    case stopping

    var description: String {
        switch self {
        case .damaged(let error): "\(error)"
        case .stopping: ServiceError.stoppingReason
        }
    }
}

extension ShardEnvironment {
    /// Loads leaderboards of a shard from the store, each on the caller's thread and one more.
    func loader(of shard: ShardID) -> LeaderboardLoader {
        let helper = DispatchQueue(label: "loading")
        return LeaderboardLoader(
            reading: store.reader(of: shard),
            beside: { work in
                let isDone = DispatchSemaphore(value: 0)
                helper.async {
                    work()
                    isDone.signal()
                }
                return { isDone.wait() }
            })
    }
}
