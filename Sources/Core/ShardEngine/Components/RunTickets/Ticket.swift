import Cryptography
import Leaderboards
import ShardModel

/// Proves when a run began. Its times are those of the leaderboard's clock.
///
/// Its text is the Base64 of its layout and a signature. The signature also covers the leaderboard, the player, the level
/// and the seed, which the shard derives again from the score.
struct Ticket: Equatable {
    let id: UInt64
    let startedAt: Timestamp
    let expiresAt: Timestamp
    /// Whether the signature covers a build. These two need log revision 4.
    var hasBuild = false
    var hasUsedAttempt = false
    /// 32 hex digits.
    var seed = ""
    /// Of the season that the run belongs to, wherever it ends.
    var lastInstant = Timestamp.never

    /// Leaves no spare bits in the text.
    static let signatureByteCount = 18

    /// Derives the seed, and returns the text. Nil if the leaderboard has no secrets.
    ///
    /// - Parameter season: nil for a fresh seed
    mutating func sign(
        for user: UnsafeRawBufferPointer, on levels: [LevelKey], build: String?, season: SeasonName?,
        in whole: Leaderboard
    ) -> String? {
        let notes = whole.members.notes
        guard let seedKey = notes[TicketNote.seedKey], let signingKey = notes[TicketNote.signingKey] else { return nil }
        var source = ByteWriter()
        source.writeRuns(season.map { [$0.window, $0.id] } ?? [String(id)])
        seed = Array(HMAC.code(of: source.bytes, key: seedKey).bytes.prefix(16)).hexadecimal

        var signed = ByteWriter()
        write(to: &signed)
        signed.writeRuns([whole.key.project, whole.key.id, seed])
        signed.writeRun(user)
        for dimension in whole.form.definition.dimensions {
            signed.writeRuns(levels.filter { $0.dimension == dimension }.map(\.value))
        }
        if hasBuild { signed.writeRun(build ?? "") }
        return base64URL(encoded + HMAC.code(of: signed.bytes, key: signingKey).bytes.prefix(Self.signatureByteCount))
    }
}

/// Its id and times. Three bytes follow if it has a build (1) or has used an attempt (2): the sum of these, and zeros.
extension Ticket: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(id)
        writer.write(startedAt.milliseconds)
        writer.write(expiresAt.milliseconds)
        guard hasBuild || hasUsedAttempt else { return }
        writer.write(UInt8((hasBuild ? 1 : 0) | (hasUsedAttempt ? 2 : 0)))
        writer.write(UInt16(0))
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(id: try reader.read(), startedAt: try reader.readTime(), expiresAt: try reader.readTime())
        if reader.isAtEnd { return }
        let flags: UInt8 = try reader.read()
        _ = try reader.read(UInt16.self)
        (hasBuild, hasUsedAttempt) = (flags & 1 != 0, flags & 2 != 0)
    }
}

enum TicketNote {
    /// Apart from the signing key, so that a season keeps its seed when tickets are revoked.
    static let seedKey: [UInt8] = [0xD8]
    static let signingKey: [UInt8] = [0xD9]
    static let allUsed: [UInt8] = [0xDA]

    /// An empty note: the minute by which the ticket expires, in four big-endian bytes, and its id.
    static func used(_ ticket: Ticket) -> [UInt8] {
        used(expiringBy: ticket.expiresAt) + withUnsafeBytes(of: ticket.id.littleEndian) { Array($0) }
    }

    /// The prefix of one minute's notes. As a note of its own, it says that a season's tickets expire by then.
    static func used(expiringBy time: Timestamp) -> [UInt8] {
        let minute = UInt32(clamping: (time.milliseconds + 59_999) / 60_000)
        return allUsed + withUnsafeBytes(of: minute.bigEndian) { Array($0) }
    }

    /// The key and two lengths.
    static let usedByteCount = 15
}

extension Leaderboard {
    /// When the next used tickets can be forgotten, by its own clock.
    var nextTicketSweep: Timestamp? { ticketExpiry(from: TicketNote.allUsed) }

    /// The window to whose seasons tickets belong.
    func ticketWindow(hasUsedAttempt: Bool) -> String? {
        let contest = form.definition.contest
        return contest.runs?.window ?? (hasUsedAttempt ? contest.tournament?.window : nil)
    }

    /// A closing that a studio brings forward, but not past the tickets that were issued under the former one.
    func closing(_ wanted: Timestamp, honouringTicketsUntil former: Timestamp) -> Timestamp {
        var closing = wanted
        while closing < former,
            let later = ticketExpiry(from: TicketNote.used(expiringBy: closing.advanced(by: .milliseconds(1))))
        {
            closing = min(later, former)
        }
        return closing
    }

    private func ticketExpiry(from first: [UInt8]) -> Timestamp? {
        guard form.hasRunRule, hasNotes, let key = members.notes.firstKey(from: first),
            key.starts(with: TicketNote.allUsed)
        else { return nil }
        let minute: Int64 = key.dropFirst().prefix(4).reduce(0) { $0 << 8 | Int64($1) }
        return Timestamp(milliseconds: minute * 60_000)
    }
}
