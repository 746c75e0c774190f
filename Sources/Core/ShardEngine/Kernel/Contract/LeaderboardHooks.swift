import Leaderboards
import ShardModel

/// What the kernel reports and asks about a whole leaderboard or level. Like `EntryHooks`, they log nothing.
protocol LeaderboardHooks {
    /// See `Leaderboard.dropDerived`.
    static func dropDerived(of leaderboard: Leaderboard)
    /// See `Leaderboard.recheck`.
    static func recheck(_ leaderboard: Leaderboard)
    /// - Parameter key: for a removal, the prefix of the keys
    static func didChangeNote(_ key: [UInt8], of leaderboard: Leaderboard)
    static func mayFold(_ leaderboard: Leaderboard) -> Bool
    /// Whether sealed seasons should stay in memory once they are stored.
    static func needsSealedSeasons(of leaderboard: Leaderboard) -> Bool

    /// The order of a season's board, if it differs from the definition's.
    static func rules(window: String, season: String, of leaderboard: Leaderboard) -> BoardRules?
    /// The name under which a season that isn't stored yet is already known.
    static func named(_ season: Season, of window: WindowDefinition, in leaderboard: Leaderboard) -> Season
    /// Whether a component has put off a season's closing.
    static func isPostponed(_ slot: Leaderboard.SeasonSlot, of leaderboard: Leaderboard) -> Bool
    /// Whether a change of a player's dimension comes too late for an open season.
    static func isLocked(
        _ slot: Leaderboard.SeasonSlot, dimension: Int, at time: Timestamp, in leaderboard: Leaderboard
    ) -> Bool
    /// - Parameter isDeferred: whether a cleanup will free what belongs to it
    static func willRemove(_ slot: Leaderboard.SeasonSlot, from leaderboard: Leaderboard, isDeferred: Bool)
    /// When sealed seasons were last replaced, by the leaderboard's clock.
    static func lastReranking(of leaderboard: Leaderboard) -> Timestamp?

    /// The notes of a checkpoint are in place, and the boards follow. Runs on any thread, as does the next.
    static func didLoadNotes(of leaderboard: Leaderboard)
    static func didLoad(_ leaderboard: Leaderboard, from manifest: LeaderboardManifest) throws(LoadError)
    /// Throws unless a note of a value store can be read.
    static func validate(value: Notes.Bytes, forKey key: Notes.Bytes) throws(ByteReader.Problem)
    static func attachedPieces(of members: Members) -> (any AttachedPieces)?
    /// Adds what must be known of a leaderboard while it is only on disk.
    static func summarize(_ leaderboard: Leaderboard, in stored: inout StoredLeaderboard)
}

/// Pieces that a checkpoint stores beside a leaderboard, and that leave memory then.
protocol AttachedPieces: AnyObject {
    /// By slot, 0 for a free one.
    var serials: [UInt64] { get }
    var byteCount: Int { get }

    /// Gives new serials to the pieces in memory, and returns them for a checkpoint.
    func takeUnstored(nextSerial: inout UInt64) -> [(serial: UInt64, bytes: [UInt8])]
    /// That checkpoint is durable.
    func completeCheckpoint()
}
