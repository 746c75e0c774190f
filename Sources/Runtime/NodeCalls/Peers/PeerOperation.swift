/// An operation that nodes ask of each other, by its name in the protocol. A name once used keeps its meaning and
/// layout.
///
/// Each `LeaderboardCall` has its name with its type. The others are here.
package struct PeerOperation: RawRepresentable, ExpressibleByStringLiteral, Hashable, Sendable {
    package let rawValue: String

    package init(rawValue: String) { self.rawValue = rawValue }
    package init(stringLiteral name: String) { rawValue = name }

    package static let submit: PeerOperation = "submit"

    // About whole shards: an answer for each one asked about.
    package static let keys: PeerOperation = "keys"
    package static let keysFrom: PeerOperation = "keys-from"
    package static let keyCounts: PeerOperation = "key-counts"
    package static let usage: PeerOperation = "usage"
    package static let usageOfAll: PeerOperation = "usage-of-all"
    package static let reportUsage: PeerOperation = "report-usage"

    // Commands of a Redis client.
    package static let commands: PeerOperation = "redis-commands"
    package static let memberCommands: PeerOperation = "redis-member-commands"
    package static let transaction: PeerOperation = "redis-transaction"
    package static let fingerprints: PeerOperation = "redis-fingerprints"
    package static let crossingStep: PeerOperation = "redis-crossing-step"
    package static let publish: PeerOperation = "redis-publish"
    package static let topics: PeerOperation = "redis-topics"

    // Between regions, beside leaderboards and commands.
    package static let regionGreeting: PeerOperation = "region-greeting"
    package static let regionMirrors: PeerOperation = "region-mirrors"
    package static let mirrored: PeerOperation = "mirrored"
    package static let projectKeys: PeerOperation = "project-keys"
    package static let originCheckpoints: PeerOperation = "origin-checkpoints"
    package static let originChunk: PeerOperation = "origin-checkpoint-chunk"

    // What nodes have of shards, and checkpoints.
    package static let tail: PeerOperation = "tail"
    package static let checkpoints: PeerOperation = "checkpoints"
    package static let checkpointChunk: PeerOperation = "checkpoint-chunk"
    package static let spool: PeerOperation = "spool"

    // Leaderboards that go to other shards and regions.
    package static let division: PeerOperation = "division"
    package static let layout: PeerOperation = "layout"
    package static let arrival: PeerOperation = "arrival"
    package static let movedHomes: PeerOperation = "moved-homes"
    /// Succeeds if all nodes of a region read parcels of request keys.
    package static let arrivalCheck: PeerOperation = "arrival-check"
    /// The same from a region whose leaderboards may have state of `LogRevision` 3, or 4.
    package static let arrivalCheck3: PeerOperation = "arrival-check-3"
    package static let arrivalCheck4: PeerOperation = "arrival-check-4"

    // Another call within a trace, and the trace of an event.
    package static let traced: PeerOperation = "traced"
    package static let traceOfEvent: PeerOperation = "trace-of-event"

    // For operators.
    package static let bridge: PeerOperation = "bridge"
    package static let nodeReport: PeerOperation = "node-report"
    package static let ordersChanged: PeerOperation = "orders-changed"
    package static let holdShard: PeerOperation = "hold-shard"
    package static let shardFingerprint: PeerOperation = "shard-fingerprint"
    package static let checkpointReport: PeerOperation = "checkpoint-report"
}
