internal import ClusterTopology
internal import Leaderboards
internal import NodeCalls
import ShardEngine
internal import ShardModel
package import Telemetry

extension Node {
    /// The metrics that the node has without asking any other.
    package func metrics() async -> [MetricFamily] {
        let sights = await report(on: []).shards
        let shards = (try? shards()) ?? []
        let checks = await shards.inspect {
            ShardReading(
                age: $0.secondsWithoutCheckpoint(), stalledID: $0.isStalled() ? $0.id : nil, keys: $0.requestKeyUsage)
        }
        let (age, stalled) = (checks.map(\.age).reduce(0, max), Set(checks.compactMap(\.stalledID)))
        let states = sights.map { sight in
            if sight.log.quarantine != nil { return "quarantined" }
            if sight.role == .owner { return stalled.contains(sight.shard) ? "stalled" : "owned" }
            return sight.role == .follower ? "followed" : "vacant"
        }
        let counts = ["owned", "stalled", "followed", "vacant", "quarantined"].map { state in
            (state, Double(states.count { $0 == state }))
        }
        let keys = RequestKeyUsage.metrics(of: checks.map(\.keys))
        return keys + [
            MetricFamily(.ready, await readiness() == .ready ? 1 : 0), MetricFamily(.shards, by: "state", counts),
            MetricFamily(.boardMemory, Double(sights.reduce(0) { $0 + $1.memoryBytes })),
            MetricFamily(.checkpointAge, age),
            MetricFamily(.readerLag, by: "reader", [("history", feed.map { $0.lag / .seconds(1) })]),
        ]
    }
}

private struct ShardReading {
    let age: Double
    let stalledID: ShardID?
    let keys: RequestKeyUsage
}

extension ShardActor {
    /// An owner stays one while its log is away.
    func isStalled() -> Bool {
        let (next, now) = (commits.durable + 1, environment.clock.uptime())
        if awaited?.record != next { awaited = next <= commits.newest ? (next, now) : nil }
        return awaited.map { next <= commits.newest && now - $0.since >= .seconds(5) } ?? false
    }

    func secondsWithoutCheckpoint() -> Double {
        let now = environment.clock.uptime()
        if role == .vacant {
            (checkpoint.changedAt, checkpoint.failure) = (nil, nil)
        } else if checkpoint.changedAt == nil, !state.isLent, shard.isDirty {
            checkpoint.changedAt = now
        }
        return (now - (checkpoint.changedAt ?? now)) / .seconds(1)
    }

    /// Waits for a record. For a traced request that is a span, which the events of its operations continue.
    func durable(_ number: UInt64, tracing operations: Range<Int>) async throws(ServiceError) -> LogPosition {
        guard let span = TraceSpan.begin("log append", .inner) else { return try await durable(number) }
        // Those of the queue count from the start of the process, whose first record follows a claim.
        let claimCount: UInt64 = tail.isClaimed || environment.ownership != nil ? 0 : 1
        let record = tail.number + claimCount + max(number, commits.durable) - commits.durable
        // Before the append, since another node may read the record and send its webhooks before this task resumes.
        let traces = operations.isEmpty ? nil : Tracer.shared?.operations
        traces?.note(operations, ofRecord: record, shard: id.number, in: span.context)
        var hasFailed = true
        defer {
            if hasFailed { traces?.forget(span.context, ofRecord: record, shard: id.number) }
            span.finish([Attribute("laurel.shard", Int(id.number))], hasFailed: hasFailed)
        }
        let position = try await durable(number)
        hasFailed = false
        return position
    }
}
