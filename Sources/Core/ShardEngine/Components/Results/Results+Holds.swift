import Leaderboards
package import ShardModel

// What a result waits for, and which results wait for somebody.
extension Results {
    /// Those of one project or all, including leaderboards on disk. In no order.
    package func held(project: String?) -> [HeldResults] {
        var found: [HeldResults] = []
        for key in shard.states.heldResults where project == nil || key.project == project {
            let seasons: [HeldResults.Season]? =
                switch shard.numbers[key].flatMap({ shard.leaderboards[$0] }) {
                case .resident(let leaderboard): leaderboard.heldSeasons
                case .stored(let stored): stored.hasHeldResult ? [] : nil
                case nil: nil
                }
            if let seasons {
                found.append(HeldResults(leaderboard: key, seasons: seasons))
            } else {
                shard.states.heldResults.remove(key)
            }
        }
        return found
    }

    /// Has `held` look at a leaderboard, which forgets it if nothing waits.
    func watch(_ key: LeaderboardKey) {
        // Nobody may ever ask, and deleted leaderboards would stay listed.
        if shard.states.heldResults.count > 2 * shard.leaderboards.count + 64 { _ = held(project: nil) }
        if key.kind == .clientKey { shard.states.heldResults.insert(key) }
    }

    func noteChange(ofNote key: [UInt8], of leaderboard: Leaderboard) {
        if key.last == UInt8(ascii: "F") || key.starts(with: Note.withheldResults) { watch(leaderboard.key) }
    }
}

extension Leaderboard {
    /// Nil if there are none.
    var heldSeasons: [HeldResults.Season]? {
        guard hasNotes, kind == .leaderboard else { return nil }
        let held: [HeldResults.Season] = seasons.compactMap { slot in
            guard slot.isClosed, let result = self[slot.note.result], let wait = wait(of: result, slot) else {
                return nil
            }
            let since = form.definition.realTime(of: result.closedAt)
            return HeldResults.Season(window: slot.window, id: slot.season.id, wait: wait, since: since)
        }
        return held.isEmpty ? nil : held
    }

    /// Nil if a closed season's result isn't held.
    fileprivate func wait(of result: StoredResult, _ slot: SeasonSlot) -> WinnerPage.Wait? {
        if result.settlement == nil, result.hold == .confirmation { return .confirmation }
        if hasWithheldResult(in: slot) { return .verdicts }
        return result.settlement != nil ? nil : result.hold == .reviews ? .reviews : .verdicts
    }
}

extension SelectedSeason {
    /// The state of all its rankings together. Precondition: the scope is the leaderboard's own.
    var progress: (state: WinnerPage.State, wait: WinnerPage.Wait?) {
        guard state != .open else {
            guard slot.map({ leaderboard.awaitsClosing($0, at: now) }) ?? (season?.end ?? .never <= now) else {
                return (.running, nil)
            }
            return (.ended, slot.flatMap(leaderboard.overtime) == nil ? .lateScores : .verdicts)
        }
        guard let slot, let result = leaderboard[slot.note.result] else { return (.settled, nil) }
        if let wait = leaderboard.wait(of: result, slot) { return (.held, wait) }
        return (result.levels?.stage ?? .announced == .announced ? .settled : .ended, nil)
    }
}
