package import Events

/// One pass over the events that some players have on one leaderboard, in short steps.
///
/// It returns every event that was stored when it began, in any order and possibly more than once.
package protocol PlayerEventScan: Sendable {
    var isFinished: Bool { get }

    /// The next events, which may be none.
    ///
    /// - Parameter playerCount: only this many of the first players are still wanted. It never increases.
    mutating func next(playerCount: Int) async throws(FeedError) -> [PlayerEvent]
}

package struct PlayerEvent: Sendable {
    /// The index among the scan's players.
    package let player: Int
    package let place: EventPlace
    package let document: EventDocument

    package init(_ document: EventDocument, at place: EventPlace, of player: Int) {
        (self.document, self.place, self.player) = (document, place, player)
    }
}
