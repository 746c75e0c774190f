import Leaderboards
import ShardModel

// An undecodable note must not pass for a missing one: a reward could be claimed twice. So notes are validated where
// they enter a shard, from the log or from a checkpoint, and the record or the leaderboard is refused as damaged.
extension Note {
    /// Throws unless the value has the type that `NoteKey.swift` gives its key.
    static func validate(_ value: [UInt8], forKey key: [UInt8]) throws(ByteReader.Problem) {
        let letter = try key.withUnsafeBytes { key in
            Result { () throws(ByteReader.Problem) in try kind(of: key) }
        }.get()
        switch letter {
        case "p", "u": _ = try Seat.decode(value)
        case "0": _ = try Commitments.decode(value)
        case "1": _ = try ErasureList.Entry.decode(value)
        case "2": _ = try ErasureList.Head.decode(value)
        case "6": _ = try RankingTag.decode(value)
        case "7": _ = try AttachmentLink.decode(value)
        case "8": _ = try StagedPart.decode(value)
        case "A": _ = try [ReviewRule].decode(value)
        case "B": _ = try ScoreReview.decode(value)
        case "E": _ = try ReviewNote.Count.decode(value)
        case "P": _ = try StrikeResult.decode(value)
        case "Q": _ = try PlayerScore.decode(value)
        case "K", "N", "O": _ = try ReplayedUser.decode(value)
        case "L": _ = try Scoring.decode(value)
        case "M": _ = try ReplayRecord.decode(value)
        case "U": _ = try [Absence].decode(value)
        case "t": _ = try Promise.decode(value)
        case "h", "f": _ = try Transaction.decode(value)
        case "n", "X": _ = try Field.decode(value)
        case "W": _ = try [GroupScoring].decode(value)
        case "o", "k": _ = try Cohort.decode(value)
        case "l": _ = try Ladder.decode(value)
        case "m": _ = try LeagueMove.decode(value)
        case "F": _ = try StoredResult.decode(value)
        case "G", "S", "T": _ = try Milestone.decode(value)
        case "H": _ = try ErasedMember.decode(value)
        case "I": _ = try [ClaimUpgrade].decode(value)
        case "J": _ = try ReviewWait.decode(value)
        case "r": _ = try [Reward].decode(value)
        case "c": _ = try Claim.decode(value)
        case "\u{90}": _ = try PlayerAccount.decode(value)
        case "\u{92}": _ = try PendingTransfer.decode(value)
        // Written by a newer version, and never read by this one.
        default: break
        }
    }

    /// Precondition: the bytes were validated, or encoded by this process.
    static func value<Value: ByteCoded>(validated bytes: [UInt8]) -> Value {
        do { return try Value.decode(bytes) } catch { preconditionFailure("undecodable \(Value.self): \(error)") }
    }

    /// The letter of a key, after the prefix of a season.
    private static func kind(of key: UnsafeRawBufferPointer) throws(ByteReader.Problem) -> Unicode.Scalar {
        var reader = ByteReader(key)
        let first = Unicode.Scalar(try reader.read(UInt8.self))
        guard first == "s" else { return first }
        for _ in 0..<2 { _ = try reader.readRun() }
        return Unicode.Scalar(try reader.read(UInt8.self))
    }
}

extension ValueNote {
    fileprivate static func validate(_ value: Notes.Bytes, forKey key: Notes.Bytes) throws(ByteReader.Problem) {
        if key.starts(with: heads) || key.starts(with: hiddenHeads) {
            if ValueHead(value) == nil { throw .invalid("head of a value") }
        } else if key.elementsEqual(totals) {
            var reader = ByteReader(value)
            _ = try (reader.readCount(), reader.readVarint())
        }
    }
}

extension NotePage {
    /// Why a stored page can't be read. Nil if it can.
    static func problem(in bytes: Bytes, isOfShelf: Bool) -> ByteReader.Problem? {
        var reader = ByteReader(bytes)
        do throws(ByteReader.Problem) {
            while !reader.isAtEnd {
                let (key, value) = try (reader.readRun(), reader.readRun())
                if isOfShelf {
                    try ValueNote.validate(value, forKey: key)
                } else {
                    try Note.validate(Array(value), forKey: Array(key))
                }
            }
            return nil
        } catch {
            return error
        }
    }
}
