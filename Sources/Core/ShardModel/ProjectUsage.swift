import Leaderboards

/// The activity and holdings of a project, in one shard or in a whole node.
package struct ProjectUsage: Hashable, Sendable {
    package var counters = UsageCounters()
    package var holdings = Holdings()

    package init(counters: UsageCounters = UsageCounters(), holdings: Holdings = Holdings()) {
        self.counters = counters
        self.holdings = holdings
    }

    package static func += (sum: inout ProjectUsage, other: ProjectUsage) {
        sum.counters += other.counters
        sum.holdings += other.holdings
    }
}

/// Counts a project's activity. Only operations change it, so a replay gives the same numbers.
package struct UsageCounters: Hashable, Sendable {
    /// Submissions that changed the all-time entry, over HTTP or by ZADD to a leaderboard with a definition.
    package var scoresAccepted: UInt64 = 0
    /// Logged submissions that didn't change the all-time entry. Submissions refused because of an error aren't logged
    /// or counted.
    package var scoresUnchanged: UInt64 = 0
    /// Entries of plain sets that were added, changed or removed individually.
    package var setEntriesChanged: UInt64 = 0
    /// Includes plain sets.
    package var leaderboardsCreated: UInt64 = 0
    package var leaderboardsDeleted: UInt64 = 0
    /// Requests reported by gateways.
    package var readsReported: UInt64 = 0
    package var requestsReported: UInt64 = 0

    package init() {}

    package static func += (sum: inout UsageCounters, other: UsageCounters) {
        sum.scoresAccepted &+= other.scoresAccepted
        sum.scoresUnchanged &+= other.scoresUnchanged
        sum.setEntriesChanged &+= other.setEntriesChanged
        sum.leaderboardsCreated &+= other.leaderboardsCreated
        sum.leaderboardsDeleted &+= other.leaderboardsDeleted
        sum.readsReported &+= other.readsReported
        sum.requestsReported &+= other.requestsReported
    }

    /// In the order of the stored format.
    package static var all: [WritableKeyPath<UsageCounters, UInt64>] {
        [
            \.scoresAccepted, \.scoresUnchanged, \.setEntriesChanged, \.leaderboardsCreated, \.leaderboardsDeleted,
            \.readsReported, \.requestsReported,
        ]
    }
}

/// The amounts that a project has stored.
package struct Holdings: Hashable, Sendable {
    /// Includes plain sets.
    package var leaderboards = 0
    /// Entries in all boards: all-time, open and sealed seasons.
    package var entries = 0
    /// As defined by `StoredBytes`.
    package var storedBytes = 0

    package init(leaderboards: Int = 0, entries: Int = 0, storedBytes: Int = 0) {
        self.leaderboards = leaderboards
        self.entries = entries
        self.storedBytes = storedBytes
    }

    package static func += (sum: inout Holdings, other: Holdings) {
        sum.leaderboards += other.leaderboards
        sum.entries += other.entries
        sum.storedBytes += other.storedBytes
    }
}

/// A project's requests to one gateway since the last report.
package struct ReportedUsage: Hashable, Sendable {
    /// The account: a project's id, or `project/key` for the part that came with one key. Nodes of every version keep an
    /// account of any name.
    package var project: String
    package var reads: UInt64
    package var requests: UInt64

    /// Maximum count; anything higher must be an error.
    package static let countMax: UInt64 = 1 << 48

    package init(project: String, reads: UInt64, requests: UInt64) {
        self.project = project
        self.reads = reads
        self.requests = requests
    }
}

extension ReportedUsage {
    package static func account(ofKey key: String?, in project: String) -> String {
        key.map { "\(project)/\($0)" } ?? project
    }

    package static func owner(ofAccount name: String) -> (project: String, key: String?) {
        guard let slash = name.utf8.firstIndex(of: UInt8(ascii: "/")) else { return (name, nil) }
        return (String(name[..<slash]), String(name[name.index(after: slash)...]))
    }

    /// The shard that counts it: that of an empty id, for a project and all its keys.
    package func place(among shardCount: Int) -> Int {
        ShardMap.place(of: LeaderboardKey(project: Self.owner(ofAccount: project).project, id: ""), among: shardCount)
    }
}

/// Limits of a project's plan; nil means unlimited.
package struct PlanLimits: Hashable, Sendable {
    /// Maximum number of entries in all boards.
    package var entriesMax: Int?
    /// Includes plain sets.
    package var leaderboardsMax: Int?
    /// As defined by `StoredBytes`.
    package var storedBytesMax: Int?
    /// Whether entries and stored bytes may grow beyond their limits. New leaderboards are refused then.
    package var isSoft = false
    /// Whether a hard limit on entries or stored bytes is raised while the project exceeds it.
    package var isInGrace = false
    /// The limit of requests a month, if it is reached.
    package var usedUpRequests: Int?
    /// The project is deleted, so its seasons don't close and its entries don't expire.
    package var isPaused = false

    package init(entriesMax: Int? = nil, leaderboardsMax: Int? = nil, storedBytesMax: Int? = nil) {
        self.entriesMax = entriesMax
        self.leaderboardsMax = leaderboardsMax
        self.storedBytesMax = storedBytesMax
    }
}

extension ReportedUsage: FieldCoded {
    package static let layout = Layout(Self.init, .text(\.project), .varint(\.reads), .varint(\.requests))
        .checking("report") { max($0.reads, $0.requests) <= countMax }
}
