import Leaderboards
import ShardModel

/// Applies later erasures, bans, strikes and claims to a leaderboard from a backup.
///
/// Where one can't be repeated exactly, it errs on the safe side and says so: a player is hidden, or a season loses its
/// unclaimed rewards. Precondition: the parts and all seasons are in memory.
struct Reconciliation {
    struct Copy {
        let commitments: Commitments
        /// Its claims and strikes. Nil for a tombstone.
        var notes: Notes?
    }

    let shard: Shard
    let whole: Leaderboard
    /// The latest first.
    let copies: [Copy]
    let projectBans: [[UInt8]]
    /// The players with an atomic submission that the node entered only after the backup, but that counts here.
    var committed: Set<[UInt8]> = []
    var warnings: [String] = []

    /// The copies of this very leaderboard, as opposed to others that were created with its id.
    var ownCopies: [Copy] { copies.filter { $0.commitments.incarnation == whole.incarnation } }
    var wholeAndParts: [Leaderboard] {
        [whole] + shard.partNumbers(of: whole).map(shard.residentLeaderboard)
    }

    init(_ whole: Leaderboard, in shard: Shard, with survey: RestoreSurvey) throws(ByteReader.Problem) {
        var copies: [Copy] = []
        for commitments in survey.commitments ?? [] {
            var notes = Notes()
            for field in survey.notes[commitments.deletedAt] ?? [] {
                try Note.validate(field.value, forKey: field.name)
                notes[field.name] = field.value
            }
            copies.append(Copy(commitments: commitments, notes: commitments.bannedNames == nil ? nil : notes))
        }
        (self.shard, self.whole, self.copies, projectBans) = (shard, whole, copies, survey.projectBans)
    }

    /// Returns the warnings.
    mutating func run(erasing erased: [[UInt8]], _ record: inout RecordBuilder) -> [String] {
        followProjectBans(keeping: erased)
        followTestClock(&record)
        // Before the erasures, because an erased winner keeps their place only in a closed season.
        let paid = closePaidSeasons(&record)
        for user in erased { _ = shard.erase(user, fromWhole: whole, into: &record) }
        for copy in copies {
            let names = copy.commitments.bannedNames ?? players(among: copy.commitments.banned)
            for user in names { ban(user, &record) }
        }
        for copy in ownCopies { repeatStrikes(of: copy, &record) }
        for season in paid { carryClaims(of: season, &record) }
        return warnings
    }

    /// An erasure lifts a ban, but a banned player keeps no place in results.
    private func followProjectBans(keeping erased: [[UInt8]]) {
        let (account, bans) = (shard.usage.account(of: whole.key.project), BannedUsers())
        let inBackup = account.banned
        let kept = erased.filter { user in user.withUnsafeBytes { inBackup?.contains($0) ?? false } }
        for user in projectBans + kept { _ = user.withUnsafeBytes { bans.set(true, $0) } }
        account.banned = bans
        for leaderboard in wholeAndParts { leaderboard.followBans() }
        account.banned = inBackup
    }

    /// A test clock never goes back.
    private func followTestClock(_ record: inout RecordBuilder) {
        guard let offset = ownCopies.first?.commitments.clockOffsetMilliseconds,
            offset > whole.form.definition.clockOffsetMilliseconds
        else { return }
        for leaderboard in wholeAndParts {
            var definition = leaderboard.definition
            definition.clockOffsetMilliseconds = offset
            shard.redefine(leaderboard, definition, into: &record)
        }
    }

    private func players(among hashes: [IDHash]) -> [[UInt8]] {
        let wanted = Set(hashes)
        return wanted.isEmpty ? [] : whole.names { wanted.contains(IDHash(of: $0)) }
    }

    /// False if they were banned already.
    @discardableResult
    private func ban(_ user: [UInt8], _ record: inout RecordBuilder) -> Bool {
        let marks = whole.localMarks(of: user)
        guard marks & Commitments.banMarks == 0 else { return false }
        shard.setMarks(
            marks | HidingReason.leaderboard.rawValue, of: user, on: whole, includingParts: true, into: &record)
        return true
    }

    private mutating func repeatStrikes(of copy: Copy, _ record: inout RecordBuilder) {
        guard let notes = copy.notes else {
            let known = Set(whole.strikes(of: nil).map { IDHash(of: Array($0.score.id.utf8)) })
            let late = Set(committed.map { IDHash(of: $0) })
            let lost = copy.commitments.strikes.filter {
                ($0.receivedAt <= shard.time || late.contains($0.player)) && !known.contains($0.id)
            }
            for user in players(among: lost.map(\.player)) { hideForStrike(user, &record) }
            return
        }
        var results: [StrikeResult] = notes.values(withPrefix: Note.strikeResults).map { Note.value(validated: $0) }
        results.sort { ($0.subject.struckAt ?? .never) < ($1.subject.struckAt ?? .never) }
        for result in results where !whole.isStruck(result.subject.score.id) {
            var struck = result.subject
            let isRolledBack = struck.score.receivedAt > shard.time
            let isRepeated = isRolledBack ? !committed.contains(struck.user) : rewriteEntries(as: result, &record)
            guard isRepeated else {
                hideForStrike(struck.user, &record)
                continue
            }
            shard.carryOut(StrikeOperation(leaderboard: whole.number, result: result), into: &record)
            guard isRolledBack else { continue }
            // It can't be sent again, and undoing the strike doesn't bring it back.
            struck.score.noteRemoval(at: nil)
            let key = Note.struckScores.bytes + Array(struck.score.id.utf8)
            shard.carryOut(NoteOperation(leaderboard: whole.number, key: key, value: struck.encoded), into: &record)
        }
    }

    /// Gives the player the entries that the strike left. False if the strike doesn't say what replaces the score,
    /// because a later score or other rules had done so by then.
    private func rewriteEntries(as result: StrikeResult, _ record: inout RecordBuilder) -> Bool {
        let (user, score) = (result.subject.user, result.subject.score)
        var rewrites: [(ranking: AffectedRanking, entry: StoredEntry?)] = []
        for ranking in shard.strikes.rankings(affectedBy: score, of: whole) {
            guard let entry = ranking.leaderboard.storedEntry(of: user, in: ranking.slot?.name) else { continue }
            guard let change = result.changes.first(where: ranking.matches) else {
                if entry.score == score.score, entry.at == score.at { return false }
                continue
            }
            if let after = change.after {
                guard after.score.count == entry.score.count, [0, entry.values.count].contains(after.values.count)
                else { return false }
            }
            rewrites.append((ranking, change.after))
        }
        // Seasons first: without an all-time entry, none may stay in an open season.
        for (ranking, entry) in rewrites.reversed() {
            if ranking.slot == nil, entry == nil {
                for slot in ranking.leaderboard.seasons where !slot.isClosed {
                    shard.rewriteEntry(of: user, in: slot.name, of: ranking.leaderboard, to: nil, into: &record)
                }
            }
            shard.rewriteEntry(of: user, in: ranking.slot?.name, of: ranking.leaderboard, to: entry, into: &record)
        }
        return true
    }

    private mutating func hideForStrike(_ user: [UInt8], _ record: inout RecordBuilder) {
        guard ban(user, &record) else { return }
        let name = String(decoding: user, as: UTF8.self)
        warnings.append("\(name) is hidden, because the backup has a score of theirs that was struck later")
        // Hiding them frees their places for others.
        for slot in whole.seasons where whole.claim(of: user, in: slot) != nil {
            withdrawRewards(of: slot.name, &record)
        }
    }
}
