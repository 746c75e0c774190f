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

/// A season whose result waits for reviews.
struct ReviewWait: Equatable, FieldCoded {
    var window: String
    var season: String
    /// `Leaderboard.reviewProgress` when the season was last found to have open reviews. Nil if it must be checked.
    var progress: [UInt8]?

    static let layout = Layout(Self.init, .text(\.window), .text(\.season), .optionalBytes(\.progress))
}

extension Note {
    static func reviewWait(of season: SeasonNote) -> NoteKey<ReviewWait> { NoteKey("J", season.prefix) }
    static let reviewWaits = NoteKey<ReviewWait>("J").bytes
    static let levelPasses: [UInt8] = [0xB9]
    static func levelPass(of season: SeasonNote) -> [UInt8] { levelPasses + season.prefix }

    static let withheldResults: [UInt8] = [0xEB]

    /// The settled seasons that still owe their `result.settled`.
    static let conclusions: [UInt8] = [0xED]
    static func conclusion(of season: SeasonNote) -> [UInt8] { conclusions + season.prefix }
}

extension SeasonNote {
    /// An empty note: another leaderboard with the same id closed this season with rewards.
    var paidElsewhere: [UInt8] { NoteKey<Never>(in: prefix, "V").bytes }
    /// The identity in UTF-8 under which another leaderboard with the same id closed this season.
    var identity: [UInt8] { NoteKey<Never>(in: prefix, "Y").bytes }
    /// The rewards as they were when the season ended.
    var rewards: NoteKey<[Reward]> { NoteKey(in: prefix, "r") }
    var result: NoteKey<StoredResult> { NoteKey(in: prefix, "F") }
}

/// A ranking of a closed season that pays and announces no rewards while a component holds one of its prizes.
struct WithheldResult: FieldCoded {
    var season: SeasonName
    var scope: RewardScope

    var key: [UInt8] { Note.withheldResults + IDHash(of: encoded).encoded }

    static let layout = Layout(Self.init, .value(\.season), .value(\.scope))
}
