import Leaderboards
import ShardModel

/// What the kernel reports and asks while it changes or reads an entry.
///
/// Hooks run on every replica, in the middle of an operation, so they log nothing. Most run for each score: they are
/// static, and compile to direct calls of the components that listen.
protocol EntryHooks {
    /// An entry is about to change or disappear.
    static func willChange(_ slot: UInt32, in board: Board)
    static func didEnter(_ slot: UInt32, in board: Board, keepingMetadata: Bool)
    /// The slot still names its member.
    static func didRemove(_ slot: UInt32, from board: Board)
    /// An entry is about to be hidden, shown or taken out of a tree.
    static func willRerank(_ slot: UInt32, in board: Board)
    /// An entry has arrived in a tree, or was shown.
    static func didJoin(_ slot: UInt32, _ ranking: Ranking)
    static func willLeave(_ slot: UInt32, _ ranking: Ranking)
    /// An entry was set or removed regardless of its scores.
    static func didRewrite(_ member: UInt32, in board: Board, of leaderboard: Leaderboard)
    /// A row of a sealed board has lost its member's name.
    static func didLoseName(in board: Board)

    /// Whether the rows of a withdrawn member stay in sealed boards, hidden.
    static func keepsPlaces(of member: UInt32, in members: Members) -> Bool
    /// The slot of a withdrawn member is about to be freed.
    static func willFree(withdrawn member: UInt32, in members: Members)
    static func willForget(_ member: UInt32, in members: Members)
    /// Whether the project hides a player in all its leaderboards.
    static func isBanned(_ name: UnsafeRawBufferPointer, by account: UsageAccount) -> Bool

    /// Nil unless a component computes the board's scores. Asked only of boards with several columns.
    static func derivedScore(of slot: UInt32, in board: Board) -> Score?
    /// The same for `Board.compareFurther`.
    static func derivedOrder(_ left: UInt32, _ right: UInt32, in board: Board) -> Int?
    static func derivedKey(of slot: UInt32, in board: Board) -> AnyHashable?
    /// Adds what components know to a row of a page.
    static func complete(_ entry: inout Entry, at slot: UInt32, of board: Board)

    static func memoryBytes(of board: Board) -> Int
    static func memoryBytes(of members: Members) -> Int
}
