import Leaderboards
import ShardModel

extension Reconciliation {
    convenience init(_ whole: Leaderboard, in shard: Shard, with survey: RestoreSurvey) throws(ByteReader.Problem) {
        var copies: [Copy] = []
        for commitments in survey.commitments ?? [] {
            var notes = Notes()
            for field in survey.notes[commitments.deletedAt] ?? [] {
                try Note.validate(field.value, forKey: field.name)
                notes[field.name] = field.value
            }
            copies.append(Copy(commitments: commitments, notes: commitments.bannedNames == nil ? nil : notes))
        }
        self.init(whole, in: shard, copies: copies, projectBans: survey.projectBans)
    }

    /// Returns the warnings.
    func run(repeating erasures: [ErasureList.Erasure], _ record: inout RecordBuilder) -> [String] {
        erased = erasures.map(\.user)
        var pending = erasures.sorted { $0.at < $1.at }[...]
        let banned = copies.map { Set($0.commitments.banned) }
        let traces = Set(banned.joined()).union(projectBans.map { IDHash(of: $0) })
        beforeClosing = { [unowned self] open, paid, record in
            let count = self.count(of: pending, beforeClosing: open, as: paid)
            repeatErasures(pending.prefix(count), banTraces: traces, &record)
            pending.removeFirst(count)
        }
        followTestClock(&record)
        shard.broadcast(.partialRestore(self), into: &record)
        for paid in ownCopies.first?.commitments.seasons ?? [] {
            removeStruckEntry(among: pending, from: paid, &record)
        }
        repeatErasures(pending, banTraces: traces, &record)
        // These aren't members, but bans still apply to them.
        let absent = erasures.filter { $0.kind != .complete }.map(\.user) + whole.members.pseudonyms
        for (copy, hashes) in zip(copies, banned) {
            let names =
                copy.commitments.bannedNames
                ?? players(among: copy.commitments.banned) + absent.filter { hashes.contains(IDHash(of: $0)) }
            for user in names { ban(user, &record) }
        }
        // Before the results are checked, which a strike can change.
        for copy in ownCopies { repeatStrikes(of: copy, &record) }
        for change in exchange(&afterErasures, with: []) { change(&record) }
        return warnings
    }

    /// How many of the first erasures came before a season's closing, and so left no place in it.
    ///
    /// The season's content tells which those are, unless it has changed in other ways too. Only then do the times decide,
    /// since the clocks of two nodes differ, and a test clock may have moved.
    private func count(
        of erasures: ArraySlice<ErasureList.Erasure>, beforeClosing open: Leaderboard.SeasonSlot,
        as paid: Commitments.PaidSeason
    ) -> Int {
        guard let board = open.board else { return 0 }
        var (content, count) = (board.content, 0)
        for erasure in erasures where content != paid.content {
            if let slot = whole.members.find(erasure.user).flatMap(board.slot) { content -= board.hash(of: slot) }
            count += 1
        }
        if content != paid.content {
            let closing = whole.form.definition.realTime(of: paid.closedAt)
            count = erasures.count { $0.at < closing }
        }
        return count
    }

    /// An erasure deletes a player's strikes. Only the content of a paid season still shows that one took their entry out.
    private func removeStruckEntry(
        among erasures: ArraySlice<ErasureList.Erasure>, from paid: Commitments.PaidSeason,
        _ record: inout RecordBuilder
    ) {
        guard let board = whole.board(named: paid.name), board.content != paid.content else { return }
        for user in erasures.map(\.user) {
            guard let slot = whole.members.find(user).flatMap(board.slot) else { continue }
            var rest = board.content
            rest -= board.hash(of: slot)
            guard rest == paid.content else { continue }
            for owner in wholeAndLevels where owner.storedEntry(of: user, in: paid.name) != nil {
                shard.rewriteEntry(of: user, in: paid.name, of: owner, to: nil, into: &record)
            }
            return
        }
    }

    private func repeatErasures(
        _ due: ArraySlice<ErasureList.Erasure>, banTraces: Set<IDHash>, _ record: inout RecordBuilder
    ) {
        for erasure in due where !whole.members.isPseudonym(erasure.user) {
            // A banned player keeps no place, and the erasure ends the ban.
            if erasure.wasBanned || whole.members.hasForfeited(erasure.user, accordingTo: banTraces) {
                ban(erasure.user, &record)
            }
            PlayerErasure(of: erasure.user, from: whole, erasure.kind, in: shard, &record).run(&record)
        }
    }

    /// A test clock never goes back.
    private func followTestClock(_ record: inout RecordBuilder) {
        guard let offset = ownCopies.first?.commitments.clockOffsetMilliseconds,
            offset > whole.form.definition.clockOffsetMilliseconds
        else { return }
        for leaderboard in wholeAndLevels {
            var definition = leaderboard.definition
            definition.clockOffsetMilliseconds = offset
            shard.redefine(leaderboard, definition, into: &record)
        }
    }
}
