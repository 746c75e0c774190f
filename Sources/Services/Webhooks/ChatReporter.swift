import ControlPlane
import EventHistories
import Events
import Formats
import Leaderboards
import NodeCalls
import ShardModel

/// Checks one event against its leaderboard just before it is posted, because a chat message can't be recalled.
struct ChatReporter {
    enum Verdict {
        case post(Announcement)
        case skip(reason: String)
    }

    /// How long a rank must stand to be announced.
    private static let pause = Duration.seconds(1)
    /// A ranking that gains this many players in a pause is probably being imported.
    private static let importedCountMin = 10
    /// So is one that gets this many scores within `batchSpread` of the event.
    private static let batchCountMin = 100
    private static let batchSpread = Duration.milliseconds(100)
    /// An import counts as finished after this many pauses without such growth.
    private static let quietCountMin = 5
    private static let pauseCountMax = 120
    private static let rowCountMax = 100
    private static let historyPageCountMax = 10

    let chat: Message.Chat
    let data: JSONValue
    /// Of the event.
    let time: Timestamp
    let leaderboards: any LeaderboardService
    let history: any EventHistory
    let names: NameDirectory
    let clock: any NodeClock

    private var delivery: Delivery { chat.delivery }
    private var key: LeaderboardKey { LeaderboardKey(project: delivery.endpoint.project, id: delivery.leaderboard) }
    private var board: BoardSelector {
        let window = data.string(at: "window")
        if window == WindowDefinition.allTimeName { return BoardSelector() }
        return BoardSelector(window: window, season: data.string(at: "season"))
    }

    /// Throws if the leaderboard or the history is unavailable.
    func verdict() async throws -> Verdict {
        if let reason = Announcement.reasonToSkip(data) { return .skip(reason: reason) }
        guard let description = try await unlessRefused({ try await leaderboards.describe(key) }) else {
            return .skip(reason: "the leaderboard was deleted")
        }
        let definition = description.definition
        var announcement = Announcement(type: delivery.type, data: data, on: definition)
        announcement.levelTitle = try await levelTitle()
        var verdict = Verdict.post(announcement)
        switch delivery.type {
        case EventType.leaderChanged.name, EventType.levelLeaderChanged.name, TopEntry.type, TopEntry.levelType:
            verdict = try await checkRank(announcement, definition)
        case EventType.seasonClosed.name, EventType.seasonSettled.name:
            return try await checkResult(announcement, definition)
        default: break
        }
        guard case .post = verdict, try await isFromOtherCopy(than: description) else { return verdict }
        return .skip(reason: "its score was cleared or deleted")
    }

    private func levelTitle() async throws -> String? {
        guard let value = data.string(at: "value") else { return nil }
        var query = LevelQuery(limit: 1)
        (query.dimension, query.prefix, query.readsRankings) = (data.string(at: "dimension"), value, false)
        let page = try await unlessRefused { try await leaderboards.answer(LevelsQuestion(key, query)) }
        return page?.rows.first { $0.level.value == value }?.level.settings?.title
    }

    private func isFromOtherCopy(than served: LeaderboardDescription) async throws -> Bool {
        if served.definition.isPlainSet || data["test"] != nil { return false }
        if time < served.createdAt { return true }
        return try await leaderboards.absences(of: key).include(time)
    }

    private func checkRank(_ announcement: Announcement, _ definition: LeaderboardDefinition) async throws -> Verdict {
        let calendar = definition.windows.first { $0.name == board.window }?.calendar
        let end = board.season.flatMap { calendar?.season(withID: $0)?.end }
        let over = Verdict.skip(reason: "the season has ended")
        if let end, end <= definition.time(at: clock.now()) { return over }
        let rankMax = TopEntry.types.contains(delivery.type) ? chat.topCount : 1
        let request = PageRequest.from(offset: 0, limit: max(rankMax, Self.rowCountMax))
        var (announcement, lastTotal, pausesLeft) = (announcement, Int?.none, 1)
        let ranking = BoardSelector(
            window: board.window, dimension: data.string(at: "dimension"), value: data.string(at: "value"))
        var former = data["previous_leader"]?.string(at: "user")
        for _ in 0..<Self.pauseCountMax {
            let page = try await unlessRefused {
                try await leaderboards.page(key, ranking, request, ReadOptions())
            }
            guard let page, page.season == board.season else { return over }
            guard let index = page.entries.firstIndex(where: { EventDocument.text(of: $0.user) == delivery.user }),
                page.entries[index].rank.number <= rankMax
            else { return .skip(reason: "the player has lost that rank") }
            announcement.isTied = index > 0 && page.entries[index - 1].rank == page.entries[index].rank
            if let lastTotal {
                pausesLeft = page.total - lastTotal < Self.importedCountMin ? pausesLeft - 1 : Self.quietCountMin
            } else if try await isInBatch() {
                pausesLeft = Self.quietCountMin
            }
            // In an import, the former leader is only an earlier row.
            if pausesLeft > 1 { former = nil }
            announcement.namesFormerLeader = page.entries.contains { EventDocument.text(of: $0.user) == former }
            if pausesLeft == 0 { break }
            // A backlog has waited long enough.
            if delivery.queuedAt.advanced(by: Self.pause * Self.pauseCountMax) < clock.now() { break }
            lastTotal = page.total
            try await clock.sleep(for: Self.pause)
        }
        return try await isRepeatedLater() ? .skip(reason: "a later message replaces it") : .post(announcement)
    }

