/// The machines that a load needs. docs/operate/sizing.md says where each number comes from.
struct Sizing {
    /// Members in all rankings together.
    var entries: Double
    var leaderboards: Double
    /// A second, in the busiest hour.
    var scores: Double
    var reads: Double
    var historyDays: Double
    var nodes: Double

    private static let gibibyte = Double(1 << 30)
    private static let entryBytes = 57.0
    private static let storedEntryBytes = 33.0
    private static let leaderboardBytes = 1334.0
    private static let recordBytes = 350.0
    private static let eventBytes = 290.0
    private static let logGroups = 3.0

    var isCluster: Bool { nodes > 1 }

    /// The setting `memory-bytes-max`, with a quarter to grow.
    var boardBytes: Int64 { whole(1.25 * share * (entries * Self.entryBytes + leaderboards * Self.leaderboardBytes)) }
    /// Of a node. Loading, checkpoints and connections need the rest.
    var memoryBytes: Int64 { whole(1.5 * Double(boardBytes) + Self.gibibyte / 2) }

    /// Of a node. One of them is for checkpoints and the history.
    var cores: Int64 { 1 + Int64(max(1, (scores + reads) / survivors / (isCluster ? 3000 : 10_000)).rounded(.up)) }

    /// Of a node: two checkpoints and room to compact them. A standalone node has its log and its history there too.
    var diskBytes: Int64 {
        let checkpoints = 4 * share * (entries * Self.storedEntryBytes + leaderboards * Self.leaderboardBytes)
        return whole(checkpoints + (isCluster ? 2 : 10) * Self.gibibyte) + (isCluster ? 0 : historyBytes)
    }

    /// SQLite removes events by whole months, Postgres by days.
    var historyBytes: Int64 {
        historyDays == 0 ? 0 : whole(dailyScores * (historyDays + (isCluster ? 1 : 31)) * Self.eventBytes)
    }

    /// The setting `cluster-log-bytes`: a day of records fills three quarters.
    var streamBytes: Int64 { whole(dailyScores * Self.recordBytes / 0.75 / Self.logGroups) }
    /// Of each of the log's servers.
    var logDiskBytes: Int64 { whole(2 * Self.logGroups * Double(streamBytes) + 2 * Self.gibibyte) }

    /// Where the load is beyond what was measured.
    var warnings: [String] {
        var warnings: [String] = []
        // A node that serves gives its history a ninth of a core, in a cluster a fifth.
        let eventsMax = isCluster ? min(16_000, 3000 * Int(nodes)) : 2000
        if historyDays > 0, scores > Double(eventsMax) {
            warnings.append("The history may not keep up: plan with \(eventsMax) events a second.")
        }
        if scores > 150_000 { warnings.append("Send scores in batches, and measure: the log may be the limit.") }
        if nodes > 30 { warnings.append("Every node reads the whole log: consider several clusters.") }
        return warnings
    }

    private var dailyScores: Double { scores * 86_400 / 3 }
    private var survivors: Double { max(1, nodes - 1) }
    /// The part of all data that a node has, with three copies of each shard, while one node is away.
    private var share: Double { min(1, 3 / survivors) }

    private func whole(_ bytes: Double) -> Int64 { Int64(max(1, bytes / Self.gibibyte).rounded(.up)) << 30 }
}
