import Leaderboards
import ShardModel

// The notes of results.

/// The state of a closed season's result. Its places are in the sealed ranking, and its rewards in a note of their own.
struct StoredResult: FieldCoded {
    /// By the leaderboard's clock.
    var closedAt: Timestamp
    var hold: ClaimHold?
    var settlement: Settlement?

    static let layout = Layout(Self.init, .time(\.closedAt), .optional(\.hold), .optional(\.settlement))
}

/// A point in a leaderboard's history.
struct Milestone: FieldCoded {
    /// How many reviews had been opened. Unlike times, this orders the commands of one record.
    var reviewCount: Int
    var at: Timestamp

    static let layout = Layout(Self.init, .count(\.reviewCount), .time(\.at))
}

/// An erased member whose rows stay in sealed seasons.
struct ErasedMember {
    /// Since when open reviews had hidden them, in real time. From log revision 3 on, their pseudonym has the reviews.
    var hiddenSince: Milestone?
    /// Of their `Pseudonym`. Stored only if it isn't 0.
    var generation = 0
    /// Not stored.
    var cachedPseudonym: [UInt8]?
}

extension ErasedMember: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeOptional(value: hiddenSince)
        if generation > 0 { writer.writeCount(generation) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        hiddenSince = try reader.readOptionalValue()
        if !reader.isAtEnd { generation = try reader.readCount(atMost: Pseudonym.generationMax) }
    }
}

/// A season whose result waits for reviews.
struct ReviewWait: Equatable, FieldCoded {
    var window: String
    var season: String
    /// `Leaderboard.reviewProgress` when the season was last found to have open reviews. Nil if it must be checked.
    var progress: [UInt8]?

    static let layout = Layout(Self.init, .text(\.window), .text(\.season), .optionalBytes(\.progress))
}

extension Note {
    static func erasedMember(named placeholder: [UInt8]) -> NoteKey<ErasedMember> { NoteKey("H", placeholder) }
    /// An empty note for partial restores: the player was banned or removed before their erasure, and has no place.
    static func forfeit(of pseudonym: Pseudonym) -> [UInt8] { NoteKey<Never>("Z", pseudonym.name).bytes }
    static let forfeits = NoteKey<Never>("Z").bytes
    static func reviewWait(of season: SeasonNote) -> NoteKey<ReviewWait> { NoteKey("J", season.prefix) }
    static let reviewWaits = NoteKey<ReviewWait>("J").bytes
    /// The end of the window's latest season that had a result and isn't kept any longer.
    static func lastDropped(of window: String) -> NoteKey<Milestone> { NoteKey("G", Array(window.utf8)) }
}

extension SeasonNote {
    /// An empty note: another leaderboard with the same id closed this season with rewards.
    var paidElsewhere: [UInt8] { NoteKey<Never>(in: prefix, "V").bytes }
    /// The identity in UTF-8 under which another leaderboard with the same id closed this season.
    var identity: [UInt8] { NoteKey<Never>(in: prefix, "Y").bytes }
    /// The rewards as they were when the season was sealed.
    var rewards: NoteKey<[Reward]> { NoteKey(in: prefix, "r") }
    func claim(of user: [UInt8]) -> NoteKey<Claim> { NoteKey(in: prefix, "c", user) }
    func upgrades(of user: [UInt8]) -> NoteKey<[ClaimUpgrade]> { NoteKey(in: prefix, "I", user) }
    var result: NoteKey<StoredResult> { NoteKey(in: prefix, "F") }
    /// Missing if the leaderboard had never had a review when the season closed.
    var closing: NoteKey<Milestone> { NoteKey(in: prefix, "G") }
}
