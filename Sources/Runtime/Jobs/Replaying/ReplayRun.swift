import Logging
import EventDocuments
import Feeds
import Leaderboards
import NodeCalls
import ShardModel

/// The next steps of a replay.
///
/// Its place is stored now and then, and around everything but scores. So after a crash scores are submitted
/// again, which changes nothing, but nothing else is repeated with scores in between.
struct ReplayRun {
    /// Somebody else has changed the replay.
    private struct Overtaken: Error {}

    /// How many scores are read and entered at once. A live score waits for them.
    private static let batchCount = 125
    /// The place is stored after this many scores: each time other scores wait for the same disk.
    private static let savedCount = 50_000
    /// The rest after each page of events, as a multiple of the work: live scores come first.
    private static let restFactor = 0.25
    private static let types: Set<EventType> = [
        .scoreChanged, .scoreKept, .entryRemoved, .entryExpired, .entryHidden, .entryShown, .leaderboardCreated,
        .leaderboardChanged, .leaderboardReplaced, .groupChanged,
    ]

    private var replay: Replay
    private let replayer: Replayer
    private let filter: DraftFilter
    private var batch = SubmissionBatch()

    init(_ replay: Replay, _ replayer: Replayer) {
        self.replay = replay
        self.replayer = replayer
        filter = replay.filter
    }

    /// Returns whether there is more to do at once.
    mutating func advance() async throws -> Bool {
        do {
            let age = replayer.now().milliseconds - replay.progress.decidedAt
            if age > Int64(Replay.days) * 86_400_000 {
                try await replayer.service.dropReplay(replay, in: replayer.history)
                return false
            }
            // The repair of the history may not have reached this leaderboard yet.
            if replay.progress.isExchanging, replay.mayHaveDuplicates(from: .start),
                try await replayer.history.gaps().contains(where: { $0.gap.reason == .otherHistory })
            {
                _ = replay.rebuild()
            }
            switch replay.progress.stage {
            case .failed: return false
            case .new: try await makeDraft()
            case .filling where replay.progress.place == .start:
                if try await !hasMark() { return false }
                return try await read()
            case .filling, .ready: return try await read()
            }
            return true
        } catch is Overtaken {
            return false
        } catch ServiceError.refused(let refusal) where refusal != .objection(.busy) {
            replay.progress.stage = .failed
            replay.progress.problem =
                refusal == .unknownLeaderboard ? "The leaderboard was deleted." : ServiceError.refused(refusal).text
            _ = try await replayer.history.update(&replay)
            return false
        }
    }

    private mutating func save() async throws {
        if try await !replayer.history.update(&replay) { throw Overtaken() }
    }

    private mutating func fail(_ problem: String) async throws {
        (replay.progress.stage, replay.progress.problem) = (.failed, problem)
        try await save()
    }

    private func carryOut(_ step: DraftRequest.Step) async throws -> DraftState {
        try await replayer.service.apply(DraftRequest(replay.key, step)).value
    }

    /// Makes an empty draft, also in the place of one that can't be used any more.
    private mutating func makeDraft() async throws {
        let choice = replayer.choice(replay.key.project)
        if choice == .nothing { return try await fail("The project keeps no events: its setting history is none.") }
        if let home = replayer.service.foreignHome(of: replay.key) {
            return try await fail("The leaderboard's scores are in the history of region \(home). Ask a node there.")
        }
        _ = try await carryOut(.make(replay.draft))
        replay.progress.attempt += 1
        replay.progress.place = .start
        (replay.progress.scoreCount, replay.progress.refusedCount) = (0, 0)
        replay.progress.exchangedVersion = nil
        replay.progress.followedVersion = try await carryOut(.follow(filter)).version
        replay.progress.isEnteringNews = false
        replay.progress.skipsDuplicates = true
        replay.progress.keepsAllScores = choice == .all
        replay.progress.stage = .filling
        try await save()
    }

    /// Whether the history has reached the beginning of the replay. Until then it would only take longer: it leaves the
    /// processor to commands, such as those that fill a draft.
    private func hasMark() async throws -> Bool {
        guard let version = replay.progress.followedVersion else { return true }
        var query = EventQuery(project: replay.key.project)
        (query.leaderboard, query.types) = (replay.key.id, [.leaderboardChanged])
        // Nodes may have other clocks.
        query.since = Timestamp(milliseconds: replay.progress.startedAt - 3_600_000)
        while true {
            let page = try await replayer.history.events(query)
            if page.events.contains(where: { $0.version ?? 0 >= version }) { return true }
            guard page.hasMore else { return false }
            query.after = page.end
        }
    }

    // MARK: Reading

