package import EventHistories
package import Events
package import Leaderboards
package import ShardModel

/// A leaderboard's scores in the histories of its home region and its former homes.
///
/// The histories follow each other, the home's last. The high bits of a place's turn say which one it belongs to.
package struct LeaderboardHistory: Sendable {
    private static let turnBitCount: Int64 = 58

    private let key: LeaderboardKey
    private let local: any PlayerScoreStore
    private let others: (any OtherRegions)?
    /// Nil stands for this region.
    private var regions: [String?]
    /// Why a former home was left out.
    package private(set) var skippedFailure: (any Error)?
    package var isPartial: Bool { skippedFailure != nil }

    package init(of key: LeaderboardKey, local: any PlayerScoreStore, service: any LeaderboardService) {
        (self.key, self.local, others) = (key, local, service.otherRegions)
        regions = service.otherRegions?.historyRegions(of: key) ?? [nil]
    }

    package mutating func skipUnavailableFormerHomes() async {
        for region in regions.dropLast() {
            do { _ = try await answer(HistoryCoverageQuestion(project: key.project), in: region) } catch {
                regions.removeAll { $0 == region }
                skippedFailure = error
            }
        }
    }

    /// See `PlayerScoreStore.scoreEvents`.
    package func events(of user: String, at time: Timestamp?, before place: EventPlace?, limit: Int) async throws
        -> [LocatedEvent]
    {
        var found: [LocatedEvent] = []
        for index in regions.indices.reversed() where found.count < limit {
            found += try await events(in: index, of: user, at: time, before: place, limit: limit - found.count)
        }
        return found
    }

    /// The latest by time, which differs from the order of places if the leaderboard has returned to a former home.
    package func latestEvents(of user: String, limit: Int) async throws -> [LocatedEvent] {
        var found: [LocatedEvent] = []
        for index in regions.indices {
            found += try await events(in: index, of: user, at: nil, before: nil, limit: limit)
        }
        if regions.count > 1 { found = found.sorted { ($0.event.at, $0.place) > ($1.event.at, $1.place) } }
        return Array(found.prefix(limit))
    }

    /// See `PlayerScoreStore.scoreEvent`.
    package func event(_ id: String, of user: String?) async throws -> EventDocument? {
        let question = ScoreEventQuestion(key: key, id: id, user: user)
        for region in regions.reversed() {
            if let event = try await answer(question, in: region)?.first { return event }
        }
        return nil
    }

    /// Whether the home's history has the scores up to a mark. Nil if the home keeps no history.
    package func hasReached(_ mark: LogMark) async throws -> Bool? {
        try await answer(HistoryProgressQuestion(project: key.project, mark: mark), in: regions[regions.count - 1])
    }

    /// Since when no score was lost, `start` at the earliest. Nil if a former home can't tell.
    package func complete(since start: Timestamp) async throws -> Timestamp? {
        if isPartial { return nil }
        var since = start
        for (index, region) in regions.enumerated() {
            guard let coverage = try await answer(HistoryCoverageQuestion(project: key.project), in: region),
                index == regions.count - 1 || coverage.deferredSince == nil
            else { return nil }
            since = max(since, coverage.lostUntil ?? since)
        }
        return since
    }

    private func events(in index: Int, of user: String, at time: Timestamp?, before place: EventPlace?, limit: Int)
        async throws -> [LocatedEvent]
    {
        let offset = Int64(index) << Self.turnBitCount
        if let place, place.turn < offset { return [] }
        let end = place.map { EventPlace(turn: $0.turn - offset, number: $0.number) }
        let question = ScoreEventsQuestion(key: key, user: user, time: time, before: end, limit: limit)
        var found = try await answer(question, in: regions[index]) ?? []
        for row in found.indices { found[row].place.turn += offset }
        return found
    }

    private func answer<Question: ScoreHistoryQuestion>(_ question: Question, in region: String?) async throws
        -> Question.Answer?
    {
        guard let region, let others else { return try await question.answer(from: local) }
        return try await others.answer(question, in: region)
    }
}
