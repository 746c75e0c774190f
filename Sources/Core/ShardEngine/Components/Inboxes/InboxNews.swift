import Leaderboards
package import ShardModel

/// The part of a player's inbox that one step has found on one leaderboard.
package struct InboxNews: Sendable {
    package struct Overtaking: FieldCoded {
        package enum Record: UInt8, Sendable {
            case notHeld, lost
            /// The entry is older than the notes about record holders, and than all entries ahead of it.
            case presumablyLost
        }

        package let ranking: WatchedRanking
        package let season: String?
        package let rival: Entry
        package let own: Entry
        /// Whether it is news about a friend, apart from any record.
        package let isByFriend: Bool
        package var record: Record

        package static let layout = Layout(
            Self.init, .value(\.ranking), .optionalText(\.season), .value(\.rival), .value(\.own), .flag(\.isByFriend),
            .enumCase(\.record))
    }

    /// To be stored once the player has read the news.
    package struct Update: FieldCoded {
        let ranking: WatchedRanking
        let mark: ReadMark

        package static let layout = Layout(Self.init, .value(\.ranking), .value(\.mark))
    }

    /// Where a step begins: the leaderboard itself is level 0 of dimension 0, and all-time is window 0.
    package struct Place: FieldCoded, Equatable {
        var dimension = 0
        var level = 0
        var window = 0

        package init() {}

        package static let layout = Layout(Self.init).then(.count(\.dimension), .count(\.level), .count(\.window))
    }

    package var overtakings: [Overtaking] = []
    package var rewards: [PlayerData.SeasonClaim] = []
    package var updates: [Update] = []
    /// The player's runs with a verdict that they haven't read. Only a leaderboard's first step has them.
    package var runs: [Run] = []
    package var next: Place?
    /// The step's work: friends times rankings.
    package var comparisonCount = 0

    package init() {}
}
