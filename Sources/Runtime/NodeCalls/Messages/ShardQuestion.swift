internal import Leaderboards
package import ShardModel

/// Asks something about several whole shards. Questions about keys or usage give the numbers of their places. An empty
/// project means all projects.
package struct ShardQuestion: Hashable, FieldCoded {
    package var shards: [Int]
    package var project: String

    package init(shards: [Int], project: String = "") {
        self.shards = shards
        self.project = project
    }

    package static let layout = Layout(
        Self.init, .list(\.shards, of: .count(\.self, atMost: ShardPlace.numberMax), atMost: 1 << 16), .text(\.project))
}

/// Usage to count in one shard.
package struct UsageReport: Hashable, FieldCoded {
    package var shard: Int
    package var reports: [ReportedUsage]

    package init(shard: Int, reports: [ReportedUsage]) {
        self.shard = shard
        self.reports = reports
    }

    package static let layout = Layout(Self.init, .count(\.shard, atMost: 1 << 16), .list(\.reports, atMost: 1 << 20))
}

// Usage of a project: seven counters, as varints: scores accepted, unchanged, set entries changed, leaderboards
// created, deleted, reads, requests; then leaderboards, entries, stored bytes, as varints.
extension ProjectUsage: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        for counter in UsageCounters.all { writer.writeVarint(counters[keyPath: counter]) }
        for number in [holdings.leaderboards, holdings.entries, holdings.storedBytes] {
            writer.writeVarint(UInt64(max(number, 0)))
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        for counter in UsageCounters.all { counters[keyPath: counter] = try reader.readVarint() }
        holdings = Holdings(
            leaderboards: try reader.readCount(atMost: 1 << 60), entries: try reader.readCount(atMost: 1 << 60),
            storedBytes: try reader.readCount(atMost: 1 << 60))
    }
}

/// One project's usage.
package struct NamedUsage: Hashable, FieldCoded {
    package var project: String
    package var usage: ProjectUsage

    package init(_ project: String, _ usage: ProjectUsage) {
        self.project = project
        self.usage = usage
    }

    package static let layout = Layout(Self.init, .text(\.project), .value(\.usage))
}
