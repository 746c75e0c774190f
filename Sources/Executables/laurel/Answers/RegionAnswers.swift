// Regions, as the admin API describes them.

import Formats

struct RegionsStatus: Decodable, Sendable {
    /// The region of the node.
    var region: String
    var epoch: Int64
    var healthy: Bool
    var problems: [String]
    var homes: Homes
    var items: [Answer<Region>]

    struct Homes: Decodable, Sendable {
        var `default`: String
        /// Single leaderboards, which come before the rules.
        var moved: [JSONValue]?
        /// In the order of the file: the first match decides.
        var rules: [JSONValue]
    }
}

struct Region: Decodable, Sendable {
    var name: String
    var cluster: String
    var state: String
    var gateway: String?
    var latencyMs: Double?
    var epoch: Int64?
    var gateways: [Gateway]
    var logDomain: String?
    var mirror: Mirror?
    /// The rest is missing in lists.
    var defaultHome: Bool?
    var rules: [JSONValue]?
    var logs: [JSONValue]?

    struct Gateway: Decodable, Sendable {
        var address: String
        var latencyMs: Double?
        var failures: Int64
        var chosen: Bool
        var epoch: Int64?
    }

    struct Mirror: Decodable, Sendable, Cell {
        var state: String
        var ageMs: Double?

        var cell: String { ageMs == nil ? state : "\(milliseconds(ageMs)) old" }
    }
}

/// A step of a region's promotion.
struct RegionPromotion: Decodable, Sendable {
    var step: String
    var streams: [String]
    var logs: [Log]
    /// The last record of each shard.
    var shards: [JSONValue]

    struct Log: Decodable, Sendable {
        var name: String
        var mirror: Bool
        var last: Int64?
        var originLast: Int64?
        var originSealed: Bool?
        var fenced: Bool?
        var notedLast: Int64?
        var lossWindowMs: Double?
    }
}
