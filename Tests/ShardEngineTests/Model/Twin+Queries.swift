import Leaderboards
import ShardModel

extension Twin {
    /// The parts of a page that are compared.
    struct Answered: Equatable {
        var entries: [Entry]
        var offset: Int
        var total: Int
        var season: String?
        var nextReset: Timestamp?
    }

    func page(
        _ key: LeaderboardKey, _ selector: BoardSelector, _ request: PageRequest, metadata: Bool, now: Timestamp
    ) throws(Refusal) -> Answered {
        var viewer: [UInt8]?
        if case .around(let user, _) = request { viewer = user }
        let (entries, season) = try view(key, selector, seenBy: viewer, metadata: metadata, now: now)
        let range: Range<Int>
        switch request {
        case .from(let offset, let limit):
            let start = min(offset, entries.count)
            range = start..<min(start + limit, entries.count)
        case .around(let user, let radius):
            guard let place = entries.firstIndex(where: { $0.user == user }) else { throw .unknownUser }
            range = max(0, place - radius)..<min(entries.count, place + radius + 1)
        }
        return Answered(
            entries: Array(entries[range]), offset: range.lowerBound, total: entries.count, season: season?.id,
            nextReset: season?.end)
    }

    /// A whole ranking.
    func view(
        _ key: LeaderboardKey, _ selector: BoardSelector, seenBy viewer: [UInt8]? = nil, metadata: Bool,
        now: Timestamp
    ) throws(Refusal) -> (entries: [Entry], season: Season?) {
        guard let leaderboard = leaderboards[key] else { throw .unknownLeaderboard }
        var board: TwinBoard? = leaderboard.allTime
        var season: Season?
        if let name = selector.window {
            guard let window = leaderboard.definition.windows.first(where: { $0.name == name }) else {
                throw .unknownWindow
            }
            season = try leaderboard.season(selector.season, of: window, now)
            board = nil
            if let season, let place = leaderboard.place(ofSeason: season.id, in: name) {
                board = leaderboard.seasons[place].board
            }
        } else if selector.season != nil {
            throw .unknownSeason
        }
        var part: TwinBoard.Part?
        if let dimension = selector.dimension {
            guard let place = leaderboard.definition.dimensions.firstIndex(of: dimension) else {
                throw .unknownDimension
            }
            part = (place, selector.value ?? "")
        }
        return (board?.entries(part, seenBy: viewer, metadata: metadata) ?? [], season)
    }

}

extension Twin.Leaderboard {
    /// The calendar's seasons, cut where they were ended early.
    func season(of window: WindowDefinition, at instant: Timestamp) -> Season? {
        guard let planned = window.season(at: instant) else { return nil }
        let cuts = (ends[window.name] ?? []).filter { planned.start < $0 && planned.contains($0) }
        let before = cuts.filter { $0 <= instant }
        if case .fixed = window.schedule, !before.isEmpty { return nil }
        return Season(
            id: before.isEmpty ? planned.id : "\(planned.id).\(before.count + 1)", start: before.last ?? planned.start,
            end: cuts.dropFirst(before.count).first ?? planned.end)
    }

    /// Without optimization, `first(where:)` would copy each season with its board.
    fileprivate func place(ofSeason id: String, in window: String) -> Int? {
        var index = 0
        while index < seasons.count {
            if seasons[index].season.id == id, seasons[index].window == window { return index }
            index += 1
        }
        return nil
    }

    fileprivate func season(
        _ name: String?, of window: WindowDefinition, _ now: Timestamp
    ) throws(Refusal) -> Season? {
        let current = season(of: window, at: now)
        var last: Season?
        if case .fixed(let from, _) = window.schedule, let only = season(of: window, at: from), only.end! <= now {
            last = only
        }
        switch name {
        case nil: return current ?? last
        case "current": return current
        case "previous":
            let before = current.flatMap { season(of: window, at: $0.start.advanced(by: .milliseconds(-1))) } ?? last
            guard let before else { throw .unknownSeason }
            return before
        case let id?:
            if let index = place(ofSeason: id, in: window.name) { return seasons[index].season }
            guard let season = current?.id == id ? current : window.season(withID: id) else {
                throw .unknownSeason
            }
            return season
        }
    }
}
