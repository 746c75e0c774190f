import Leaderboards
import ShardModel

extension Leaderboard {
    /// Swaps the draft's boards with the real ones. Members, notes and the dates of seasons stay as they are.
    func exchange(with draft: Draft, _ definition: LeaderboardDefinition, _ replays: ReplayRecord, at time: Timestamp) {
        exchangeAttachments(of: exchangedSlots)
        let (former, drafted) = (scoring, draft.scoring)
        var scorings = seasons.map { self[$0.note.scoring] ?? ($0.isDraft ? drafted : former) }
        let (rows, playerCount) = (countedRows, allTime.count)
        let indices = Dictionary(zip(seasons.map(\.name), seasons.indices)) { $1 }
        var rebuilt: [Int] = []
        for (index, slot) in seasons.enumerated() {
            guard let name = slot.ranking else {
                swapAllTime(at: index)
                scorings[index] = former
                continue
            }
            if draft.rebuiltWindows.contains(name.window) {
                rebuilt.append(index)
            } else if slot.isDraft, let real = indices[name] {
                let original = seasonSlots[real]
                seasonSlots[real].takeEntries(of: slot)
                seasonSlots[index].takeEntries(of: original)
                scorings.swapAt(real, index)
            }
        }
        moveToOtherSide(rebuilt)
        members.seasonCounts = seasons.counts
        members.size.entries += countedRows - rows
        members.size.storedBytes += (countedRows - rows) * rules.entryBytes
        if !rebuilt.isEmpty || seasons.contains(where: \.isDraft) {
            let exchange = Milestone(reviewCount: reviewCount, at: self.time(at: time))
            changeNotes { $0[Note.lastExchange.bytes] = exchange.encoded }
        }
        store(replays)
        redefine(definition, at: time)
        // Only players who return can expire earlier than expected.
        if allTime.count > playerCount { restartExpiryScan(at: time) }
        if reviewSummary != nil { indexRules() }
        let new = scoring
        for (slot, own) in zip(seasons, scorings) {
            // `new` is `drafted` with its exclusion ended at the adoption.
            let isUsual = slot.isDraft ? own == former : own == new || own == drafted
            changeNotes { $0[slot.note.scoring.bytes] = isUsual ? nil : own.encoded }
        }
    }

    private func swapAllTime(at index: Int) {
        guard let board = seasonSlots[index].board else { return }
        (allTime.isDraft, board.isDraft) = (true, false)
        seasonSlots[index].board = allTime
        awake = (members, board)
        members.firstDepartureDay = 0
        keptPages = KeptPages()
    }

    /// Renames slots together with their notes.
    private func moveToOtherSide(_ indices: [Int]) {
        var moved: [(key: [UInt8], value: [UInt8])] = []
        for index in indices {
            let old = seasonSlots[index]
            var new = SeasonSlot(
                window: old.window.otherSide, season: old.season, closesAt: old.closesAt, isClosed: old.isClosed)
            new.takeEntries(of: old)
            seasonSlots[index] = new
            let (prefix, newPrefix) = (old.note.prefix, new.note.prefix)
            members.notes.forEachNote(withPrefix: prefix) { key, value in
                moved.append((newPrefix + key.dropFirst(prefix.count), Array(value)))
            }
            changeNotes { $0.removeAll(withPrefix: prefix) }
        }
        members.seasonIndex = nil
        changeNotes { for note in moved { $0[note.key] = note.value } }
    }
}

extension Leaderboard.SeasonSlot {
    fileprivate mutating func takeEntries(of other: Self) {
        (board, entryCount, content) = (other.board, other.entryCount, other.content)
        // A checkpoint in progress has the former entries under this name.
        (chunks, stored, isRewritten) = (other.chunks, other.stored, true)
        board?.isDraft = isDraft
        board?.end(season, closesAt: closesAt)
    }
}
