import Leaderboards
import ShardModel

// The notes of results. Stored as their properties in order, as `ByteWriter+Values.swift` writes them.

/// The state of a closed season's result. Its places are in the sealed ranking, and its rewards in a note of their own.
struct StoredResult {
    /// By the leaderboard's clock.
    var closedAt: Timestamp
    var hold: ClaimHold?
    var settlement: Settlement?
}

/// A point in a leaderboard's history.
struct Milestone {
    /// How many reviews had been opened. Unlike times, this orders the commands of one record.
    var reviewCount: Int
    var at: Timestamp
}

/// An erased member whose rows stay in sealed seasons.
struct ErasedMember {
    /// Since when open reviews had hidden them, in real time.
    var hiddenSince: Milestone?
}

/// A season whose result waits for reviews.
struct ReviewWait: Equatable {
    var window: String
    var season: String
    /// `Leaderboard.reviewProgress` when the season was last found to have open reviews. Nil if it must be checked.
    var progress: [UInt8]?
}

extension StoredResult: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(closedAt.milliseconds)
        writer.writeOptional(value: hold)
        writer.writeOptional(value: settlement)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        closedAt = try reader.readTime()
        hold = try reader.readOptionalValue()
        settlement = try reader.readOptionalValue()
    }
}

extension Milestone: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeCount(reviewCount)
        writer.write(at.milliseconds)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        reviewCount = try reader.readCount()
        at = try reader.readTime()
    }
}

extension ErasedMember: ByteCoded {
    func write(to writer: inout ByteWriter) { writer.writeOptional(value: hiddenSince) }
    init(from reader: inout ByteReader) throws(ByteReader.Problem) { hiddenSince = try reader.readOptionalValue() }
}

extension ReviewWait: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeRun(window)
        writer.writeRun(season)
        writer.writeOptional(progress)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        window = try reader.readString()
        season = try reader.readString()
        progress = try reader.readOptionalArray()
    }
}

extension Note {
    static func erasedMember(named placeholder: [UInt8]) -> NoteKey<ErasedMember> { NoteKey("H", placeholder) }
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
