package import Leaderboards

/// Something that happened to a leaderboard, as a person would say it.
///
/// Made from an operation of a record, and never stored as a second truth: reading the log again gives the same events
/// with the same ids.
package struct FeedEvent: Hashable, Sendable {
    package var id: EventID
    /// The time of the record.
    package var at: Timestamp
    /// Without an id if the event is about the whole project.
    package var key: LeaderboardKey
    package var content: Content

    package init(id: EventID, at: Timestamp, key: LeaderboardKey, content: Content) {
        self.id = id
        self.at = at
        self.key = key
        self.content = content
    }

    package var type: EventType { id.type }

    /// Indirect, because an event is copied several times on its way to the history, and a run has hundreds of bytes.
    package indirect enum Content: Hashable, Sendable {
        case score(Scored)
        case strike(StrikeResult)
        case leader(Lead)
        case review(ScoreReview)
        case removal(Removal)
        /// A member who was hidden or shown.
        case mark(user: [UInt8])
        case seasonOpened(window: String, Season, isBackfill: Bool)
        case seasonClosed(End)
        case seasonSettled(SettledSeason)
        case resultSettled(SettledResult)
        case upgrade(user: [UInt8], season: String, ClaimUpgrade)
        case seasonRemoved(window: String, season: String)
        /// The version of the definition from now on.
        case definition(version: UInt32)
        case deletion
        /// A deleted leaderboard is back, with its entries.
        case undeletion(version: UInt32)
        /// Everything about a person was removed. Nobody is told the name, but its digest.
        case erasure(user: [UInt8])
        case claim(user: [UInt8], season: String, Claim)
        case membership(GroupMembership)
    }

    /// A submitted score, and what came of it.
    package struct Scored: Hashable, Sendable {
        package var user: [UInt8]
        package var submitted: Score
        /// When the score was reached.
        package var reachedAt: Timestamp
        /// The time that a device gave, if it exceeded the maximum offline age.
        package var deviceAt: Timestamp?
        package var outcome: SubmissionOutcome
        /// A JSON object, or empty.
        package var metadata: [UInt8]
        /// The dimensions of which the member has a value. Unknown in older records.
        package var dimensions: [Dimension]
        /// The values of run dimensions. Nil if the leaderboard has none.
        package var runDimensions: [Dimension]?
        /// The level that the outcome is for. Nil for the whole leaderboard.
        package var level: Dimension?
        package var build: String?
        package var override: SubmissionTerms.Override?
        package var rankingsOff: RankingsOff = []

        package init(
            user: [UInt8], submitted: Score, reachedAt: Timestamp, outcome: SubmissionOutcome, metadata: [UInt8] = [],
            dimensions: [Dimension] = []
        ) {
            self.user = user
            self.submitted = submitted
            self.reachedAt = reachedAt
            self.outcome = outcome
            self.metadata = metadata
            self.dimensions = dimensions
        }
    }

    package struct Dimension: Hashable, Sendable {
        package var name: String
        package var value: String

        package init(name: String, value: String) {
            self.name = name
            self.value = value
        }
    }

    /// The new first place of a ranking.
    package struct Lead: Hashable, Sendable {
        package var user: [UInt8]
        package var score: Score
        /// Nil for all-time.
        package var window: String?
        package var season: String?
        package var level: Dimension?
        /// Who led before. Nil if nobody did, if they are hidden or erased, and in older records.
        package var former: [UInt8]?

        package init(user: [UInt8], score: Score, window: String? = nil, season: String? = nil) {
            self.user = user
            self.score = score
            self.window = window
            self.season = season
        }
    }

    /// The end of a season.
    package struct End: Hashable, Sendable {
        package var window: String
        package var season: String
        package var entryCount: Int
        package var content: ContentHash
        /// The first entries that others see. Nil in older records.
        package var first: [Entry]?
        /// The season got its first score when it was already final, and has no rewards.
        package var isBackfill: Bool

        /// How many of them there are at most.
        package static let firstCountMax = 100

        package init(
            window: String, season: String, entryCount: Int, content: ContentHash, first: [Entry]? = nil,
            isBackfill: Bool = false
        ) {
            self.window = window
            self.season = season
            self.entryCount = entryCount
            self.content = content
            self.first = first
            self.isBackfill = isBackfill
        }
    }

    package struct Removal: Hashable, Sendable {
        package var user: [UInt8]
        /// The all-time entry that was removed. Nil if there was none, and in older records.
        package var score: Score?
        package var rank: Rank?
        /// When the entries expired by a test clock.
        package var testTime: Timestamp?

        package init(user: [UInt8], score: Score? = nil, rank: Rank? = nil) {
            self.user = user
            self.score = score
            self.rank = rank
        }
    }

    /// The member that the event is about.
    package var user: [UInt8]? {
        switch content {
        case .score(let run): run.user
        case .strike(let result): result.subject.user
        case .upgrade(let user, _, _): user
        case .seasonSettled, .resultSettled: nil
        case .leader(let lead): lead.user
        case .review(let review): review.user
        case .removal(let removal): removal.user
        case .mark(let user), .claim(let user, _, _): user
        case .membership(let membership): membership.user
        case .seasonOpened, .seasonClosed, .seasonRemoved, .definition, .deletion, .undeletion, .erasure: nil
        }
    }
}

extension FeedEvent {
    /// The level of a score or a change of leader.
    package var level: Dimension? {
        if case .score(let run) = content { return run.level }
        return if case .leader(let lead) = content { lead.level } else { nil }
    }

    package var formerLeader: [UInt8]? { if case .leader(let lead) = content { lead.former } else { nil } }

    /// Everybody whose name it has.
    package var people: [[UInt8]] {
        if let formerLeader, let user { return [user, formerLeader] }
        if case .seasonClosed(let end) = content { return (end.first ?? []).map(\.user) }
        if case .seasonSettled(let settled) = content { return settled.first.map(\.user) }
        if case .resultSettled(let result) = content {
            return result.season.first.map(\.user) + result.winners.map(\.user)
        }
        return user.map { [$0] } ?? []
    }

    /// Whether the event is about a person. If it only mentions them, it forgets them.
    package mutating func forget(_ name: [UInt8]) -> Bool {
        if case .seasonClosed(var end) = content {
            end.first?.removeAll { $0.user == name }
            content = .seasonClosed(end)
        }
        if case .seasonSettled(var settled) = content {
            settled.first.removeAll { $0.user == name }
            content = .seasonSettled(settled)
        }
        if case .resultSettled(var result) = content {
            result.season.first.removeAll { $0.user == name }
            result.winners.removeAll { $0.user == name }
            content = .resultSettled(result)
        }
        if case .leader(var lead) = content, lead.former == name {
            lead.former = nil
            content = .leader(lead)
        }
        return user == name
    }
}

/// A person whose name must not be kept with any event.
package struct ErasedUser: Hashable, Sendable {
    package var project: String
    package var name: [UInt8]
    /// Nil if the time of the erasure isn't known.
    package var at: Timestamp?

    package init(project: String, name: [UInt8], at: Timestamp? = nil) {
        self.at = at
        self.project = project
        self.name = name
    }
}

extension [FeedEvent] {
    /// Removes the events about a person, and the name from others.
    package mutating func forget(_ person: ErasedUser) {
        for index in indices.reversed() where self[index].key.project == person.project {
            if self[index].forget(person.name) { remove(at: index) }
        }
    }
}