    private func isInBatch() async throws -> Bool {
        var query = EventQuery(project: key.project)
        let type: EventType = data["value"] == nil ? .scoreChanged : .levelScoreChanged
        (query.leaderboard, query.types, query.limit) = (key.id, [type], Self.batchCountMin)
        query.since = time.advanced(by: .zero - Self.batchSpread)
        let end = time.advanced(by: Self.batchSpread)
        return try await history.events(query).events.count { $0.at <= end } >= Self.batchCountMin
    }

    /// Whether the player has a later message of the same type for the same ranking.
    private func isRepeatedLater() async throws -> Bool {
        guard let place = delivery.place else { return false }
        var query = EventQuery(project: key.project)
        (query.after, query.leaderboard, query.user) = (place, key.id, delivery.user)
        query.types = EventType.behind(messageTypes: [delivery.type])
        for _ in 0..<Self.historyPageCountMax {
            let page = try await history.events(query)
            let rankings = page.events.flatMap { event -> [JSONValue?] in
                let details = event.parsedDetails
                guard ["dimension", "value"].allSatisfy({ details?[$0] == data[$0] }) else { return [] }
                guard event.type.isOutcome else { return [details] }
                return TopEntry.all(in: event, count: chat.topCount, withRecords: true).map(\.ranking)
            }
            if rankings.contains(where: { $0?["window"] == data["window"] && $0?["season"] == data["season"] }) {
                return true
            }
            guard page.hasMore else { break }
            query.after = page.end
        }
        return false
    }

    private func checkResult(_ announcement: Announcement, _ definition: LeaderboardDefinition) async throws -> Verdict
    {
        var announcement = announcement
        let question = ResultQuestion(key, board, user: nil, offset: 0, limit: Self.rowCountMax)
        let result = try await unlessRefused { try await leaderboards.answer(question) }
        let isTest = data["test"] != nil
        // The event's podium may never have been confirmed, and may name a player who was banned since.
        if !isTest, result == nil || result?.state == .open || result?.closedAt == nil && result?.places == [] {
            return .skip(reason: "the season's scores were removed")
        }
        if delivery.type == EventType.seasonClosed.name, !isTest {
            if let cause = result?.settlement?.cause, cause != .closing {
                return .skip(reason: "a later message has the final results")
            }
            if result?.state == .held {
                announcement.podium = .held
                return .post(announcement)
            }
        }
        if let result, !isTest, result.places.allSatisfy({ $0.cohort == nil }) {
            let found = try await names.publicNames(of: result.places.map(\.user), in: key.project)
            announcement.podium = .places(result.places, names: found, isComplete: result.next == nil)
        }
        if let rule = definition.contest.groups.first {
            let groups = BoardSelector(window: board.window, season: board.season, dimension: rule.dimension)
            let question = GroupQuestion(key, groups, offset: 0, limit: Self.rowCountMax)
            if let page = try await unlessRefused({ try await leaderboards.answer(question) }), page.total > 0 {
                announcement.podium = .groups(page)
            }
        } else if let result, result.places.contains(where: { $0.cohort != nil }) {
            let winners = result.places.filter { $0.rank == 1 }
            let found = try await names.publicNames(of: winners.map(\.user), in: key.project)
            announcement.podium = .cohorts(winners: winners, names: found, isComplete: result.next == nil)
        }
        return .post(announcement)
    }

    /// Nil if the leaderboard or ranking doesn't exist.
    private func unlessRefused<Value>(_ read: () async throws -> Positioned<Value>) async throws -> Value? {
        do { return try await read().value } catch ServiceError.refused { return nil }
    }
}
