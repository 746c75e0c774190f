import Leaderboards
import ShardModel

// The notes of results.

/// The state of a closed season's result. Its places are in the sealed ranking, and its rewards in a note of their own.
struct StoredResult {
    /// By the leaderboard's clock.
    var closedAt: Timestamp
    var hold: ClaimHold?
    var settlement: Settlement?
    /// Nil unless the levels close with the season, as they do if rewards are won in them.
    var levels: LevelResults?
}

/// The flag of the hold has 2 added if `levels` follows the settlement.
extension StoredResult: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(closedAt.milliseconds)
        writer.write(UInt8((hold == nil ? 0 : 1) | (levels == nil ? 0 : 2)))
        hold?.write(to: &writer)
        writer.writeOptional(value: settlement)
        levels?.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        closedAt = Timestamp(milliseconds: try reader.read())
        let flags: UInt8 = try reader.read()
        guard flags <= 3 else { throw .invalid("flag") }
        if flags & 1 != 0 { hold = try ClaimHold(from: &reader) }
        settlement = try reader.readOptionalValue()
        if flags & 2 != 0 { levels = try LevelResults(from: &reader) }
    }
}

/// How far the levels have followed their leaderboard's closing and settlement.
struct LevelResults: FieldCoded {
    enum Stage: UInt8, ByteCodedCase {
        case sealing, sealed, announced
    }

    var stage: Stage
    /// Of the sealed levels and the terms of the standings. Tells a partial restore whether its backup has the same.
    var checksum: UInt64

    static let layout = Layout(Self.init, .value(\.stage), .fixed(\.checksum))
}

/// A pass over the levels of a closed season, which seals them or announces their winners.
struct LevelPass: FieldCoded {
    var season: SeasonName
    /// The next level: the index of its dimension, and that of its value.
    var dimension = 0
    var value = 0
    /// `LevelResults.checksum` so far.
    var checksum: UInt64 = 0

    static let layout = Layout(Self.init, .value(\.season), .count(\.dimension), .count(\.value), .fixed(\.checksum))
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
    /// Of their `Pseudonym`. Stored only if it isn't 0, or if more follows.
    var generation = 0
    /// Only in a part, which has another seed and so can't derive it.
    var pseudonymInWhole: [UInt8]?
    /// Not stored.
    var cachedPseudonym: [UInt8]?
}

extension ErasedMember: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeOptional(value: hiddenSince)
        if generation > 0 || pseudonymInWhole != nil { writer.writeCount(generation) }
        if let pseudonymInWhole { writer.writeRun(pseudonymInWhole) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        hiddenSince = try reader.readOptionalValue()
        if !reader.isAtEnd { generation = try reader.readCount(atMost: Pseudonym.generationMax) }
        if !reader.isAtEnd { pseudonymInWhole = try reader.readArray() }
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
    static let levelPasses: [UInt8] = [0xB9]
    static func levelPass(of season: SeasonNote) -> [UInt8] { levelPasses + season.prefix }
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
    var result: NoteKey<StoredResult> { NoteKey(in: prefix, "F") }
    /// Missing if the leaderboard had never had a review when the season closed.
    var closing: NoteKey<Milestone> { NoteKey(in: prefix, "G") }
}
