// Tenants and what belongs to them, as the admin API describes them.

import Formats

struct ProjectLimits: Decodable, Sendable {
    var plan: String
    var quota: JSONValue
    var rates: JSONValue
    /// By metric.
    var use: [String: Int64]
}

struct ProjectSettings: Decodable, Sendable {
    var settings: [String: JSONValue]
    /// Names of secrets that are set.
    var hidden: [String]
    var version: Int64
}

struct RequestFilter: Decodable, Sendable {
    var project: String
    var mode: String
    var threshold: Int64
    var rules: [JSONValue]
}

struct ProjectUsage: Decodable, Sendable {
    var days: [Day]
    /// By metric.
    var total: [String: Int64]
    var now: [String: Int64]

    struct Day: Decodable, Sendable {
        var day: String
        var metrics: [String: Int64]
    }
}
