import Leaderboards
import ShardModel

/// What a clear or an undo carries from the served copy of a leaderboard to the next: moderation, and what keeps a
/// season from being paid twice. All other state stays with its scores.
struct CarriedState {
    private var rules: [ReviewRule]?
    /// The players whose ban differs in the next copy.
    private var bans: [(user: [UInt8], isBanned: Bool)] = []
    private var liftedReviews: [ScoreReview] = []
    private var notes: [(key: [UInt8], value: [UInt8])] = []

    /// - Parameter next: nil for a new copy
    init(from whole: Leaderboard, to next: Leaderboard?, at now: Timestamp) {
        let (wanted, present) = (whole.bannedPlayers, next?.bannedPlayers ?? [])
        for user in wanted.symmetricDifference(present).sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            setBan(wanted.contains(user), of: user, in: next)
        }
        whole.members.notes.forEachNote(withPrefix: Note.allStruckSubmissions) { key, _ in
            if next?.members.notes[Array(key)] == nil { notes.append((Array(key), [])) }
        }
        // A copy in the trash has rules of its own, and the trash marks its paid seasons.
        guard next == nil else { return }
        rules = whole.members.notes.reviewRules
        notes += whole.carriedLevels
        addClosedSeasons(of: whole, at: whole.time(at: now))
    }

    /// Only one player's ban.
    init(of user: [UInt8], from whole: Leaderboard, to next: Leaderboard) {
        if whole.hasBan(on: user) != next.hasBan(on: user) { setBan(whole.hasBan(on: user), of: user, in: next) }
    }

    private mutating func setBan(_ isBanned: Bool, of user: [UInt8], in next: Leaderboard?) {
        bans.append((user, isBanned))
        for var review in next?.members.notes.reviews(of: user) ?? [] where review.hides && review.state != .open {
            review.isLifted = true
            liftedReviews.append(review)
        }
    }

    func byteCount(in record: inout RecordBuilder) -> Int {
        var count = record.measure(ReviewRulesOperation(leaderboard: 0, rules: rules ?? []))
        for ban in bans { count += record.measure(hiding(ban.user, marks: 0, in: 0)) }
        for review in liftedReviews {
            count += record.measure(ReviewOperation(leaderboard: 0, change: .store, review: review))
        }
        for note in notes { count += record.measure(NoteOperation(leaderboard: 0, key: note.key, value: note.value)) }
        return count
    }

    func apply(to next: Leaderboard, in shard: Shard, _ record: inout RecordBuilder) {
        if let rules { shard.carryOut(ReviewRulesOperation(leaderboard: next.number, rules: rules), into: &record) }
        for review in liftedReviews { shard.reviews.log(.store, review, in: next, &record) }
        for (user, isBanned) in bans {
            let operation = hiding(user, marks: next.marks(of: user, isBanned: isBanned), in: next.number)
            shard.apply(shard.log(operation, into: &record))
        }
        for note in notes { shard.setNote(note.key, note.value, in: next, &record) }
    }

    /// The ban had its event when the moderator made it.
    private func hiding(_ user: [UInt8], marks: UInt8, in number: UInt32) -> HidingOperation {
        HidingOperation(leaderboard: number, user: user, marks: marks, includesLevels: true, isAnnounced: false)
    }

    /// Past seasons count as dropped, so they get no second result. One that can still run is marked as closed elsewhere.
    private mutating func addClosedSeasons(of whole: Leaderboard, at now: Timestamp) {
        var marks = whole.inheritedSeasonMarks
        for slot in whole.playedSeasons {
            marks.append((slot.name, slot.note.identity, Array(whole.identity(of: slot).utf8)))
            if whole[slot.note.rewards] != nil { marks.append((slot.name, slot.note.paidElsewhere, [])) }
        }
        let byWindow = Dictionary(grouping: marks) { $0.season.window }
        for name in Set(whole.form.windowNames).union(byWindow.keys).sorted() {
            var (own, end) = (byWindow[name] ?? [], whole[Note.lastDropped(of: name)]?.at)
            if !own.isEmpty, let running = whole.recurringSeason(of: name, at: now) {
                end = max(end ?? running.start, running.start)
                own.removeAll { !$0.season.id.hasPrefix(running.id) }
            }
            notes += own.suffix(Self.markCountMax).map { ($0.key, $0.value) }
            guard let end else { continue }
            notes.append((Note.lastDropped(of: name).bytes, Milestone(reviewCount: 0, at: end).encoded))
        }
    }

    /// For one window. A season has up to two.
    private static let markCountMax = 512
}

extension Leaderboard {
    fileprivate typealias SeasonMark = (season: SeasonName, key: [UInt8], value: [UInt8])

    /// By a moderator or a verdict. A pseudonym means nothing to another copy.
    fileprivate var bannedPlayers: Set<[UInt8]> {
        let slots = members.marks.filter { $0.value & Commitments.banMarks != 0 }.keys
        return Set(slots.map { members.name(of: $0) }).subtracting(members.pseudonyms)
    }

    fileprivate func hasBan(on user: [UInt8]) -> Bool {
        (members.find(user).flatMap { members.marks[$0] } ?? 0) & Commitments.banMarks != 0
    }

    /// Nil for an event, whose dates can change, and for a window that was removed.
    fileprivate func recurringSeason(of name: String, at now: Timestamp) -> Season? {
        guard let window = definition.windows.first(where: { $0.name == name }) else { return nil }
        if case .fixed = window.schedule { return nil }
        return window.season(at: now)
    }

    /// The notes about seasons that other copies have closed.
    fileprivate var inheritedSeasonMarks: [SeasonMark] {
        var marks: [SeasonMark] = []
        var from = Note.seasons
        while let key = members.notes.firstKey(from: from), key.starts(with: Note.seasons) {
            let name = key.dropFirst().withUnsafeBytes { bytes -> SeasonName? in
                var reader = ByteReader(bytes)
                return try? SeasonName(window: reader.readString(), id: reader.readString())
            }
            guard let name else { break }
            let note = SeasonNote(window: name.window, season: name.id)
            for key in [note.identity, note.paidElsewhere] {
                if let value = members.notes[key] { marks.append((name, key, value)) }
            }
            from = note.prefix + [0xFF]
        }
        return marks
    }
}
