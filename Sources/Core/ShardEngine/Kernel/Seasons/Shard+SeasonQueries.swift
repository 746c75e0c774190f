package import Leaderboards
package import ShardModel

extension Shard {
    /// The seasons of a leaderboard that had scores, and the current ones, latest first. `window` limits them to one
    /// window.
    ///
    /// Precondition: everything that `missing(for:)` returns is loaded.
    package func seasons(
        of key: LeaderboardKey, window: String?, now: Timestamp
    ) throws(Refusal) -> [SeasonDescription] {
        let now = max(now, time)
        let leaderboard = try resident(key, at: now)
        leaderboard.lastUse = now
        let windows = leaderboard.definition.windows.filter { window == nil || $0.name == window }
        if windows.isEmpty, window != nil { throw .unknownWindow }
        return windows.flatMap { window in leaderboard.seasons(of: window, now: leaderboard.time(at: now)) }
    }
}

extension Leaderboard {
    fileprivate func seasons(of window: WindowDefinition, now: Timestamp) -> [SeasonDescription] {
        let runningCount = window.snapshotsKept == nil ? nil : allTime.visibleCount
        var found = seasons.filter { $0.window == window.name }.map { slot in
            SeasonDescription(
                window: slot.window, season: slot.season,
                entryCount: slot.isClosed ? slot.entryCount : runningCount ?? slot.board?.visibleCount ?? 0,
                isClosed: slot.isClosed)
        }
        if let current = season(of: window, at: now), !found.contains(where: { $0.season.id == current.id }) {
            found.append(
                SeasonDescription(window: window.name, season: current, entryCount: runningCount ?? 0, isClosed: false))
        }
        return found.sorted { ($1.season.start, $1.season.id) < ($0.season.start, $0.season.id) }
    }

    /// The index of a selected season. Nil if the season exists in the calendar but had no scores.
    func index(of selector: BoardSelector, now: Timestamp) throws(Refusal) -> Int? {
        guard let window = selector.window else { return nil }
        if showsAllTime(window) { return try indexOfSnapshot(selector, now: now) }
        switch selector.season {
        case nil, BoardSelector.currentSeason:
            if let index = index(ofSeasonAt: now, window: window) { return index }
        case let id?:
            if let index = index(ofSeason: id, window: window) { return index }
        }
        return try season(of: selector, now: now).flatMap { index(ofSeason: $0.id, window: window) }
    }

    /// The selector for a level, which doesn't know of a season that was ended early without a run of its own.
    func naming(_ selector: BoardSelector, now: Timestamp) -> BoardSelector {
        guard let window = selector.window, !showsAllTime(window) else { return selector }
        var named = selector
        named.season = (try? season(of: selector, now: now))?.id ?? selector.season
        return named
    }

    /// The selected season of a window that was removed, for as long as its result needs it.
    func slotOutlivingWindow(_ selector: BoardSelector, now: Timestamp) -> SeasonSlot? {
        guard let window = selector.window, !kind.isLevel else { return nil }
        let slot =
            if let id = selector.season, id != BoardSelector.previousSeason {
                index(ofSeason: id, window: window).map { seasons[$0] }
            } else {
                closedCells(of: window).last.map { seasonSlots.cells[$0] }
            }
        return slot.flatMap {
            Components.needs($0, of: self, whole: self, at: form.definition.realTime(of: now)) ? $0 : nil
        }
    }

    /// The selected season, whether it had scores or not. Nil if there is none.
    func season(of selector: BoardSelector, now: Timestamp) throws(Refusal) -> Season? {
        guard let window = definition.windows.first(where: { $0.name == selector.window }) else {
            guard let slot = slotOutlivingWindow(selector, now: now) else { throw .unknownWindow }
            return slot.season
        }
        switch selector.season {
        // An event that is over shows its final ranking.
        case nil: return latestSeason(of: window, at: now)
        case BoardSelector.currentSeason: return season(of: window, at: now)
        case BoardSelector.previousSeason:
            let current = season(of: window, at: now)
            let before =
                current.map { season(of: window, at: $0.start.advanced(by: .milliseconds(-1))) }
                ?? latestSeason(of: window, at: now)
            guard let before else { throw .unknownSeason }
            return before
        case let id?:
            if let index = index(ofSeason: id, window: window.name) { return seasons[index].season }
            if let current = season(of: window, at: now), current.id == id { return current }
            // The rest of a season that was ended early.
            for slot in seasons where slot.window == window.name && id.contains(".") {
                if let rest = slot.season.end.flatMap({ season(of: window, at: $0) }), rest.id == id { return rest }
            }
            guard let season = window.season(withID: id) else { throw .unknownSeason }
            return Components.named(season, of: window, in: self)
        }
    }
}

extension Leaderboard.SeasonSlot {
    func selector(_ scope: RewardScope) -> BoardSelector {
        BoardSelector(window: window, season: season.id).selecting(scope)
    }
}
