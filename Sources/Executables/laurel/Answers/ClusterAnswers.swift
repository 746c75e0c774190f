// Nodes, shards and logs, as the admin API describes them. Numbers of nodes are text, since they need 64 bits.

import Formats

struct ClusterStatus: Decodable, Sendable {
    var cluster: String
    var healthy: Bool
    var problems: [String]
    /// Nil from older nodes.
    var warnings: [String]?
    var nodes: [Node]
    /// Number of shards by their state.
    var shards: [String: Int64]
    var logs: [LogGroup]
    var consumers: [JSONValue]
    var quarantines: [JSONValue]
    var moves: [JSONValue]
    var orders: [Order]
    var division: ShardDivision?
}

struct Node: Decodable, Sendable {
    var id: String
    var name: String?
    var address: String
    var zone: String
    var pool: String?
    var weight: Int64
    var state: String
    var version: String
    /// In thousandths.
    var load: Int64?
    var drained: Bool
    var removed: Bool
    var owned: Int64?
    var followed: Int64?
    var quarantined: Int64?
    var problem: String?
}

struct LogGroup: Decodable, Sendable {
    var name: String
    var leader: String?
    var records: Int64?
    var bytes: Int64?
    var bytesMax: Int64?
    var replicas: Int64
    var replicasCurrent: Int64
    var problem: String?
}

/// An order of an operator.
struct Order: Decodable, Sendable {
    var kind: String
    var shard: Int64?
    var node: String?
    var state: String
    var reason: String
    var by: String
    var at: String
}

/// The result of an order.
struct OrderResult: Decodable, Sendable {
    var orders: [Answer<Order>]
    var moves: [JSONValue]
}

struct Shard: Decodable, Sendable {
    var shard: Int64
    var state: String
    var owner: String?
    var epoch: Int64?
    var number: Int64?
    var checkpoint: Int64?
    var followers: [Follower]
    var pinnedTo: String?
    var target: String?
    var reason: String?
    /// The rest is missing in lists.
    var leaderboards: Int64?
    var memoryBytes: Int64?
    var views: [JSONValue]?
    var ordersKnown: Bool?

    struct Follower: Decodable, Sendable, Cell {
        var node: String
        /// Number of records that it is behind.
        var lag: Int64?

        var cell: String { "\(node)(-\(lag.cell))" }
    }
}

/// Whether nodes have the same content of a shard.
struct ShardComparison: Decodable, Sendable {
    var shard: Int64
    var number: Int64?
    var owner: String?
    var same: Bool
    var hash: String?
    var followers: [Follower]?
    /// Set by this command if the shard couldn't be compared.
    var problem: String?

    struct Follower: Decodable, Sendable, Cell {
        var node: String
        var finding: String
        var differences: [String]

        var cell: String {
            "\(node) \(finding)" + (differences.isEmpty ? "" : " (\(differences.joined(separator: ", ")))")
        }
    }
}

/// The lost end of a shard's log, and who has seen more than the log has.
struct ShardLoss: Decodable, Sendable {
    var shard: Int64
    var done: Bool
    var lastRecord: Int64?
    var lastEpoch: Int64?
    /// Record of the checkpoint that the shard is built from; 0: the log alone.
    var madeFrom: Int64?
    var lostFrom: Int64?
    var lostTo: Int64?
    var ahead: [JSONValue]
    var problems: [String]
}

struct LogInspection: Decodable, Sendable {
    var items: [Answer<Record>]
    var problems: [String]
    var next: Int64?

    struct Record: Decodable, Sendable {
        var number: Int64
        var position: Int64
        var epoch: Int64
        var kind: String
        var node: String
        var incarnation: String
        var bytes: Int64
        var hash: String
    }
}

struct ConsumerList: Decodable, Sendable {
    var items: [Answer<JSONValue>]
    var unanswered: [UnansweredLog]

    struct UnansweredLog: Decodable, Sendable {
        var log: String
        var problem: String
    }
}

struct RemovedConsumer: Decodable, Sendable {
    var consumers: [JSONValue]
}

struct Checkpoints: Decodable, Sendable {
    var items: [Answer<StoredCheckpoint>]
    var unanswered: [UnansweredNode]

    struct UnansweredNode: Decodable, Sendable {
        var node: String
        var problem: String
    }
}

struct StoredCheckpoint: Decodable, Sendable {
    var node: String
    var shard: Int64
    var generation: Int64
    var number: Int64
    var position: Int64
    var hash: String
    var leaderboards: Int64
    var entries: Int64
    var bytes: Int64
    /// Hash of its content, if that was computed.
    var content: String?
    var problem: String?
}
