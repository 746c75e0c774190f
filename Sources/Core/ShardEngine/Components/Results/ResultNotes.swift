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
