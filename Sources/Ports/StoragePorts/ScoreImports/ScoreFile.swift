package import Formats
package import ShardModel

/// An uploaded file as it was understood, before any of its scores are entered.
package struct ScoreFile: Sendable {
    package static let byteCountMax = 2 << 20
    package static let rowCountMax = 50_000

    /// The headings of its columns.
    package var names: [String] = []
    /// Why nothing can be imported with these options.
    package var problem: String?
    /// The format and the role of each column, for people.
    package var report: [(String, String)] = []
    /// The rows on the levels of each run dimension, for people.
    package var levels: [(dimension: String, text: String)] = []
    package var warnings: [String] = []
    /// Each submission's `line` is an index into `rows`, plus one. Its `requestKey` tells the clears of its level apart.
    package var batches: [SubmissionBatch] = []
    /// Row numbers in the file.
    package var rows: [Int] = []
    package var badRowCount = 0
    /// The reasons for the first bad rows.
    package var badRows: [String] = []
    /// The same for the same scores and leaderboard.
    package var digest = ""

    package init() {}

    package var scoreCount: Int { batches.reduce(0) { $0 + $1.count } }
}

/// Reads untrusted files in bounded time and memory.
package protocol ScoreFileReader: Sendable {
    func read(_ bytes: [UInt8], _ options: ImportOptions, for board: LeaderboardDescription) async -> ScoreFile
}
