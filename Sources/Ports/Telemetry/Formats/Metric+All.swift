/// Every metric. docs/reference/metrics.md lists them with their attributes, which a test checks.
extension Metric {
    package static let httpDuration = Metric(
        "http.server.request.duration", .histogram, .seconds, "Time from a request to the beginning of its answer.")
    package static let httpActive = Metric(
        "http.server.active_requests", .level, .none, "Requests that have no answer yet.")
    package static let webhookDuration = Metric(
        "http.client.request.duration", .histogram, .seconds, "Time of a webhook's attempt.")
    package static let databaseDuration = Metric(
        "db.client.operation.duration", .histogram, .seconds,
        "Time of a transaction of the control database or the history.")
    package static let processorTime = Metric(
        "process.cpu.time", .counter, .seconds, "Processor time that the node has used.")
    package static let memory = Metric("process.memory.usage", .level, .bytes, "Resident memory.")
    package static let memoryLimit = Metric(
        "laurel.memory.limit", .gauge, .bytes, "Memory limit of the control group, or the machine's memory.")
    package static let faults = Metric("laurel.faults", .gauge, .none, "Faults that the node's health checks report.")
    package static let uptime = Metric("process.uptime", .gauge, .seconds, "Time since the start.")
    package static let info = Metric("laurel.info", .gauge, .none, "Always 1, with the versions of Laurel and tzdata.")
    package static let ready = Metric("laurel.ready", .gauge, .none, "1 if the node serves.")
    package static let stuckThreads = Metric(
        "laurel.stuck.threads", .gauge, .none, "Event loops and tasks that are stuck.")
    package static let longestStep = Metric(
        "laurel.loop.longest_step", .gauge, .seconds, "Longest step of an event loop in the last minute.")
    package static let requests = Metric(
        "laurel.requests", .counter, .none, "Requests to the HTTP API, and batches of Redis commands that ran together."
    )
    package static let failures = Metric(
        "laurel.request.failures", .counter, .none, "Those that failed through no fault of the client's.")
    package static let submissions = Metric(
        "laurel.submissions", .counter, .none, "Scores of the whole cluster. One node reports them.")
    package static let appendDuration = Metric(
        "laurel.log.append.duration", .histogram, .seconds, "Time until the log has made a record durable.")
    package static let syncDuration = Metric(
        "laurel.log.sync.duration", .histogram, .seconds, "Time to write and sync a group of records to the local log.")
    package static let writtenBytes = Metric("laurel.disk.written", .counter, .bytes, "Bytes written to disk.")
    package static let logBytes = Metric(
        "laurel.log", .gauge, .bytes, "Size of a cluster's stream, or what is used of the node's disk.")
    package static let logLimit = Metric("laurel.log.limit", .gauge, .bytes, "The size at which it is full.")
    package static let logReplicasMissing = Metric(
        "laurel.log.replicas.missing", .gauge, .none, "Replicas of a cluster's stream that are behind or unreachable.")
    package static let regionReachable = Metric(
        "laurel.region.reachable", .gauge, .none, "1 if a gateway of another region responds, otherwise 0.")
    package static let mirrorAge = Metric(
        "laurel.mirror.age", .gauge, .seconds, "Time since this node's mirror of another region was up to date.")
    package static let shards = Metric(
        "laurel.shards", .gauge, .none, "Shards: owned, stalled (waiting for the log), followed, vacant or quarantined."
    )
    package static let boardMemory = Metric(
        "laurel.leaderboard.memory", .level, .bytes, "Memory of the loaded leaderboards.")
    package static let idempotencyMemory = Metric(
        "laurel.idempotency.memory", .level, .bytes, "Memory of idempotency keys and their indexes.")
    package static let idempotencyBytes = Metric(
        "laurel.idempotency.stored", .level, .bytes, "Size of the stored idempotency keys, before compression.")
    package static let idempotencyLimitUsed = Metric(
        "laurel.idempotency.limit.used", .gauge, .none,
        "Largest share of idempotency-bytes that a project uses in a shard.")
    package static let checkpointAge = Metric(
        "laurel.checkpoint.age", .gauge, .seconds, "Age of the oldest change that no checkpoint of the node has.")
    package static let backupAge = Metric(
        "laurel.backup.age", .gauge, .seconds, "Time since the latest moment that the backup can restore.")
    package static let backupState = Metric(
        "laurel.backup.state", .gauge, .none, "1 for the backup's state: off, damaged, failing, missing, behind or ok.")
    package static let readerLag = Metric(
        "laurel.reader.lag", .gauge, .seconds, "Time since the history last had all of the node's records.")
    package static let readerRecords = Metric(
        "laurel.reader.lag.records", .gauge, .none,
        "Records of a cluster's log that the history or a consumer has yet to take.")
    package static let historyNearLimit = Metric(
        "laurel.history.near_limit", .gauge, .none, "1 if the history is about to drop score events.")
    package static let webhookAttempts = Metric(
        "laurel.webhook.attempts", .counter, .none, "Attempts that were delivered or failed.")
    package static let watchers = Metric("laurel.live.watchers", .level, .none, "Connections that watch leaderboards.")
    package static let reviews = Metric(
        "laurel.reviews.open", .gauge, .none, "Suspicious scores that wait for a decision. One node reports them.")
    package static let certificateEnd = Metric(
        "laurel.certificate.expiry.timestamp", .gauge, .seconds,
        "When the first certificate in a file of the settings ends.")
    package static let dropped = Metric(
        "laurel.telemetry.dropped", .counter, .none, "Spans, log lines and points that were not exported.")
    package static let projectRequests = Metric("laurel.project.requests", .counter, .none, "Requests of a project.")
    package static let projectScores = Metric("laurel.project.scores", .counter, .none, "Scores of a project.")
    package static let projectEntries = Metric("laurel.project.entries", .gauge, .none, "Entries of a project.")
    package static let projectBytes = Metric("laurel.project.stored", .gauge, .bytes, "Stored bytes of a project.")
    package static let projectHistoryLag = Metric(
        "laurel.project.history.lag", .gauge, .seconds, "Lag of a project's score events, if it has a backlog.")
}
