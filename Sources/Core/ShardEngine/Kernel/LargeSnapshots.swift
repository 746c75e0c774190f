import Leaderboards

/// The leaderboards whose snapshots are too large to copy in one step. Not stored.
///
/// A due snapshot of theirs counts as missing until it is copied, so writes and due work wait as they do for the disk.
/// No result depends on that, because a closing does whatever is left of the copy.
struct LargeSnapshots {
    static let entryCountMin = 4096
    /// After this many copies were outdated or evicted, nothing waits for another.
    static let attemptCountMax = 3
    /// A write runs slightly later than it asks what is missing.
    static let lead = Duration.milliseconds(2)

    /// The copies begun since the last closing, by leaderboard and window.
    var attempts: [UInt32: [String: Int]] = [:]
    /// Writes needn't look before this time.
    var nextLook = Timestamp(milliseconds: 0)
}
