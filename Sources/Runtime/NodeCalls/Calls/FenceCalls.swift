import AsyncIO
package import Leaderboards
package import ShardEngine
package import ShardModel

/// Raises or lifts a player's fence in the shard of `key`. Returns false if there was none to lift.
struct FenceRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "erasure-fence"

    let key: LeaderboardKey
    let user: [UInt8]
    /// The account's generation after the erasure. Nil raises the fence.
    let generation: Int?

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        if let generation {
            return shard.fences.lift(for: user, in: key.project, generation: generation, at: record.time)
        }
        try shard.fences.raise(for: user, in: key.project, at: record.time)
        return true
    }

    static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .optionalCount(\.generation))
}

/// Records the progress of an erasure. Returns one erasure at most.
struct ErasureProgressRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "erasure-progress"

    let project: String
    let step: PendingErasure.Step
    let erasure: PendingErasure

    var key: LeaderboardKey { ErasureList.key(of: project) }

    func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.fences.missingPendingErasures(of: project)
    }

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [PendingErasure] {
        try shard.fences.perform(step, erasure, in: project, into: &record).map { [$0] } ?? []
    }

    static let layout = Layout(Self.init, .text(\.project), .enumCase(\.step), .value(\.erasure))
}

/// A change by a player. It is refused beyond their storage share, or if they were erased after the gateway checked
/// their token.
struct SessionChange<Change: LeaderboardChange>: LeaderboardChange {
    typealias Answer = Change.Answer
    static var operation: PeerOperation { PeerOperation(rawValue: "session-" + Change.operation.rawValue) }

    let generation: Int?
    let sender: Sender?
    var change: Change

    var key: LeaderboardKey { change.key }

    func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { change.missing(in: shard, at: now) }

    mutating func drawSeed(from random: () -> UInt64) { change.drawSeed(from: random) }

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        try change.checkFences(of: shard, generation: generation, at: record.time)
        guard let sender else { return try change.apply(to: shard, into: &record) }
        return try shard.quotas.charging(sender, in: key.project, at: record.time) { () throws(Refusal) in
            try change.apply(to: shard, into: &record)
        }
    }
}

extension SessionChange {
    func write(to writer: inout ByteWriter) {
        writer.writeOptional(count: generation)
        writer.writeOptional(value: sender)
        change.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        generation = try reader.readOptionalCount()
        sender = try reader.readOptionalValue()
        change = try Change(from: &reader)
    }
}

extension LeaderboardChange {
    package func checkFences(of shard: Shard, generation: Int?, at now: Timestamp) throws(Refusal) {
        for user in writtenPlayers {
            try shard.fences.check(user[...], generation: generation, in: key.project, at: now)
        }
    }
}

extension LeaderboardService {
    /// Applies a change that `LeaderboardCalls` also lists as a `SessionChange`.
    package func apply<Change: LeaderboardChange>(_ change: Change, accountGeneration: Int?, sender: Sender?)
        async throws(ServiceError)
        -> Positioned<Change.Answer>
    {
        if accountGeneration != nil || sender != nil {
            return try await apply(SessionChange(generation: accountGeneration, sender: sender, change: change))
        }
        return try await apply(change)
    }

    /// See `ErasureFences.perform`. Waits for a node that has taken over.
    @discardableResult
    package func perform(_ step: PendingErasure.Step, _ erasure: PendingErasure, in project: String)
        async throws(ServiceError) -> PendingErasure?
    {
        for _ in 0..<50 {
            do throws(ServiceError) {
                return try await apply(ErasureProgressRequest(project: project, step: step, erasure: erasure)).value
                    .first
            } catch {
                guard error == .refused(.objection(.busy)) else { throw error }
            }
            do { try await Task.sleep(for: .milliseconds(100)) } catch { throw .stopping }
        }
        throw .unavailable("an earlier erasure is still running", retryAfter: 5)
    }

    /// Stops a player's writes in all shards of all regions.
    package func raiseFences(for user: [UInt8], in project: String) async throws(ServiceError) {
        _ = try await setFences(for: user, in: project, generation: nil)
    }

    /// Returns false if a shard has lost its fence, or is new.
    package func liftFences(for user: [UInt8], in project: String, generation: Int) async throws(ServiceError) -> Bool {
        try await setFences(for: user, in: project, generation: generation)
    }

    private func setFences(for user: [UInt8], in project: String, generation: Int?) async throws(ServiceError) -> Bool {
        let results = try await keysOfShards(of: project).concurrentResults { key throws(ServiceError) in
            try await self.apply(FenceRequest(key: key, user: user, generation: generation)).value
        }
        var haveHeld = true
        for result in results where try result.get() == false { haveHeld = false }
        return haveHeld
    }
}
