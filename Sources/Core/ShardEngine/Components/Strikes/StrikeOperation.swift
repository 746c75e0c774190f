import Leaderboards
import ShardModel

/// Operation 53, a score is struck or restored. The entries change by operations of their own.
struct StrikeOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .strike }

    let leaderboard: UInt32
    let result: StrikeResult

    func apply(to leaderboard: Leaderboard) {
        let (user, score, isStruck) = (result.subject.user, result.subject.score, result.subject.struckAt != nil)
        let id = Array(score.id.utf8)
        let submission =
            Note.struckSubmissions(of: user) + Note.suffix(for: score.score, at: score.deviceAt ?? score.at)
        leaderboard.changeNotes {
            $0[Note.struckScores.bytes + id] = isStruck ? result.subject.encoded : nil
            $0[Note.strikes(of: user).bytes + id] = isStruck ? result.encoded : nil
            $0[submission + id] = isStruck ? [] : nil
        }
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .value(\.result))
}

extension Note {
    fileprivate static func suffix(for score: Score, at time: Timestamp) -> [UInt8] {
        score.encoded + withUnsafeBytes(of: time.milliseconds.littleEndian) { Array($0) }
    }
    // Prefixes, which the id of a struck score follows.
    static let struckScores = NoteKey<PlayerScore>("Q")
    static func strikes(of user: [UInt8]) -> NoteKey<StrikeResult> { NoteKey("P", user) }
    /// Empty notes, with the score and its time before the id.
    static func struckSubmissions(of user: [UInt8]) -> [UInt8] { NoteKey<Never>("R", user).bytes }
    static let allStruckSubmissions = NoteKey<Never>("R").bytes
    /// When the last snapshot of a removed window was due. Nothing else tells its snapshots from ordinary seasons.
    static func lastSnapshot(of window: String) -> NoteKey<Milestone> { NoteKey("S", Array(window.utf8)) }
    static let strikeResults = Array(strikes(of: []).bytes.prefix(1))
}

// The notes that the operation writes.
extension Leaderboard {
    var hasStrikes: Bool { members.notes.contains(prefix: Note.struckScores.bytes) }

    func struckScore(_ id: String) -> PlayerScore? { members.notes.decoded(Note.struckScores.bytes + Array(id.utf8)) }

    func isStruck(_ id: String) -> Bool {
        members.notes.read(Note.struckScores.bytes + Array(id.utf8)) { _ in true } != nil
    }

    /// Whether a submission repeats a struck score.
    func isStruck(_ operation: SubmissionOperation) -> Bool {
        hasNotes && members.notes.contains(prefix: Note.allStruckSubmissions)
            && members.notes.contains(
                prefix: Note.struckSubmissions(of: Array(operation.user))
                    + Note.suffix(for: operation.score, at: operation.at))
    }

    /// The struck scores of one player or of all, in the order of their ids.
    func strikes(of user: [UInt8]?, after last: String? = nil, limit: Int = .max) -> [PlayerScore] {
        let prefix = user.map { Note.strikes(of: $0).bytes } ?? Note.struckScores.bytes
        var ids: [String] = []
        members.notes.forEach(from: prefix + (last.map { Array($0.utf8) + [0] } ?? [])) { key, _ in
            guard key.starts(with: prefix), ids.count < limit else { return false }
            ids.append(String(decoding: key.dropFirst(prefix.count), as: UTF8.self))
            return true
        }
        return ids.compactMap(struckScore)
    }

    func struckScoreKeys(of user: [UInt8]) -> [[UInt8]] {
        strikes(of: user).map { Note.struckScores.bytes + Array($0.score.id.utf8) }
    }

    /// What each of a player's strikes changed.
    func strikeResults(of user: [UInt8]) -> [StrikeResult] {
        members.notes.values(withPrefix: Note.strikes(of: user).bytes).map { Note.value(validated: $0) }
    }
}

extension Strikes {
    /// Keeps a restored score from bringing back entries that were removed while it was struck.
    func noteRemovalInStrikes(of user: UnsafeRawBufferPointer, from leaderboard: Leaderboard, includingSealed: Bool) {
        if leaderboard.isPlainSet { return }
        watches.removeAll { $0.leaderboard == leaderboard.number && $0.user.elementsEqual(user) }
        guard leaderboard.hasNotes else { return }
        for var strike in leaderboard.strikes(of: Array(user)) {
            strike.score.noteRemoval(at: includingSealed ? nil : leaderboard.time(at: shard.time))
            leaderboard.changeNotes { $0[Note.struckScores.bytes + Array(strike.score.id.utf8)] = strike.encoded }
        }
    }
}
