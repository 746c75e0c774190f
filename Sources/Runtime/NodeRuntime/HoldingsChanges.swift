package import ShardModel

/// How much of a node's changes another node has seen. `process` is a random number.
package struct HoldingsCursor: Hashable, FieldCoded {
    var process: UInt64 = 0
    var version: UInt64 = 0

    package static let start = HoldingsCursor()

    package static let layout = Layout(Self.init, .fixed(\.process), .varint(\.version))
}

/// What has changed in the holdings of a node's own shards. A complete part has all projects of its shard.
package struct HoldingsChanges: Hashable, FieldCoded {
    struct Part: Hashable, FieldCoded {
        var shard: Int
        var isComplete: Bool
        var projects: [String: Holdings] = [:]

        static let layout = Layout(
            Self.init, .count(\.shard), .flag(\.isComplete), .dictionary(\.projects, .text(\.self), .value(\.self)))
    }

    package var cursor: HoldingsCursor
    var parts: [Part] = []

    package static let layout = Layout(Self.init, .value(\.cursor), .value(\.parts))
}

extension Holdings: FieldCoded {
    package static let layout = Layout(Self.init, .count(\.leaderboards), .count(\.entries), .count(\.storedBytes))
}
