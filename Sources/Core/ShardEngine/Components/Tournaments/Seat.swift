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
    /// Whether `Field` has stopped counting it, because none of the player's runs was accepted.
    var isReleased = false
    /// The last one for which an attempt was used.
    var ticket: Ticket?
    /// The seat of the season before, if a run could still count in that when this one was taken.
    var earlier: [Seat] = []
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

struct Cohort: FieldCoded {
    var number: Int
    var league: String?
    var playerCount = 0

    /// Its value of the dimension.
    static func name(_ number: Int) -> [UInt8] { Array(String(number).utf8) }

    static let layout = Layout(Self.init, .count(\.number), .optionalText(\.league), .count(\.playerCount))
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
        // The rest needs log revision 4.
        guard isReleased || ticket != nil || !earlier.isEmpty else { return }
        writer.write(flag: isReleased)
        writer.writeRun(ticket?.encoded ?? [])
        earlier.first?.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        season = try reader.readString()
        seasonStart = try reader.readTime()
        joinedAt = try reader.readTime()
        league = try reader.readCount()
        cohort = try reader.readOptionalCount()
        usedAttempts = try reader.readCount()
        extraAttempts = try reader.readCount()
        if reader.isAtEnd { return }
        isReleased = try reader.readFlag()
        if case let bytes = try reader.readArray(), !bytes.isEmpty { ticket = try Ticket.decode(bytes) }
        if !reader.isAtEnd { earlier = [try Seat(from: &reader)] }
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

extension Note {
    /// The id, as text, under which players joined an event before its start was moved.
    static func seasonID(ofEvent window: String) -> [UInt8] { NoteKey<Never>("e", Array(window.utf8)).bytes }
    /// The last season that a user has joined.
    static func seat(of user: [UInt8]) -> NoteKey<Seat> { NoteKey("p", user) }
    /// A copy of the last seat that a user took while banned, which `Field` doesn't count.
    static func uncountedSeat(of user: [UInt8]) -> NoteKey<Seat> { NoteKey("u", user) }
    /// The leagues before their last change.
    static let ladder = NoteKey<Ladder>("l")
}

extension SeasonNote {
    var field: NoteKey<Field> { NoteKey(in: prefix, "n") }
    /// The cohort that is being filled.
    func openCohort(league: Int, match: [UInt8]) -> NoteKey<Cohort> { NoteKey(in: prefix, "o", [UInt8(league)], match) }
    /// Any cohort. Before log revision 1, its count of players stayed at 1.
    func cohort(named name: [UInt8]) -> NoteKey<Cohort> { NoteKey(in: prefix, "k", name) }
    var openCohorts: [UInt8] { NoteKey<Cohort>(in: prefix, "o").bytes }
    /// The field before the first player joined under log revision 1 or later.
    var uncountedField: NoteKey<Field> { NoteKey(in: prefix, "X") }
    /// Written when a user joins a later season, if this one has promoted or demoted them.
    func move(of user: [UInt8]) -> NoteKey<LeagueMove> { NoteKey(in: prefix, "m", user) }
    /// The leagues that applied to this season, and to earlier ones without such a note.
    var ladder: NoteKey<Ladder> { NoteKey(in: prefix, "l") }
}
