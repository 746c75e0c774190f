package import EventHistories
package import Events
package import Leaderboards
package import ShardModel

/// A read of another region's history. The response is a list with one answer, or none if the region has no history.
package protocol HistoryQuestion: PeerMessage {
    associatedtype Answer: PeerMessage
    static var operation: PeerOperation { get }
}

extension OtherRegions {
    /// Nil if the region keeps no history.
    package func answer<Question: HistoryQuestion>(_ question: Question, in region: String) async throws(ServiceError)
        -> Question.Answer?
    {
        do throws(ServiceError) {
            let found: [Question.Answer] = try await ask(
                region: region, Question.operation, question, isRepeatable: true)
            return found.first
        } catch {
            let reason = error == .unknownOperation ? "upgrade that region first" : error.text
            throw .unavailable("the history of region \(region) can't be read: \(reason)", retryAfter: 5)
        }
    }
}

/// A page of a player's events, for an export.
package struct PlayerEventsQuestion: HistoryQuestion, FieldCoded {
    package typealias Answer = EventPage
    package static let operation: PeerOperation = "history-player-events"

    private let project: String
    private let user: String
    private let isForPlayer: Bool
    package var after = EventPlace.start

    /// - Parameter isForPlayer: whether to leave out the types that players can't read
    package init(project: String, user: String, isForPlayer: Bool) {
        (self.project, self.user, self.isForPlayer) = (project, user, isForPlayer)
    }

    package func answer(from history: any EventHistory) async throws(FeedError) -> EventPage {
        var query = EventQuery(project: project)
        (query.user, query.after, query.limit) = (user, after, 1000)
        if isForPlayer { query.types = Set(EventType.allCases.filter(\.isForPlayers)) }
        return try await history.events(query)
    }

    package static let layout = Layout(Self.init, .text(\.project), .text(\.user), .flag(\.isForPlayer))
        .then(.value(\.after))
}

/// A page of a project's events, for an export.
package struct ProjectEventsQuestion: HistoryQuestion, FieldCoded {
    package typealias Answer = EventPage
    package static let operation: PeerOperation = "history-project-events"

    private let project: String
    package var after = EventPlace.start

    package init(project: String) { self.project = project }

    package func answer(from history: any EventHistory) async throws(FeedError) -> EventPage {
        var query = EventQuery(project: project)
        (query.after, query.limit) = (after, 1000)
        return try await history.events(query)
    }

    package static let layout = Layout(Self.init, .text(\.project)).then(.value(\.after))
}

package protocol ScoreHistoryQuestion: HistoryQuestion {
    func answer(from history: any PlayerScoreStore) async throws(FeedError) -> Answer
}

package struct LocatedEvent: FieldCoded {
    package var place: EventPlace
    package let event: EventDocument

    package static let layout = Layout(Self.init, .value(\.place), .value(\.event))
}

/// See `PlayerScoreStore.scoreEvents`.
struct ScoreEventsQuestion: ScoreHistoryQuestion, FieldCoded {
    typealias Answer = [LocatedEvent]
    static let operation: PeerOperation = "history-scores"

    let key: LeaderboardKey
    let user: String
    let time: Timestamp?
    let before: EventPlace?
    let limit: Int

    func answer(from history: any PlayerScoreStore) async throws(FeedError) -> [LocatedEvent] {
        try await history.scoreEvents(of: user, on: key, at: time, before: before, limit: limit)
            .map { LocatedEvent(place: $0.place, event: $0.event) }
    }

    static let layout = Layout(
        Self.init, .value(\.key), .text(\.user), .optionalTime(\.time), .optional(\.before),
        .count(\.limit, atMost: StrikeCommand.scoreCountMax))
}

/// See `PlayerScoreStore.scoreEvent`.
struct ScoreEventQuestion: ScoreHistoryQuestion, FieldCoded {
    typealias Answer = [EventDocument]
    static let operation: PeerOperation = "history-score"

    let key: LeaderboardKey
    let id: String
    let user: String?

    func answer(from history: any PlayerScoreStore) async throws(FeedError) -> [EventDocument] {
        try await history.scoreEvent(id, of: user, on: key).map { [$0] } ?? []
    }

    static let layout = Layout(Self.init, .value(\.key), .text(\.id), .optionalText(\.user))
}

/// Whether a history has a project's scores up to a mark in its own region's log.
struct HistoryProgressQuestion: ScoreHistoryQuestion, FieldCoded {
    typealias Answer = Bool
    static let operation: PeerOperation = "history-progress"

    let project: String
    let mark: LogMark

    func answer(from history: any PlayerScoreStore) async throws(FeedError) -> Bool {
        guard try await history.places().shards[mark.shard]?.number ?? 0 >= mark.record else { return false }
        return try await !history.backlogs().contains {
            $0.project == project && $0.shard == mark.shard && $0.next <= mark.record
        }
    }

    static let layout = Layout(Self.init, .text(\.project), .value(\.mark))
}

/// Which of a project's scores a history lacks.
package struct HistoryCoverageQuestion: ScoreHistoryQuestion, FieldCoded {
    package struct Answer: FieldCoded {
        /// The time of the last gap or trim.
        let lostUntil: Timestamp?
        /// No deferred score is older.
        package let deferredSince: Timestamp?

        package static let layout = Layout(Self.init, .optionalTime(\.lostUntil), .optionalTime(\.deferredSince))
    }

    package static let operation: PeerOperation = "history-coverage"

    private let project: String

    package init(project: String) { self.project = project }

    package func answer(from history: any PlayerScoreStore) async throws(FeedError) -> Answer {
        var losses = try await history.gaps().filter { $0.gap.affects(project) }.map(\.at)
        if let trimmed = try await history.trims(of: project)[.scores] { losses.append(trimmed) }
        let backlogs = try await history.backlogs().filter { $0.project == project }
        return Answer(lostUntil: losses.max(), deferredSince: backlogs.map(\.since).min())
    }

    package static let layout = Layout(Self.init, .text(\.project))
}
