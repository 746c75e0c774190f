/// The machines that a load needs. docs/operate/sizing.md says where each number comes from.
struct Sizing {
    /// Members in all rankings together.
    var entries: Double
    /// Members of the largest possible ranking.
    var members: Double
    var leaderboards: Double
    /// A second, in the busiest hour.
    var scores: Double
    var reads: Double
    var historyDays: Double
    var nodes: Double

    private static let gibibyte = Double(1 << 30)
    private static let entryBytes = 61.0
    private static let storedEntryBytes = 33.0
    private static let leaderboardBytes = 1334.0
    private static let recordBytes = 350.0
    private static let eventBytes = 70.0
    /// The idempotency key of an unbatched score with two windows.
    private static let storedKeyBytes = 111.0
    private static let keyBytes = 5.0
    /// The default and the maximum of the setting `idempotency-bytes`.
    private static let keyLimitBytes = 8 * gibibyte
    private static let keyLimitBytesMax: Int64 = 1 << 37
    /// Scores a second that two cores sustain with every feature on.
    private static let sustainedScores = 10_000.0
    private static let logGroups = 3.0

    var isCluster: Bool { nodes > 1 }

    /// The setting `memory-bytes-max`, with a quarter to grow.
    var boardBytes: Int64 {
        let rankings = entries * Self.entryBytes + leaderboards * Self.leaderboardBytes
        return whole(1.25 * share * (rankings + dailyScores * Self.keyBytes))
    }
    /// Of a node. Loading, checkpoints and connections need the rest.
    var memoryBytes: Int64 { whole(1.5 * Double(boardBytes) + Self.gibibyte / 2) }

    /// Of a node. At least one of them is for checkpoints and the history.
    var cores: Int64 {
        let requests = (scores + reads) / survivors / (isCluster ? 3000 : 10_000)
        let background = historyDays > 0 ? scores / survivors / Self.sustainedScores : 0
        return Int64((max(1, requests) + max(1, background)).rounded(.up))
    }

    /// Of a node: two checkpoints and room to compact them. A standalone node has its log and its history there too.
    var diskBytes: Int64 {
        let checkpoints = 4 * share * (entries * Self.storedEntryBytes + leaderboards * Self.leaderboardBytes)
        let keys = 2 * share * dailyKeyBytes
        return whole(checkpoints + keys + (isCluster ? 2 : 10) * Self.gibibyte) + (isCluster ? 0 : historyBytes)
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
        if historyDays > 0, scores > Self.sustainedScores {
            warnings.append(
                "The history may not keep up beyond \(Int(Self.sustainedScores)) scores a second: "
                    + "measure with laurel-load launch-day.")
        }
        let keyLimit = whole(dailyKeyBytes / 0.75)
        if keyLimit > Self.keyLimitBytesMax {
            warnings.append(
                "One shard may not hold a day of idempotency keys: use several leaderboards, "
                    + "and the maximum idempotency-bytes: \(Self.keyLimitBytesMax)")
        } else if Double(keyLimit) > Self.keyLimitBytes {
            warnings.append("If one leaderboard gets most scores, set idempotency-bytes: \(keyLimit)")
        }
        if members * Self.entryBytes > Double(boardBytes) {
            warnings.append(
                "A leaderboard can't span nodes: one with all players needs \(whole(members * Self.entryBytes) >> 30) GiB "
                    + "on its owner and on each follower.")
        }
        if scores > 150_000 { warnings.append("Send scores in batches, and measure: the log may be the limit.") }
        if nodes > 300 { warnings.append("The log may not keep up beyond 300 nodes: consider several clusters.") }
        return warnings
    }

    private var dailyScores: Double { scores * 86_400 / 3 }
    private var dailyKeyBytes: Double { dailyScores * Self.storedKeyBytes }
    private var survivors: Double { max(1, nodes - 1) }
    /// The part of all data that a node has, with three copies of each shard, while one node is away. It is at least
    /// that of an average leaderboard, which can't span nodes.
    private var share: Double { min(1, max(3 / survivors, 1 / max(1, leaderboards))) }

    private func whole(_ bytes: Double) -> Int64 { Int64(max(1, bytes / Self.gibibyte).rounded(.up)) << 30 }
}
