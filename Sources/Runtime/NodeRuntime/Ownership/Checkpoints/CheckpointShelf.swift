internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// The checkpoints in this node's store, and which of them were verified since the process started.
final class CheckpointShelf: Sendable {
    private struct State {
        var known: [CheckpointKey: HeldCheckpoint] = [:]
        var damaged: Set<CheckpointKey> = []
        /// Shards whose checkpoints are to be verified, in the order of the requests.
        var wanted: [ShardID] = []
        var isStopped = false
    }

    private let store: any CheckpointStore
    private let state = Mutex(State())

    private let isVoid: @Sendable (ShardID, ShardPoint) -> Bool

    /// - Parameter isVoid: whether the record that a checkpoint reflects was given up
    init(
        _ store: any CheckpointStore,
        isVoid: @escaping @Sendable (ShardID, ShardPoint) -> Bool = { _, _ in false }
    ) {
        self.store = store
        self.isVoid = isVoid
    }

    /// The stored checkpoints except void ones, oldest first. Blocks.
    func checkpoints(of shard: ShardID) throws(CheckpointTransferError) -> [HeldCheckpoint] {
        let generations: [UInt64]
        do throws(CheckpointStoreError) {
            generations = try store.serials(of: .shardManifest, shard: shard)
        } catch {
            throw CheckpointTransferError(reading: error)
        }
        let held = generations.compactMap { generation -> HeldCheckpoint? in
            let key = CheckpointKey(manifest: generation, of: shard)
            if let known = state.withLock({ $0.known[key] }) { return known }
            // An unreadable checkpoint doesn't count.
            guard let manifest = try? store.manifest(generation, of: shard) else { return nil }
            let found = HeldCheckpoint(
                generation: generation, record: ShardPoint(manifest), isVerified: false)
            state.withLock { state in if state.known[key] == nil { state.known[key] = found } }
            return found
        }
        state.withLock { state in
            for key in state.known.keys where key.shard == shard && !generations.contains(key.serial) {
                state.known[key] = nil
            }
        }
        return held.filter { !isVoid(shard, $0.record) }
    }

    /// Forgets that a checkpoint was verified: another is about to be written under its number.
    func forget(_ shard: ShardID, _ generation: UInt64) {
        let key = CheckpointKey(manifest: generation, of: shard)
        state.withLock { state in
            state.known[key] = nil
            state.damaged.remove(key)
        }
    }

    func noteVerified(_ shard: ShardID, _ checkpoint: HeldCheckpoint) {
        let key = CheckpointKey(manifest: checkpoint.generation, of: shard)
        state.withLock { $0.known[key] = checkpoint }
    }

    // MARK: Verifying

    func want(_ shard: ShardID) {
        state.withLock { state in if !state.wanted.contains(shard) { state.wanted.append(shard) } }
    }

    /// Abandons the verification under way.
    func stop() {
        state.withLock { state in
            state.isStopped = true
            state.wanted = []
        }
    }

    private var isStopped: Bool { state.withLock { $0.isStopped } }

    func nextWanted() -> ShardID? {
        state.withLock { $0.wanted.isEmpty ? nil : $0.wanted.removeFirst() }
    }

    /// Loads the shard's checkpoints that were not verified yet, oldest first. Returns the problems of damaged ones,
    /// each once, and whether any was found whole. Blocks for as long as that takes.
    func verify(_ shard: ShardID) -> (problems: [String], isAnyNew: Bool) {
        var problems: [String] = []
        var isAnyNew = false
        for held in (try? checkpoints(of: shard)) ?? [] where !held.isVerified {
            let key = CheckpointKey(manifest: held.generation, of: shard)
            if state.withLock({ $0.damaged.contains(key) }) { continue }
            do throws(CheckpointTransferError) {
                var verified = held
                verified.byteCount = try store.verify(held.generation, of: shard) { isStopped }
                verified.isVerified = true
                noteVerified(shard, verified)
                isAnyNew = true
            } catch {
                if case .gone = error { continue }
                state.withLock { _ = $0.damaged.insert(key) }
                problems.append("checkpoint \(held.generation) of shard \(shard): \(error)")
            }
        }
        return (problems, isAnyNew)
    }
}

extension CheckpointStore {
    /// Loads a checkpoint completely, one leaderboard at a time, and compares all content hashes. Returns the number of
    /// bytes read.
    fileprivate func verify(
        _ generation: UInt64, of shard: ShardID, unless isStopped: () -> Bool
    ) throws(CheckpointTransferError) -> Int {
        let manifest = try manifest(generation, of: shard)
        let count = Atomic(0)
        let loader = LeaderboardLoader(reading: reader(of: shard) { count.add($0, ordering: .relaxed) })
        func check(_ body: () throws(LoadError) -> Void) throws(CheckpointTransferError) {
            if isStopped() { throw .gone(ServiceError.stoppingReason) }
            do throws(LoadError) {
                try body()
            } catch {
                if case .missing(let piece) = error {
                    // Removed together with its checkpoint, or lost.
                    _ = try self.manifest(generation, of: shard)
                    throw .damaged("\(piece) is missing")
                }
                throw .damaged("\(error)")
            }
        }
        for stored in manifest.leaderboards { try check { () throws(LoadError) in _ = try loader.verify(stored) } }
        // They never change, so the store's checksum is enough.
        for piece in manifest.requestPieces { try check { () throws(LoadError) in _ = try loader.bytes(of: piece) } }
        return count.load(ordering: .relaxed)
    }
}
