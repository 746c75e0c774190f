import EventHistories
import Events
import Leaderboards
import NodeCalls
import ShardModel

extension ReplayDriver {
    /// How many events a shard takes in one step.
    private static let stepEventCountMax = 500
    /// A mark that hasn't reached the history by then is presumed lost.
    private static let markTimeout = Duration.seconds(600)

    /// Reads or sends some of the wanted events, and returns the status afterwards. Nil while the history lags.
    mutating func provide(_ wanted: WantedScores, _ status: DraftStatus) async throws -> DraftStatus? {
        // An undo must remain possible, so its entries are carried over.
        if missingHistory != nil { return try await perform(.fill(wanted, [], isComplete: true)) }
        // Taken out, so that an error drops it: the shard may not have got the last events.
        guard var supply = self.supply.take(), supply.follow(wanted) else {
            return try await beginSupply(for: wanted, status)
        }
        if supply.pass == nil, supply.needsPass {
            let users = try await players(supply.unsent, andNext: supply.makeRoom(byteCountMax: byteCountMax))
            let scan = scanEvents(of: users.map(EventDocument.text(of:)))
            supply.pass = HistoryPass(over: users, after: supply.resumption, before: supply.end, scan)
        }
        try await supply.pass?.advance(byteCountMax: byteCountMax)
        supply.collect()
        var status = status
        if supply.pass == nil {
            var events: [ReplayedEvent] = []
            for stored in supply.take(countMax: Self.stepEventCountMax) {
                if let event = ReplayedEvent(stored.document, order: stored.order) {
                    events.append(event)
                } else {
                    replay.progress.unreadableEvent = stored.document.id
                }
            }
            status = try await perform(.fill(wanted, events, isComplete: supply.isBatchSent))
        }
        self.supply = supply
        return status
    }

    /// A score that changed only a level may be in the reserve.
    private func scanEvents(of users: [String]) -> any PlayerEventScan {
        let events = replayer.history.scanEvents(of: users, in: replay.key)
        if replay.draft.runDimensions.isEmpty { return events }
        let reserve = LeaderboardKey(project: EventQuery.reserve(of: replay.key.project), id: replay.key.id)
        return ChainedScan(first: events, second: replayer.history.scanEvents(of: users, in: reserve))
    }

    private func players(_ batch: [[UInt8]], andNext count: Int) async throws -> [[UInt8]] {
        var (users, seen) = (batch, Set(batch))
        for offset in stride(from: 0, to: count, by: DraftPlayersQuestion.countMax) {
            let question = DraftPlayersQuestion(replay.key, offset: offset, count: count - offset)
            let names = try await replayer.service.answer(question).value.names
            if names.isEmpty { break }
            for name in names where seen.insert(name).inserted { users.append(name) }
        }
        return users
    }

    private mutating func beginSupply(for wanted: WantedScores, _ status: DraftStatus) async throws -> DraftStatus? {
        guard let end = try await place(ofMark: wanted) else {
            // Nodes learn of a setting within a second, and drop events until then.
            let changedAt = replayer.choiceChangedAt(replay.key.project)?.advanced(by: .seconds(1))
            let timeout = changedAt.map { $0 > wanted.markedAt } == true ? .seconds(10) : Self.markTimeout
            return replayer.now() > wanted.markedAt.advanced(by: timeout) ? try await perform(.renewMark) : nil
        }
        if try await replayer.history.defersScores(of: replay.key.project, upTo: wanted.markedAt) { return nil }
        var markQuery = query([.leaderboardChanged])
        (markQuery.after, markQuery.limit) = (EventPlace(turn: end.turn, number: end.number - 1), 1)
        let marks = try await replayer.history.events(markQuery)
        let mark = marks.places == [end] ? marks.events[0].mark : nil
        supply = ScoreSupply(for: wanted, before: HistoryPass.End(place: end, mark: mark))
        return status
    }

    /// Notes whether the history can have every score since the leaderboard's creation.
    mutating func assessHistory(_ counts: DraftCounts) async throws {
        let createdAt = try await replayer.service.describe(replay.key).value.createdAt
        var query = query([.leaderboardCreated])
        (query.since, query.limit) = (createdAt, 1)
        var page = try await replayer.history.events(query)
        while page.events.isEmpty, page.hasMore {
            query.after = page.end
            page = try await replayer.history.events(query)
        }
        // The fill of an empty leaderboard doesn't wait for the history, which may not have the creation yet.
        let wasEmpty = replay.progress.markSearch == nil && counts == DraftCounts()
        replay.progress.hasBeginning = wasEmpty || page.events.contains { $0.at <= createdAt }
        let project = replay.key.project
        if !wasEmpty, let trimmed = try await replayer.history.trims(of: project)[.scores], trimmed >= createdAt {
            replay.progress.hasBeginning = false
        }
        replay.progress.keepsAllScores =
            replayer.choice(project) == .all && replayer.choiceChangedAt(project) ?? createdAt <= createdAt
        let gaps = try await replayer.history.gaps()
        replay.progress.hasGaps = gaps.contains { $0.at >= createdAt && $0.gap.affects(project) }
    }

    /// Why the history can't have the scores.
    var missingHistory: String? {
        if replayer.choice(replay.key.project) == .nothing {
            return "The project keeps no events: its setting history is none."
        }
        return replayer.service.foreignHome(of: replay.key).map {
            "The leaderboard's scores are in the history of region \($0). Ask a node there."
        }
    }

    private func query(_ types: Set<EventType>) -> EventQuery {
        var query = EventQuery(project: replay.key.project)
        (query.leaderboard, query.types) = (replay.key.id, types)
        return query
    }

    /// Nil if the history hasn't reached it. The search continues where the last one ended.
    private mutating func place(ofMark wanted: WantedScores) async throws -> EventPlace? {
        var search = Replay.MarkSearch(version: wanted.mark, at: wanted.markedAt)
        if let last = replay.progress.markSearch, (last.version, last.at) == (search.version, search.at) {
            search = last
        }
        defer { replay.progress.markSearch = search }
        var query = query([.leaderboardChanged])
        // Nodes may have other clocks.
        query.since = wanted.markedAt.advanced(by: .seconds(-600))
        while !search.isFound {
            query.after = search.place
            let page = try await replayer.history.events(query)
            let index = page.events.firstIndex { $0.at == wanted.markedAt && $0.version == wanted.mark }
            (search.place, search.isFound) = (index.map { page.places[$0] } ?? page.end, index != nil)
            if !search.isFound, !page.hasMore { return nil }
        }
        return search.place
    }
}

private struct ChainedScan: PlayerEventScan {
    var first: any PlayerEventScan
    var second: any PlayerEventScan

    var isFinished: Bool { first.isFinished && second.isFinished }

    mutating func next(playerCount: Int) async throws(FeedError) -> [PlayerEvent] {
        if first.isFinished { return try await second.next(playerCount: playerCount) }
        return try await first.next(playerCount: playerCount)
    }
}

extension EventDocument {
    /// The version that an event about a definition names.
    fileprivate var version: UInt32? { details.split(separator: ":").last.flatMap { UInt32($0) } }
}
