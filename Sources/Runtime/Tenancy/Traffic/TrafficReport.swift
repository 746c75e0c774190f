package import Leaderboards
package import ShardModel

/// A project's heaviest players and addresses, and its refusals, in the last 30 to 60 minutes.
package struct TrafficReport: Sendable, FieldCoded {
    /// Lower bounds: what came before a caller got their place in the table is missing.
    package struct Counts: Hashable, Sendable, FieldCoded {
        package var requests = 0
        /// Without the refused ones.
        package var scores = 0
        /// Of their metadata and attachments.
        package var bytes = 0
        /// Requests, and scores of batches.
        package var refused = 0

        package static let layout = Layout(
            Self.init, .count(\.requests), .count(\.scores), .count(\.bytes), .count(\.refused))

        var weight: Int { requests &+ scores &+ bytes >> 10 &+ refused }

        mutating func add(_ other: Counts) {
            requests &+= other.requests
            scores &+= other.scores
            bytes &+= other.bytes
            refused &+= other.refused
        }
    }

    package struct Row: Sendable, FieldCoded {
        /// A player's ID, or an address or IPv6 network as text.
        package let name: [UInt8]
        package var counts: Counts
        package var lastAt: Timestamp

        package static let layout = Layout(Self.init, .bytes(\.name), .value(\.counts), .time(\.lastAt))
    }

    package struct Reason: Sendable, FieldCoded {
        /// That of the HTTP API's error.
        package let code: String
        /// Never has a client's text.
        package let detail: String
        package var count: Int
        package var lastAt: Timestamp

        package static let layout = Layout(Self.init, .text(\.code), .text(\.detail), .count(\.count), .time(\.lastAt))
    }

    package var players: [Row] = []
    package var addresses: [Row] = []
    package var refusals: [Reason] = []
    /// False if a node didn't respond.
    package var isComplete = true

    package static let layout = Layout(
        { Self(players: $0, addresses: $1, refusals: $2) }, .value(\.players), .value(\.addresses), .value(\.refusals))
}

extension TrafficReport {
    /// Adds up reports, and sorts each list with the largest first.
    package init(merging reports: [TrafficReport]) {
        self.init(players: Self.merge(reports.flatMap(\.players)), addresses: Self.merge(reports.flatMap(\.addresses)))
        let reasons = Dictionary(reports.flatMap(\.refusals).map { ([$0.code, $0.detail], $0) }) {
            Reason(code: $0.code, detail: $0.detail, count: $0.count + $1.count, lastAt: max($0.lastAt, $1.lastAt))
        }
        refusals = reasons.values.sorted { ($1.count, $0.detail) < ($0.count, $1.detail) }
    }

    private static func merge(_ rows: [Row]) -> [Row] {
        let sums = Dictionary(rows.map { ($0.name, $0) }) { first, second in
            var sum = first
            sum.counts.add(second.counts)
            sum.lastAt = max(first.lastAt, second.lastAt)
            return sum
        }
        return sums.values.sorted { $0.name.lexicographicallyPrecedes($1.name) }
            .sorted { $0.counts.weight > $1.counts.weight }
    }
}
