package import EventHistories
package import Events
internal import Leaderboards
internal import ShardModel

extension SQLHistory: EventHistory {
    package func events(_ query: EventQuery) async throws(FeedError) -> EventPage {
        try await read(for: query.project, isUrgent: query.excludesScores) { (connection) throws(SQLError) in
            var query = query
            // New events would come before a place from another history whose clock was ahead.
            if query.after.turn >= self.clock.turn, query.after.turn > (try connection.lastTurn()) {
                query.after = .start
            }
            let page = try connection.storedEvents(query)
            let duplicates = Set(try connection.duplicates(in: page, of: query.project).map(\.place))
            if duplicates.isEmpty { return page }
            let kept = zip(page.events, page.places).filter { !duplicates.contains($1) }
            return EventPage(events: kept.map(\.0), places: kept.map(\.1), end: page.end, hasMore: page.hasMore)
        }
    }

    package func latest(
        of project: String, user: String?, limit: Int
    ) async throws(FeedError) -> [EventDocument] {
        try await read(for: project) { (connection) throws(SQLError) in
            var events: [EventDocument] = []
            for volume in try connection.volumes(from: .start).reversed() where events.count < limit {
                let rows = try connection.run(
                    EventStatements.latest(volume, ofMember: user != nil),
                    [.text(project)] + (user.map { [.text($0)] } ?? []) + [.count(limit - events.count)])
                var found = try rows.events()
                if let user, let scores = try connection.scores(of: project, in: volume) {
                    found += try scores.events(ScoreRange(of: [user]), backwards: true, limit: limit - events.count)
                }
                events += found.sorted { $0.place > $1.place }.prefix(limit - events.count).map(\.event)
            }
            return events
        }
    }

    package func gaps() async throws(FeedError) -> [ShardGap] {
        try await read { (connection) throws(SQLError) in try connection.gaps() }
    }
}

extension SQLConnection {
    /// A page that may have duplicates.
    func storedEvents(_ query: EventQuery) throws(SQLError) -> EventPage {
        let start = try self.start(of: query)
        var page = EventPage(end: start, hasMore: false)
        for volume in try volumes(from: start) {
            let wanted = query.limit - page.events.count
            let scores = try scores(of: query.project, in: volume)
            let (found, cut) = try search(query, behind: page.end, in: volume, scores, limit: wanted + 1)
            page.events += found.prefix(wanted).map(\.event)
            page.places += found.prefix(wanted).map(\.place)
            if found.count > wanted {
                if wanted > 0 { page.end = found[wanted - 1].place }
                page.hasMore = true
                return page
            }
            // Everything up to here has been seen, whether it matched or not.
            if let cut {
                (page.end, page.hasMore) = (cut, true)
                return page
            }
            let last = EventStatements.last(volume, ofMember: query.user != nil)
            page.end = try place(last, query.range(page.end)) ?? page.end
            if let scores { page.end = try scores.last(of: query.user, after: page.end) }
        }
        return page
    }

    /// Where the search begins: behind the caller's place, and not before the hour of `since`.
    func start(of query: EventQuery) throws(SQLError) -> EventPlace {
        guard let since = query.since else { return query.after }
        // Taken later than it happened, so the hour in which it happened is early enough.
        let statement = "SELECT first_turn FROM history_hours WHERE hour <= $1 ORDER BY hour DESC LIMIT 1"
        guard let turn = try integer(statement, .integer(since.hour)) else { return query.after }
        return max(query.after, EventPlace(turn: turn - 1, number: .max))
    }

    /// The volumes that have events behind a place, in order.
    func volumes(from place: EventPlace, through turn: Int64 = .max) throws(SQLError) -> [Int64] {
        let volumes: [(number: Int64, firstTurn: Int64)] = try run(
            "SELECT number, first_turn FROM history_volumes ORDER BY number"
        ).decode { row throws(SQLError) in (try row.integer(), try row.integer()) }
        let first = volumes.lastIndex { $0.firstTurn <= place.turn } ?? 0
        return volumes.dropFirst(first).filter { $0.firstTurn <= turn }.map(\.number)
    }

    /// The next events of a volume, and the place at which a search that finds little ends for now.
    private func search(
        _ query: EventQuery, behind place: EventPlace, in volume: Int64, _ scores: ProjectScores?, limit: Int
    ) throws(SQLError) -> (found: [PlacedEvent], cut: EventPlace?) {
        guard let scores, !query.excludesScores else {
            return try searchRows(query, behind: place, through: .end, in: volume, limit: limit)
        }
        // A player's scores may each be in another block. Without a filter, every block adds to the page.
        var budget = query.isSelective ? EventStatements.scanMax * (query.user == nil ? 1 : 10) : .max
        var start = place
        if let since = query.since { start = max(place, try scores.place(before: since)) }
        let range = ScoreRange(of: query.user.map { [$0] }, after: start)
        let packed = try scores.search(range, limit: limit, budget: &budget, where: query.matches)
        let end = packed.found.count == limit ? packed.found[limit - 1].place : packed.cut ?? .end
        let rows = try searchRows(query, behind: place, through: end, in: volume, limit: limit)
        let cut = rows.cut ?? packed.cut
        return ((rows.found + packed.found).filter { $0.place <= cut ?? .end }.sorted { $0.place < $1.place }, cut)
    }

