package import Leaderboards
package import ShardEngine
package import ShardModel

/// A step of a partial restore. `key` is any key in its shard. Returns the step's encoded result.
package struct RestoreStepRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "restore-step"

    package var key: LeaderboardKey
    package var step: RestoreStep
    /// The parcel of a commit, once the shard's owner has unpacked it.
    package var unpacked: RestoreParcel?
    private var seed: UInt64 = 0

    package init(_ key: LeaderboardKey, _ step: RestoreStep) { (self.key, self.step) = (key, step) }

    /// All keys that it concerns.
    package var keys: [LeaderboardKey] {
        switch step {
        case .survey(let batch): [key] + batch.keys
        case .commit(let commit): [key] + commit.batch.keys
        default: [key]
        }
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.partialRestore.missing(for: step, of: key, at: now)
    }

    package mutating func drawSeed(from random: () -> UInt64) { seed = random() }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerBytes {
        PeerBytes(try shard.partialRestore.perform(step, of: key, unpacked: unpacked, seed: seed, into: &record))
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.step))
}

extension RestoreStepRequest {
    /// How long erasures wait at most for a commit, whose node may have died.
    fileprivate static let lockTerm = Duration.seconds(60)
    /// A commit ends this long before its lock, because the two shards have different clocks.
    fileprivate static let lockMargin = Duration.seconds(5)
    fileprivate static let lockPollCount = 250

    /// Whether `laurel` may send it. The other steps are the nodes' own.
    package var isForClients: Bool {
        switch step {
        case .listErasure, .readLastErasures, .lockErasures, .unlockErasures: false
        case .readErasures, .survey, .readNotes, .receive, .commit, .discard, .stage: true
        }
    }
}

/// A `listErasure` step with a kind. It has its own name, so that an older node says that it doesn't know it.
struct SelfErasureListing: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "list-self-erasure"

    let request: RestoreStepRequest

    var key: LeaderboardKey { request.key }

    func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { request.missing(in: shard, at: now) }

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerBytes {
        try request.apply(to: shard, into: &record)
    }

    static let layout = Layout(Self.init, .value(\.request))
}

extension LeaderboardService {
    /// Keeps partial restores from bringing a player back. Call it before and after each part of their erasure.
    package func listErasure(of user: [UInt8], in project: String, kind: ErasureKind = .complete)
        async throws(ServiceError)
    {
        let request = RestoreStepRequest(ErasureList.key(of: project), .listErasure(user: user, kind: kind))
        if kind == .complete { return try await runWhenUnlocked(request) }
        try await runWhenUnlocked(SelfErasureListing(request: request))
    }

    private func runWhenUnlocked(_ request: some LeaderboardChange) async throws(ServiceError) {
        for _ in 0..<RestoreStepRequest.lockPollCount {
            if try await run(request, ignoring: { $0 == .refused(.objection(.busy)) }) != nil { return }
            do { try await Task.sleep(for: .milliseconds(20)) } catch { throw .stopping }
        }
        throw .unavailable("a leaderboard of the project is being restored", retryAfter: 5)
    }

    /// Performs a client's step. Erasures wait during a commit.
    package func perform(_ request: RestoreStepRequest, at now: Timestamp) async throws(ServiceError) -> RestoreReply {
        guard case .commit(var commit) = request.step else {
            return RestoreReply(bytes: try await apply(request).value.bytes)
        }
        let (list, end) = (ErasureList.key(of: request.key.project), now.advanced(by: RestoreStepRequest.lockTerm))
        let lock = try await apply(RestoreStepRequest(list, .lockErasures(count: commit.erasureCount, until: end)))
        if lock.value.bytes == RestoreOutcome.newErasures.encoded { return RestoreReply(bytes: lock.value.bytes) }
        commit.deadline = now.advanced(by: RestoreStepRequest.lockTerm - RestoreStepRequest.lockMargin)
        // If unlocking fails, the lock expires.
        let unlocking = RestoreStepRequest(list, .unlockErasures(until: end))
        let bytes: [UInt8]
        do throws(ServiceError) {
            bytes = try await apply(RestoreStepRequest(request.key, .commit(commit))).value.bytes
        } catch {
            if !error.mayHaveHappened { _ = try? await apply(unlocking) }
            throw error
        }
        _ = try? await apply(unlocking)
        let isRestored = commit.batch.isDefined && bytes == RestoreOutcome.done(restored: commit.batch.keys).encoded
        return RestoreReply(
            bytes: bytes, restored: isRestored && request.key.kind != .playerDirectory ? commit.batch.keys[0] : nil)
    }
}

package struct RestoreReply: Sendable {
    /// The step's encoded result.
    package let bytes: [UInt8]
    /// The leaderboard with a definition that the step has restored.
    package var restored: LeaderboardKey?
}
