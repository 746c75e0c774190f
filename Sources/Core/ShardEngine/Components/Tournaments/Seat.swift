import Leaderboards
import ShardModel

// The notes of a tournament. Stored as their properties in order, as `ByteWriter+Values.swift` writes them.

/// A player in one season.
struct Seat {
    var season: String
    var seasonStart: Timestamp
    var joinedAt: Timestamp
    /// Its number in the `Ladder`.
    var league = 0
    /// From 1 on.
    var cohort: Int?
    var usedAttempts = 0
    var extraAttempts = 0
}

/// The league to which a season has moved a player.
struct LeagueMove {
    /// Its number in the `Ladder`.
    let league: Int
}

/// Everybody in one season.
struct Field {
    var playerCount = 0
    var cohortCount = 0
}

struct Cohort {
    var number: Int
    var league: String?
    var playerCount = 0

    /// Its value of the dimension.
    static func name(_ number: Int) -> [UInt8] { Array(String(number).utf8) }
}

extension Seat: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeRun(season)
        writer.write(seasonStart.milliseconds)
        writer.write(joinedAt.milliseconds)
        writer.writeCount(league)
        writer.writeOptional(count: cohort)
        writer.writeCount(usedAttempts)
        writer.writeCount(extraAttempts)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        season = try reader.readString()
        seasonStart = try reader.readTime()
        joinedAt = try reader.readTime()
        league = try reader.readCount()
        cohort = try reader.readOptionalCount()
        usedAttempts = try reader.readCount()
        extraAttempts = try reader.readCount()
    }
}

extension LeagueMove: ByteCoded {
    func write(to writer: inout ByteWriter) { writer.writeCount(league) }
    init(from reader: inout ByteReader) throws(ByteReader.Problem) { league = try reader.readCount() }
}

extension Field: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeCount(playerCount)
        writer.writeCount(cohortCount)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        playerCount = try reader.readCount()
        cohortCount = try reader.readCount()
    }
}

extension Cohort: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeCount(number)
        writer.writeOptional(league)
        writer.writeCount(playerCount)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        number = try reader.readCount()
        league = try reader.readOptionalString()
        playerCount = try reader.readCount()
    }
}
