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
    private static let levelCountMax = 5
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
        if let reason = Announcement.reasonToSkip(type: delivery.type, data) { return .skip(reason: reason) }
        guard let description = try await unlessRefused({ try await leaderboards.describe(key) }) else {
            return .skip(reason: "the leaderboard was deleted")
        }
        let definition = description.definition
        var announcement = Announcement(type: delivery.type, data: data, on: definition)
        announcement.levelTitle = try await levelTitle()
        var verdict = Verdict.post(announcement)
        switch delivery.type {
        case EventType.leaderChanged.name, EventType.levelLeaderChanged.name, TopEntry.type, TopEntry.levelType:
            let isOnLevel = data["value"] != nil
            if definition.isDecidedOnLevels(in: board.window) {
                if !isOnLevel { return .skip(reason: "the ranking mixes levels") }
            } else if isOnLevel, !chat.types.contains(delivery.type) {
                return .skip(reason: "levels don't decide this leaderboard")
            }
            verdict = try await checkRank(announcement, definition)
        case EventType.seasonClosed.name, EventType.seasonSettled.name, EventType.resultSettled.name:
            return try await checkResult(announcement, description)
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
        if try await isRepeatedLater() { return .skip(reason: "a later message replaces it") }
        announcement.mainLeader = try await mainLeader(definition)
        return .post(announcement)
    }

    /// Nil unless the main ranking is the standings or the clans, whose leads have no events.
    private func mainLeader(_ definition: LeaderboardDefinition) async throws -> Entry? {
        guard let main = definition.mainRanking(in: board.window).flatMap(board.selecting(named:)),
            main.isStandings || main.clanDimension != nil
        else { return nil }
        let page = try await unlessRefused {
            try await leaderboards.page(key, main, .from(offset: 0, limit: 1), ReadOptions())
        }
        guard var leader = page?.entries.first else { return nil }
        if !leader.isClan { leader.name = try await names.publicNames(of: [leader.user], in: key.project)[leader.user] }
        return leader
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

    private func checkResult(_ announcement: Announcement, _ leaderboard: LeaderboardDescription) async throws
        -> Verdict
    {
        var announcement = announcement
        let result = try await result(in: board)
        let later = Verdict.skip(reason: "a later message has the final results")
        if data["test"] == nil {
            // The event's podium may never have been confirmed, and may name a player who was banned since.
            guard let result, result.state != .open, result.closedAt != nil || !result.places.isEmpty else {
                return .skip(reason: "the season's scores were removed")
            }
            if delivery.type == EventType.seasonClosed.name, result.state == .held {
                announcement.podium = .held
                return .post(announcement)
            }
            // The older events stand in while nodes of 0.3.0 keep `result.settled` from being made.
            if delivery.type != EventType.resultSettled.name, leaderboards.clusterSupports(revision: 4) { return later }
            if delivery.type == EventType.seasonClosed.name, result.settlement?.cause ?? .closing != .closing {
                return later
            }
        }
        if let podium = try await podium(of: leaderboard.definition, result) { announcement.podium = podium }
        return .post(announcement)
    }

    /// The first places of the main ranking, as they are now. Nil if only the event has them.
    private func podium(of definition: LeaderboardDefinition, _ whole: SeasonResult?) async throws
        -> Announcement.Podium?
    {
        guard
            let main = data.string(at: "ranking").flatMap(RankingName.init) ?? definition.mainRanking(in: board.window)
        else { return try await levelLeaders() }
        let ranking = board.selecting(named: main) ?? board
        if let dimension = ranking.clanDimension {
            let groups = BoardSelector(window: board.window, season: board.season, dimension: dimension)
            let question = GroupQuestion(key, groups, offset: 0, limit: Self.rowCountMax)
            if let page = try await unlessRefused({ try await leaderboards.answer(question) }), page.total > 0 {
                return .groups(page)
            }
        }
        guard let result = ranking.rewardScope.isOnLevels ? try await result(in: ranking) : whole else { return nil }
        let hasCohorts = result.places.contains { $0.cohort != nil }
        let places = hasCohorts ? result.places.filter { $0.rank == 1 } : result.places
        let found = try await names.publicNames(of: places.map(\.user), in: key.project)
        let isComplete = result.next == nil
        if ranking.isStandings {
            // The season may have ended under another rule than the present one.
            let page = try await unlessRefused {
                try await leaderboards.page(key, ranking, .from(offset: 0, limit: 1), ReadOptions())
            }
            return .totals(places, names: found, isComplete: isComplete, arePoints: page?.columns.first == "points")
        }
        return hasCohorts
            ? .cohorts(winners: places, names: found, isComplete: isComplete)
            : .places(places, names: found, isComplete: isComplete)
    }

    private func levelLeaders() async throws -> Announcement.Podium? {
        var query = LevelQuery(limit: Self.rowCountMax)
        (query.window, query.season) = (board.window, board.season)
        guard let page = try await unlessRefused({ try await leaderboards.answer(LevelsQuestion(key, query)) }) else {
            return nil
        }
        let all = page.rows.compactMap { row in page.record(of: row).map { (title: row.level.label, leader: $0) } }
        let first = Array(all.prefix(Self.levelCountMax))
        let found = try await names.publicNames(of: first.map(\.leader.user), in: key.project)
        return .levels(first, names: found, isComplete: !page.hasMore && first.count == all.count)
    }

    private func result(in ranking: BoardSelector) async throws -> SeasonResult? {
        let question = ResultQuestion(key, ranking, user: nil, offset: 0, limit: Self.rowCountMax)
        return try await unlessRefused { try await leaderboards.answer(question) }
    }

    /// Nil if the leaderboard or ranking doesn't exist.
    private func unlessRefused<Value>(_ read: () async throws -> Positioned<Value>) async throws -> Value? {
        do { return try await read().value } catch ServiceError.refused { return nil }
    }
}