    private mutating func read() async throws -> Bool {
        let start = replay
        var query = EventQuery(project: replay.key.project)
        (query.leaderboard, query.types, query.limit) = (replay.key.id, Self.types, Self.batchCount)
        var hasMore = true
        while hasMore, !Task.isCancelled, replay.progress.scoreCount < start.progress.scoreCount + Self.savedCount {
            let begun = ContinuousClock.now
            query.after = replay.progress.place
            let page = try await replayer.history.events(query)
            for (event, place) in zip(page.events, page.places) {
                if event.type.isScore {
                    if replay.progress.exchangedVersion == nil { try await take(event) }
                } else {
                    try await enterScores()
                    try await save()
                    if try await follow(event, at: place) { return true }
                }
                replay.progress.place = place
            }
            replay.progress.place = page.end
            hasMore = page.hasMore
            if hasMore { try? await Task.sleep(for: begun.duration(to: .now) * Self.restFactor) }
        }
        try await enterScores()
        let needsMark = replay.progress.stage == .filling || replay.progress.isExchanging
        if !hasMore, needsMark, replay.progress.followedVersion == nil {
            replay.progress.followedVersion = try await carryOut(.follow(filter)).version
        }
        if replay != start { try await save() }
        return hasMore
    }

    private mutating func take(_ event: EventDocument) async throws {
        replay.progress.scoreCount += 1
        guard batch.append(event, line: UInt64(replay.progress.scoreCount)) else { return }
        if let last = batch.last, !filter.admits(last.user, at: last.at) { return batch.removeLast() }
        if batch.count >= Self.batchCount { try await enterScores() }
    }

    private mutating func enterScores() async throws {
        if batch.count == 0 { return }
        let upload = "replay-\(replay.id)-\(replay.progress.attempt)"
        replay.progress.refusedCount += try await carryOut(.fill(batch, upload: upload)).refusedCount
        batch = SubmissionBatch()
    }

    /// Does with the draft what was done with the leaderboard. Returns true if reading must restart after it.
    private mutating func follow(_ event: EventDocument, at place: EventPlace) async throws -> Bool {
        let version = event.version
        if let exchanged = replay.progress.exchangedVersion {
            if event.type == .leaderboardReplaced, version == exchanged { replay.progress.exchangedVersion = nil }
            return false
        }
        let user = event.user.flatMap(EventDocument.name(of:)) ?? []
        switch event.type {
        case .entryRemoved: _ = try await carryOut(.remove(user: user))
        case .entryExpired where replay.draft.expiry.idleDays != nil: _ = try await carryOut(.remove(user: user))
        case .entryHidden, .entryShown:
            _ = try await carryOut(.setHidden(event.type == .entryHidden, user: user))
        case .groupChanged: if let membership = event.membership { _ = try await carryOut(.setGroup(membership)) }
        case .leaderboardCreated:
            replay.progress.hasBeginning = true
            // An earlier one had the same name.
            if replay.progress.scoreCount > 0 {
                _ = try await carryOut(.make(replay.draft))
                replay.progress.attempt += 1
                replay.progress.scoreCount = 0
            }
        case .leaderboardChanged:
            guard let followed = replay.progress.followedVersion, let version, version >= followed else { break }
            replay.progress.place = place
            if version == followed { replay.progress.stage = .ready }
            if version == followed, replay.progress.isExchanging {
                try await exchange(followed)
            } else {
                replay.progress.followedVersion = nil
            }
            try await save()
            return true
        default: break
        }
        return false
    }

    // MARK: Changing places

    /// Enters what has come since the leaderboard keeps new scores for the draft, and lets both change places.
    private mutating func exchange(_ version: UInt32) async throws {
        var mayHaveNews = replay.progress.isEnteringNews
        if !mayHaveNews {
            replay.current = try await replayer.service.describe(replay.key).value.definition
            replay.progress.isEnteringNews = true
            try await save()
        }
        do {
            while true {
                let state = try await carryOut(.adopt(version: version))
                mayHaveNews = true
                if state.version > 0 { return noteExchange(state.version) }
            }
        } catch ServiceError.refused(.versionConflict(let other)) {
            replay.progress.isEnteringNews = false
            replay.progress.followedVersion = nil
            guard mayHaveNews else { return }
            // The answer to an earlier attempt may have been lost.
            let there = try await replayer.service.describe(replay.key).value.definition
            if other == version + 1, there.hasSameRules(as: replay.draft) { return noteExchange(other) }
            // Nobody knows which of the new scores the draft has.
            replay.progress.stage = .new
        }
    }

    private mutating func noteExchange(_ version: UInt32) {
        if let former = replay.current { replay.draft = former }
        replay.current = nil
        replay.progress.isAdopted.toggle()
        replay.progress.isExchanging = false
        replay.progress.isEnteringNews = false
        replay.progress.followedVersion = nil
        replay.progress.exchangedVersion = version
        replayer.logger.notice(
            "\(replay.key) has other rules now, and \(replay.progress.scoreCount) scores were ranked")
    }
}

extension EventDocument {
    /// The version that an event about a definition names.
    fileprivate var version: UInt32? { details.split(separator: ":").last.flatMap { UInt32($0) } }
}

extension LeaderboardDefinition {
    fileprivate func hasSameRules(as other: LeaderboardDefinition) -> Bool {
        var other = other
        (other.version, other.expiry.idleSince) = (version, expiry.idleSince)
        other.clockOffsetMilliseconds = clockOffsetMilliseconds
        return self == other
    }
}
