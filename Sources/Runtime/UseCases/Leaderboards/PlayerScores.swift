package import EventHistories
import Events
import Leaderboards
package import NodeCalls
package import ShardModel

/// Reads one player's scores on one leaderboard from the history.
package struct PlayerScores: Sendable {
    private let user: [UInt8]
    private let board: LeaderboardDescription
    private let history: LeaderboardHistory

    package init(of user: [UInt8], on board: LeaderboardDescription, in history: LeaderboardHistory) {
        (self.user, self.board, self.history) = (user, board, history)
    }

    /// The latest first, where the next page begins, and the ids of the page's damaged events.
    package func page(before place: EventPlace? = nil, limit: Int, strikesFrom service: any LeaderboardService)
        async throws -> (scores: [PlayerScore], next: EventPlace?, unreadable: [String])
    {
        if board.definition.isPlainSet { return ([], nil, []) }
        let absences = try await service.absences(of: board.key)
        let latest = try await self.rows(before: nil, limit: Self.sortedCountMax)
        var rows = latest.filter { $0.event.type.isScore && !absences.include($0.event.at) }
            .sorted { ($0.event.at, $0.place) > ($1.event.at, $1.place) }
        var end = latest.last?.place
        if let index = rows.firstIndex(where: { $0.place == place }) {
            rows.removeFirst(index + 1)
        } else if let place {
            rows.removeAll { $0.place >= place }
            end = min(place, end ?? place)
        }
        while rows.count <= limit, latest.count == Self.sortedCountMax {
            let found = try await self.rows(before: end, limit: limit + 100)
            rows += found.filter { $0.event.type.isScore && !absences.include($0.event.at) }
            guard found.count == limit + 100 else { break }
            end = found.last?.place
        }
        let strikes = try await service.answer(StrikesQuestion(board.key, user: user)).value
        let times = Dictionary(strikes.map { ($0.score.id, $0.struckAt) }) { first, _ in first }
        let (scores, unreadable) = RecordedScore.list(rows.prefix(limit).map(\.event), board.definition)
        return (
            scores.map { PlayerScore(user: user, score: $0, struckAt: times[$0.id] ?? nil) },
            rows.count > limit ? rows[limit - 1].place : nil, unreadable
        )
    }

    /// Refilled scores are stored after later ones. This many of a player's latest events are sorted for that.
    private static let sortedCountMax = 1000

    /// The latest scores before a mark in order of arrival.
    ///
    /// - Parameter withBest: whether to include the best of the older ones
    /// - Parameter target: the id of a score to include even if it is older
    func evidence(
        before mark: LogMark, outside absences: [Absence], withBest: Bool, including target: () async throws -> String?
    )
        async throws -> (
            scores: [RecordedScore], unreadable: [String], isCut: Bool
        )
    {
        let latest = try await history.latestEvents(of: name, limit: StrikeCommand.scoreCountMax)
            .filter { $0.event.at >= board.createdAt }
        var events = latest.map(\.event)
        let isCut = events.count == StrikeCommand.scoreCountMax
        if isCut, let id = try await target(),
            let event = try await history.event(id, of: name),
            event.at >= board.createdAt
        {
            events.append(event)
        }
        if isCut, withBest { events += try await bestEvents(before: latest.last?.place) }
        // A partial restore repeats strikes, so their events still explain why an entry changed between two scores.
        events.removeAll { $0.type != .scoreStruck && absences.include($0.at) }
        // A history that was refilled has events out of order, and may have some twice.
        var seen: Set<String> = []
        let marked = events.compactMap { event in
            event.mark.map { (mark: $0, event: event) }
        }
        .filter { $0.mark.precedes(mark) && seen.insert($0.event.id).inserted }
        let list = RecordedScore.list(marked.sorted { $0.mark.precedes($1.mark) }.map(\.event), board.definition)
        return (list.scores, list.unreadable, isCut)
    }

    private static let searchedPageCountMax = 100
    private static let bestCountMax = 100

    /// The events of the best scores between the player's last removal and a place.
    private func bestEvents(before place: EventPlace?) async throws -> [EventDocument] {
        let sign: Double = board.definition.columns[0].order == .ascending ? -1 : 1
        var (best, end) = ([(value: Double, event: EventDocument)](), place)
        for _ in 0..<Self.searchedPageCountMax {
            let page = try await rows(before: end, limit: StrikeCommand.scoreCountMax)
                .prefix { $0.event.type != .entryRemoved && $0.event.type != .entryExpired }
            for event in page.map(\.event) {
                guard let recorded = RecordedScore.list([event], board.definition).scores.first else { continue }
                best.append((sign * recorded.score.value(0).double, event))
            }
            best = Array(best.sorted { $0.value > $1.value }.prefix(Self.bestCountMax))
            guard page.count == StrikeCommand.scoreCountMax else { break }
            end = page.last?.place
        }
        return best.map(\.event)
    }

    /// Chooses among the scores that arrived at one time, however many have followed.
    func score(receivedAt time: Timestamp, chosenBy choose: ([RecordedScore]) -> RecordedScore?) async throws
        -> RecordedScore?
    {
        var (chosen, end) = (RecordedScore?.none, EventPlace?.none)
        repeat {
            let page = try await rows(at: time, before: end, limit: StrikeCommand.scoreCountMax)
            let scores = RecordedScore.list(page.reversed().map(\.event), board.definition).scores
            chosen = choose(scores + (chosen.map { [$0] } ?? []))
            end = page.count == StrikeCommand.scoreCountMax ? page.last?.place : nil
        } while end != nil
        return chosen
    }

    private var name: String { EventDocument.text(of: user) }

    /// Without those of an earlier leaderboard with the same id.
    private func rows(at time: Timestamp? = nil, before place: EventPlace?, limit: Int) async throws -> [LocatedEvent] {
        try await history.events(of: name, at: time, before: place, limit: limit)
            .filter { $0.event.at >= board.createdAt }
    }
}
