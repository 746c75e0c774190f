internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOPosix
package import NodeCalls
import ShardEngine
package import ShardModel

/// A shard's part in cutting the shared log.
struct CheckpointKeeping {
    /// Whether a node waits for a newer checkpoint.
    var isWanted = false
    var isBeingVerified = false
    /// Whether parcels are packed from checkpoints.
    var isReserved = false
    /// Until when the two verified checkpoints are kept for the node that wants to cut the log.
    var keepsPairUntil: Duration = .zero
    /// Whether the record on its way has no commands, so that memory isn't ahead of the log without it.
    var isAppendingLease = false
}

extension ShardActor {
    /// How long two verified checkpoints are kept for the node that wanted them. Longer than a round of `LogTruncation`
    /// and the time that other nodes take to verify theirs.
    private static let pairPatience: Duration = .seconds(60)
    /// After how many records without changes, such as leases, a checkpoint is taken so that they can be cut.
    private static let recordsMax: UInt64 = 4096

    /// Whether no checkpoint may begin, since it would remove one that is still needed.
    var isKeepingCheckpoints: Bool {
        isShared && (keeping.isReserved || environment.clock.uptime() < keeping.keepsPairUntil || isCheckpointInUse)
    }

    /// Whether the checkpoint that the next one would remove is being read.
    var isCheckpointInUse: Bool {
        guard let exchange = environment.ownership?.exchange else { return false }
        let now = environment.clock.uptime()
        if keeping.isBeingVerified { return true }
        guard checkpoint.generations.count > 1 else { return false }
        return exchange.desk.isReading(id, checkpoint.generations[0], at: now)
    }

    /// Whether a checkpoint would allow the log to be cut further, even if nothing in it changed the shard.
    var hasLogToGiveBack: Bool {
        guard environment.ownership != nil else { return false }
        return isCheckpointDue || tail.number >= checkpoint.lastNumber + Self.recordsMax
    }

    /// Two checkpoints that reflect everything are wanted. If nothing can be appended, the second is of the same record
    /// as the first.
    private var isCheckpointDue: Bool {
        keeping.isWanted
            && (tail.number > checkpoint.lastNumber || checkpoint.previousPosition ?? .start < tail.position ?? .start)
    }

    /// This node's holdings of the shard. The wish is fulfilled later; the caller asks again.
    func holdings(_ wish: HoldingsQuestion.Wish) async throws(ServiceError) -> ShardHoldings {
        guard let exchange = environment.ownership?.exchange else {
            throw .unavailable("this node shares nothing", retryAfter: 5)
        }
        let (shelf, id) = (exchange.shelf, id)
        guard let checkpoints = try? await environment.threads.runIfActive({ (try? shelf.checkpoints(of: id)) ?? [] })
        else { throw .stopping }
        let now = environment.clock.uptime()
        let holdings = ShardHoldings(
            role: role, applied: role == .vacant ? .start : tail.position ?? .start,
            aged: exchange.aged(id, at: now), floor: exchange.floor(of: id, at: now),
            checkpoints: checkpoints)
        if role != .vacant { fulfil(wish, exchange) }
        return holdings
    }

    private func fulfil(_ wish: HoldingsQuestion.Wish, _ exchange: CheckpointExchange) {
        if wish == .newer {
            // A node that asks for newer checkpoints doesn't need the ones before.
            keeping.keepsPairUntil = .zero
            keeping.isWanted = true
        }
        if wish != .look { exchange.shelf.want(id) }
    }

    /// The log was cut: the two checkpoints aren't needed any more.
    func releasePair() { keeping.keepsPairUntil = .zero }

    /// False if it has to be tried again later.
    func beginVerification() -> Bool {
        if isTakingCheckpoint || keeping.isBeingVerified || keeping.isReserved { return false }
        // Wanted checkpoints come first.
        if isCheckpointDue, role != .vacant, !state.isReloading { return false }
        keeping.isBeingVerified = true
        return true
    }

    func endVerification(isAnyNew: Bool) {
        keeping.isBeingVerified = false
        if checkpoint.generations.count > 1 {
            if isAnyNew { keeping.keepsPairUntil = environment.clock.uptime() + Self.pairPatience }
        } else if role != .vacant, tail.number > 0 {
            // Cutting the log takes two.
            keeping.isWanted = true
            environment.ownership?.exchange.shelf.want(id)
        }
    }
}

/// The state of a shard after a record, for comparing nodes.
package struct ShardState: Hashable, Sendable {
    package var number: UInt64
    package var hash: ChainHash
}

extension ShardActor {
    func currentState() async throws(ServiceError) -> ShardState {
        try await load(shard.missingAltogether)
        return ShardState(number: tail.number, hash: shard.stateHash(withUsage: false))
    }
}

extension Node {
    /// Loads everything that a shard has. For tests and drills.
    package func state(ofShard number: Int) async throws(ServiceError) -> ShardState {
        try await shards()[number].currentState()
    }
}
