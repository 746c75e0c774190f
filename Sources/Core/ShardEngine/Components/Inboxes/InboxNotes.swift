package import Leaderboards
package import ShardModel

/// A ranking that an inbox watches: all-time or a window's current season, of a leaderboard or one of its levels.
package struct WatchedRanking: FieldCoded {
    package let window: String?
    package let dimension: String?
    package let value: String?

    package var name: RankingName { BoardSelector(dimension: dimension, value: value).rankingName }

    package static let layout = Layout(
        Self.init, .optionalText(\.window), .optionalText(\.dimension), .optionalText(\.value))
}

/// What a player knew about a ranking when they last read their inbox. News is the difference to the present.
package struct ReadMark: FieldCoded {
    /// A friend who was ahead: a hash of their ID, and the sort key of their first column.
    struct Ahead: FieldCoded, Equatable {
        let hash: UInt32
        let key: UInt64

        static let layout = Layout(Self.init, .fixed(\.hash), .fixed(\.key))
    }

    let season: String?
    let at: Timestamp
    /// By the leaderboard's clock, which dates its entries. A test clock may have moved since.
    let clockTime: Timestamp
    /// A lead that no score has begun or ended leaves no `HeldRecord`.
    let isFirst: Bool
    /// Changes when the player follows somebody else.
    let followingHash: UInt32
    let ahead: [Ahead]
    /// The `HeldRecord.count` whose loss was reported.
    var lostCount: Int

    package static let layout = Layout(
        Self.init, .optionalText(\.season), .time(\.at), .time(\.clockTime), .flag(\.isFirst), .fixed(\.followingHash),
        .value(\.ahead), .count(\.lostCount))
}

/// Says that a player has been first in a ranking.
struct HeldRecord: FieldCoded {
    let season: String?
    let at: Timestamp
    /// Grows whenever they take or lose the lead.
    let count: Int

    static let layout = Layout(Self.init, .optionalText(\.season), .time(\.at), .count(\.count))
}

/// Since when a leaderboard notes its record holders, by its own clock.
struct InboxStart: FieldCoded {
    let at: Timestamp

    static let layout = Layout(Self.init, .time(\.at))
}

/// A verdict that a player has read: a hash of the run's ID and `decidedAt`, since a reopened run is decided again.
package struct VerdictMark: FieldCoded, Hashable {
    let hash: UInt32

    package static let layout = Layout(Self.init(hash:), .fixed(\.hash))
}

extension VerdictMark {
    package init(of run: Run) {
        var writer = ByteWriter()
        run.id.write(to: &writer)
        writer.writeOptional(run.decidedAt)
        self.init(hash: UInt32(truncatingIfNeeded: checksum(of: writer.bytes)))
    }
}

/// Keys of a whole leaderboard's notes. A new season overwrites those of the last one.
enum InboxNote {
    static let start: [UInt8] = [0xD3]
    static let verdicts: [UInt8] = [0xD6]

    static func marks(of user: [UInt8]) -> [UInt8] { [0xD4, UInt8(user.count)] + user }
    static func records(of user: [UInt8]) -> [UInt8] { [0xD5, UInt8(user.count)] + user }
    static func verdicts(of user: [UInt8]) -> [UInt8] { verdicts + [UInt8(user.count)] + user }
}