    /// The same for rows. A cut is before `end`.
    private func searchRows(
        _ query: EventQuery, behind place: EventPlace, through end: EventPlace, in volume: Int64, limit: Int
    ) throws(SQLError) -> (found: [(place: EventPlace, event: EventDocument)], cut: EventPlace?) {
        var (found, start) = ([(place: EventPlace, event: EventDocument)](), place)
        // Finding the end of a stretch takes a walk through it, and most pages are full after a short one.
        var (length, left) = (2 * limit, EventStatements.scanMax)
        while true {
            let stretch = query.range(start) + [.count(min(length, left) - 1)]
            let next = query.isSelective ? try self.place(EventStatements.cut(volume, query), stretch) : nil
            let cut = next.flatMap { $0 < end ? $0 : nil }
            found += try run(EventStatements.page(volume, query), query.values(start, cut ?? end, limit - found.count))
                .events()
            guard let cut, found.count < limit, length < left else { return (found, cut) }
            (start, length, left) = (cut, 4 * length, left - length)
        }
    }

    /// The place in the first row of a result, if there is one.
    func place(_ statement: String, _ values: [SQLValue]) throws(SQLError) -> EventPlace? {
        var row = try run(statement, values).first
        return try row?.place()
    }
}

extension EventDocument {
    /// - Parameter row: has the columns of `EventStatements.event`
    init(_ row: SQLRow) throws(SQLError) {
        var row = row
        let id = try row.text()
        guard let type = EventType(rawValue: Character(try row.text())) else { throw .newerHistory }
        self.init(
            id: id, type: type, at: Timestamp(milliseconds: try row.integer()), leaderboard: try row.text(),
            user: try row.optionalText(), details: try row.text())
        extractMark()
    }
}

extension [SQLRow] {
    func events() throws(SQLError) -> [PlacedEvent] {
        try decode { row throws(SQLError) in (try row.place(), try EventDocument(row)) }
    }
}

extension SQLRow {
    mutating func place() throws(SQLError) -> EventPlace {
        EventPlace(turn: try integer(), number: try integer())
    }
}

extension EventQuery {
    /// Whether it may have to look at many events to find one.
    fileprivate var isSelective: Bool { !types.isEmpty || leaderboard != nil || since != nil }

    fileprivate func matches(_ score: PackedScore) -> Bool {
        guard types.isEmpty || types.contains(score.id.type) else { return false }
        if let leaderboard, !leaderboard.isEmpty, !score.isOn(leaderboard) { return false }
        return score.at >= since ?? score.at
    }

    /// The parameters that all statements begin with.
    fileprivate func range(_ place: EventPlace) -> [SQLValue] {
        [.text(project)] + (user.map { [.text($0)] } ?? []) + [.integer(place.turn), .integer(place.number)]
    }

    /// The parameters of `EventStatements.page`.
    fileprivate func values(_ place: EventPlace, _ end: EventPlace, _ limit: Int) -> [SQLValue] {
        var letters = (types.isEmpty ? EventType.listedByDefault : Array(types)).map { String($0.rawValue) }
        while letters.count < EventType.allCases.count { letters.append(letters[0]) }
        return range(place) + [.integer(end.turn), .integer(end.number)] + letters.sorted().map(SQLValue.text)
            + [.text(leaderboard ?? ""), .integer(since?.milliseconds ?? .min), .count(limit)]
    }
}

/// Parameters begin with the project, the member if there is one, and the place behind which the search begins.
enum EventStatements {
    /// How many events are looked at for one page, so that a rare one can't hold a connection for long.
    static let scanMax = 50_000

    /// The columns of an event.
    static let event = "id, type, at, leaderboard, member, details"

    /// The latest first: of a member or, without scores, of all. Further parameter: limit.
    static func latest(_ volume: Int64, ofMember isOfMember: Bool) -> String {
        let wanted = isOfMember ? "member = $2" : HistorySchema.isNews
        return "SELECT turn, number, \(event) FROM history_events_\(volume) WHERE project = $1 AND \(wanted)"
            + " ORDER BY turn DESC, number DESC LIMIT $\(isOfMember ? 3 : 2)"
    }

    private static func range(_ volume: Int64, _ isOfMember: Bool) -> String {
        let place = isOfMember ? "member = $2 AND (turn, number) > ($3, $4)" : "(turn, number) > ($2, $3)"
        return "FROM history_events_\(volume) WHERE project = $1 AND \(place)"
    }

    /// Skips scores that are rows by an index, if the query wants none.
    private static func searched(_ volume: Int64, _ query: EventQuery) -> String {
        let rows = range(volume, query.user != nil)
        return query.user == nil && query.excludesScores ? "\(rows) AND \(HistorySchema.isNews)" : rows
    }

    /// Further parameters: the last place, a letter for each type, the leaderboard or an empty text, the earliest time,
    /// limit.
    static func page(_ volume: Int64, _ query: EventQuery) -> String {
        let end = query.user != nil ? 5 : 4
        let first = end + 2
        let last = first + EventType.allCases.count
        let letters = (first..<last).map { "$\($0)" }.joined(separator: ", ")
        return "SELECT turn, number, \(event) \(searched(volume, query))"
            + " AND (turn, number) <= ($\(end), $\(end + 1)) AND type IN (\(letters))"
            + " AND leaderboard = CASE $\(last) WHEN '' THEN leaderboard ELSE $\(last) END"
            + " AND at >= $\(last + 1) ORDER BY turn, number LIMIT $\(last + 2)"
    }

    /// The last event of a search that was cut. Further parameter: how many are in front of it.
    static func cut(_ volume: Int64, _ query: EventQuery) -> String {
        "SELECT turn, number \(searched(volume, query)) ORDER BY turn, number LIMIT 1"
            + " OFFSET $\(query.user != nil ? 5 : 4)"
    }

    static func last(_ volume: Int64, ofMember isOfMember: Bool) -> String {
        "SELECT turn, number \(range(volume, isOfMember)) ORDER BY turn DESC, number DESC LIMIT 1"
    }
}
