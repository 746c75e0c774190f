package import Leaderboards

/// Gives turns a lower bound that rises with time.
///
/// A database that is restored or replaced loses its counter, while cursors and the event stream keep their places.
/// With this bound, its next events still come after all of those (docs/internals/backups.md).
package struct TurnClock: Sendable {
    /// More than a cluster takes, and few enough for the 39 bits of `EventPlace.order` to last until 2094.
    static let turnsPerSecond: Int64 = 250
    /// The start of 2025.
    private static let epochMilliseconds: Int64 = 1_735_689_600_000

    /// Turns count from 1.
    package static let stopped = TurnClock { Timestamp(milliseconds: 0) }

    private let now: @Sendable () -> Timestamp

    package init(_ now: @escaping @Sendable () -> Timestamp) { self.now = now }

    var turn: Int64 { max(0, now().milliseconds - Self.epochMilliseconds) / (1000 / Self.turnsPerSecond) }
}
