import Leaderboards
import RankTrees
import ShardModel

// The steps of a `LevelFill`.
extension Reranking {
    func recounts(ofLevelsOf whole: Recount, at time: Timestamp) -> LevelRecounts {
        LevelRecounts(whole) { number in
            guard let level = shard.drafts.level(numbered: number), let draft = whole.leaderboard.draft,
                level.draft != nil
            else {
                return nil
            }
            return Recount(level, draft, legacy: nil, at: time, levelOf: whole.leaderboard)
        }
    }

    /// Lays out some levels and lists their players. After the last one, the players' turns begin.
    func layOutLevels(of whole: Leaderboard, _ fill: DraftFill, into record: inout RecordBuilder) throws(Refusal) {
        let (levels, end) = (fill.levels, record.batchEnd)
        while let number = levels.unlisted.last {
            guard record.isBefore(end), !record.isFull else { return }
            if let level = shard.drafts.level(numbered: number) {
                if levels.unvisited.contains(number) {
                    try shard.drafts.layOutDraft(ofLevel: level, like: whole, into: &record)
                }
                levels.markVisited(number)
                guard listMembers(of: level, in: whole, levels, &record) else { continue }
            }
            levels.unlisted.removeLast()
            levels.nextMember = 0
        }
        fill.waiting = 0..<UInt32(whole.members.table.slotCapacity)
        fill.setMark(whole.draft?.state.usesHistory == true ? shard.drafts.mark(whole, into: &record) : nil)
    }

    /// Returns whether all are listed.
    private func listMembers(
        of level: Leaderboard, in whole: Leaderboard, _ levels: LevelFill, _ record: inout RecordBuilder
    ) -> Bool {
        let members = level.members
        let end = min(levels.nextMember + 1024, UInt32(members.table.slotCapacity))
        let slots = min(levels.nextMember, end)..<end
        for member in slots where members.table.contains(member) && members.withdrawn[member] == nil {
            if let own = whole.members.find(members.name(of: member)) {
                levels.pending[own, default: []].append(level.number)
            } else {
                levels.strays.append((level.number, member))
            }
        }
        record.work += slots.count / 4
        levels.nextMember = end
        return end == members.table.slotCapacity
    }

    /// Gives an event of the history to the levels that it concerns.
    func tally(_ event: ReplayedEvent, inLevels recounts: LevelRecounts, _ fill: DraftFill) {
        let (whole, user) = (recounts.whole.leaderboard, event.user)
        guard whole.form.hasLevels, fill.tallies[user] != nil else { return }
        let numbers: [UInt32] =
            event.kind == .score
            ? event.levels(in: whole).compactMap { shard.drafts.number(of: $0, in: whole) }
            : fill.levels.tallies[user].map { Array($0.keys) } ?? []
        for number in numbers {
            guard let recount = recounts[number] else { continue }
            fill.levels.tallies[user, default: [:]][number, default: PlayerTally(of: user, recount)].add(event, recount)
        }
    }

    /// Returns false if the step ends first.
    func writeLevels(
        of user: [UInt8], _ recounts: LevelRecounts, _ fill: DraftFill, limit: Int, end: RecordBuilder.BatchEnd,
        into record: inout RecordBuilder
    ) throws(Refusal) -> Bool {
        let (whole, levels) = (recounts.whole.leaderboard, fill.levels)
        guard !levels.pending.isEmpty, var overall = fill.tallies[user], let member = whole.members.find(user),
            whole.members.withdrawn[member] == nil
        else { return true }
        let held = fill.heldScores(of: user)
        for score in held { overall.add(score, recounts.whole) }
        while let number = levels.pending[member]?.last {
            guard record.isBefore(end) else { return false }
            if let recount = recounts[number] {
                record.work += 4 + (recount.lookupCount + held.count) / 4
                var tally = levels.tallies[user]?[number] ?? PlayerTally(of: user, recount)
                for score in held { tally.add(score, recount) }
                tally.noteGaps(of: overall, since: recount.leaderboard.createdAt)
                guard try write(tally, of: user, recount, fill, limit: limit, into: &record) else { return false }
            }
            levels.pending[member]?.removeLast()
        }
        levels.pending[member] = nil
        return true
    }

    /// Carries over the rows of erased players. Returns false if the step ends first.
    func writeStrays(_ recounts: LevelRecounts, _ fill: DraftFill, limit: Int, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        let (levels, end) = (fill.levels, record.batchEnd)
        while record.isBefore(end) {
            record.work += 1
            guard let (number, member) = levels.strays.last else {
                guard let number = levels.unfinished.popLast() else { return true }
                levels.strays =
                    shard.drafts.level(numbered: number)?.members.withdrawn.keys.sorted().map { (number, $0) } ?? []
                continue
            }
            if let recount = recounts[number], recount.leaderboard.members.table.contains(member) {
                let user = recount.leaderboard.members.name(of: member)
                let tally = PlayerTally(of: user, recount)
                guard try write(tally, of: user, recount, fill, limit: limit, into: &record) else { return false }
            }
            levels.strays.removeLast()
        }
        return false
    }

    /// Lists the levels of the stale players in a batch.
    func listLevels(ofBatch fill: DraftFill, among levels: [Leaderboard], of whole: Leaderboard) {
        for user in fill.batch where !levels.isEmpty {
            guard let member = whole.members.find(user) else { continue }
            fill.levels.pending[member] = user.withUnsafeBytes { name in
                levels.filter { $0.findMember(name) != nil }.map(\.number)
            }
        }
    }
}
