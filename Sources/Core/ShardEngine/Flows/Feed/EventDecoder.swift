package import Leaderboards
package import ShardModel

/// Makes the events of a record.
///
/// Pure: the same record gives the same events. Records name leaderboards by their numbers, and the layout of some
/// operations depends on the definition, so `decode` stops at a leaderboard that isn't in `boards` yet.
package struct EventDecoder: Sendable {
    private let record: LogRecord
    private let chain: UInt32
    /// Which scores of a project become events.
    let choice: @Sendable (_ project: String) -> HistoryChoice
    package var scope = EventScope.all
    /// False if scores are only wanted as plays.
    package var makesScoreEvents = true
    /// The time of the record. Nil if it has no operations.
    package private(set) var at: Timestamp?
    private var lastScored: ScoredBoard?
    /// The set of the last `AdoptedEntryOperation`.
    var namedSet: ScoredBoard?
    /// The removals and reviews of each project so far.
    private var frequentCounts: [String: Int] = [:]
    private var offset = 0
    private var operation = 0
    /// The index of the first event that a `FormerLeaderOperation` can refer to.
    var recentStart = 0
    var causes = CauseTracker()
    package internal(set) var events: [FeedEvent] = []
    package internal(set) var plays: [Play] = []
    /// Scores that changed nothing and aren't events, but that a strike may fall back to.
    package private(set) var reserve: [FeedEvent] = []
    /// A strike waits for the history to reach this record.
    package private(set) var isAwaited = false
    /// People whose earlier events must be removed.
    package private(set) var erased: [ErasedUser] = []
    /// The place of each erasure in the record.
    package private(set) var erasingOperations: [Int] = []
    /// The leaderboards that the record changes or deletes, as they were before.
    package private(set) var formerBoards: [UInt32: FeedBoard] = [:]
    /// The operations that may have score events, by project.
    package private(set) var scoreCounts: [(project: String, count: Int, isInScope: Bool)] = []
    /// Whether a score was made under another definition than the one it was decoded with.
    package private(set) var hasOtherVersion = false
    /// The step of a division that the record has.
    package private(set) var division: Division?
    /// Whether leaderboards have left for another shard or region, or arrived from one.
    package private(set) var completesMove = false
    /// Set it to collect the steps of atomic submissions and crossings.
    package var jointSteps: JointStepFinder?

    /// - Parameter hash: the chain hash after the record
    package init(
        _ record: LogRecord, hash: ChainHash,
        choosing choice: @escaping @Sendable (_ project: String) -> HistoryChoice = { _ in .all }
    ) {
        self.record = record
        self.choice = choice
        // The first digits of the hash as it is printed.
        chain = UInt32(truncatingIfNeeded: hash.high.byteSwapped >> 32)
    }

    /// Continues to the end of the record and returns nil, or returns the number of a leaderboard that `boards` must
    /// learn before the next call.
    package mutating func decode(_ boards: inout FeedBoards) throws(ReplayError) -> UInt32? {
        guard record.kind == .data else { return nil }
        do throws(ReplayError) {
            try record.payload.withBytes { payload throws(ReplayError) in try decode(payload, &boards) }
        } catch {
            guard case .unknownLeaderboard(let number) = error, !boards.isKnown(number) else { throw error }
            return number
        }
        return nil
    }

    private mutating func decode(_ payload: UnsafeRawBufferPointer, _ boards: inout FeedBoards) throws(ReplayError) {
        if at == nil { try readHeader(payload) }
        var reader = ByteReader(UnsafeRawBufferPointer(rebasing: payload[offset...]))
        let start = offset
        while !reader.isAtEnd {
            let countBefore = events.count
            do {
                let tag: UInt8 = try reader.read()
                guard let tag = OperationTag(rawValue: tag) else { throw ReplayError.unknownOperation(tag) }
                if tag != .formerLeader { recentStart = countBefore }
                try decode(tag, from: &reader, &boards)
            } catch {
                if error is ReplayError { events.removeSubrange(countBefore...) }
                throw ReplayError(error)
            }
            offset = start + reader.offset
            operation += 1
        }
    }

    private mutating func readHeader(_ payload: UnsafeRawBufferPointer) throws(ReplayError) {
        if let version = payload.first, version > PayloadHeader.version { throw .unknownPayload(version) }
        var reader = ByteReader(payload)
        do throws(ByteReader.Problem) { at = try PayloadHeader(from: &reader).time } catch { throw .malformed(error) }
        offset = reader.offset
    }

    private mutating func decode(
        _ tag: OperationTag, from reader: inout ByteReader, _ boards: inout FeedBoards
    ) throws {
        switch tag {
        case .define:
            let define = try DefineOperation(from: &reader)
            guard !define.definition.isPlainSet else { return boards.learn(define.leaderboard, nil) }
            let board = FeedBoard(key: define.key, definition: define.definition)
            change(define.leaderboard, to: board, in: &boards)
            add(.leaderboardCreated, of: board, .definition(version: define.definition.version))
        case .redefine, .reschedule:
            let redefine = try RedefineOperation(from: &reader)
            guard let old = try boards.board(redefine.leaderboard) else { return }
            let board = FeedBoard(key: old.key, definition: redefine.definition)
            change(redefine.leaderboard, to: board, in: &boards)
            add(.leaderboardChanged, of: board, .definition(version: redefine.definition.version))
        case .deleteLeaderboard:
            let number = UInt32(truncatingIfNeeded: try reader.readVarint())
            jointSteps?.readDeletion(of: number)
            guard let board = try boards.board(number) else { return }
            change(number, to: nil, in: &boards)
            add(.leaderboardDeleted, of: board, .deletion)
        case .trash:
            let operation = try TrashOperation(from: &reader)
            guard let old = try boards.board(operation.leaderboard) else { return }
            let board = FeedBoard(key: operation.newKey(for: old.key), definition: old.definition)
            change(operation.leaderboard, to: board, in: &boards)
            // The side in the trash has no events.
            add(.leaderboardDeleted, of: old, .deletion)
            add(.leaderboardCreated, of: board, .undeletion(version: board.definition.version))
        case .openSeason, .openBackfill: try openSeason(try OpenSeasonOperation(from: &reader, tag), boards)
        case .closeSeason, .sealSeason, .sealBackfill, .sealWithIdentity: try closeSeason(tag, from: &reader, boards)
        case .submit: try readSubmission(from: &reader, boards, goesByTime: false)
        case .submitByTime, .submitLate: try readSubmission(from: &reader, boards, goesByTime: true)
        case .removeEntry:
            let removal = try RemovalOperation(from: &reader)
            let content = FeedEvent.Content.removal(FeedEvent.Removal(user: Array(removal.user)))
            try addFrequent(.entryRemoved, on: removal.leaderboard, content, boards)
        case .withdraw:
            let withdrawal = try WithdrawalOperation(from: &reader) { number throws(ReplayError) in
                guard let board = try boards.board(number) else { throw .unknownLeaderboard(number) }
                return board.types
            }
            // No event may name an erased person, so only the end of the erasure makes one.
            guard withdrawal.reach != .person, let board = try boards.board(withdrawal.leaderboard) else { return }
            var removal = FeedEvent.Removal(
                user: Array(withdrawal.user), score: withdrawal.loss?.score, rank: withdrawal.loss?.rank)
            if withdrawal.reach == .expired, board.definition.clockOffsetMilliseconds != 0 {
                removal.testTime = at.map(board.definition.time)
            }
            let type: EventType = withdrawal.reach == .expired ? .entryExpired : .entryRemoved
            try addFrequent(type, on: withdrawal.leaderboard, .removal(removal), boards)
        case .mark:
            let mark = try MarkOperation(from: &reader)
            guard let board = try boards.board(mark.leaderboard) else { return }
            add(mark.mark == 0 ? .entryShown : .entryHidden, of: board, .mark(user: Array(mark.user)))
        case .hiding:
            let hiding = try HidingOperation(from: &reader)
            guard hiding.isAnnounced, let board = try boards.board(hiding.leaderboard) else { return }
            add(hiding.marks == 0 ? .entryShown : .entryHidden, of: board, .mark(user: hiding.user))
        case .review:
            let logged = try ReviewOperation(from: &reader)
            guard logged.change == .open else { return }
            try addFrequent(.reviewOpened, on: logged.leaderboard, .review(logged.review), boards)
        case .leader: try read(try LeaderOperation(from: &reader), boards)
        case .formerLeader: read(try FormerLeaderOperation(from: &reader))
        case .receipt: _ = try ReceiptOperation(from: &reader)
        case .dropSnapshot, .dropSeason:
            let drop = try DropSeasonOperation(from: &reader, tag)
            guard let board = try boards.board(drop.leaderboard) else { return }
            add(
                .seasonRemoved, board: place(of: drop.window, in: board), of: board,
                .seasonRemoved(window: drop.window, season: drop.season))
        case .draft:
            let operation = try DraftOperation(from: &reader)
            guard case .exchange(let definition, _, _) = operation.change,
                let old = try boards.board(operation.leaderboard)
            else { return }
            let board = FeedBoard(key: old.key, definition: definition)
            change(operation.leaderboard, to: board, in: &boards)
            add(.leaderboardReplaced, of: board, .definition(version: definition.version))
        case .exchange:
            let exchange = try ExchangeOperation(from: &reader)
            guard let old = try boards.board(exchange.leaderboard), let draft = try boards.board(exchange.draft) else {
                return
            }
            var definition = draft.definition
            definition.version = exchange.version
            let board = FeedBoard(key: old.key, definition: definition)
            change(exchange.leaderboard, to: FeedBoard(key: draft.key, definition: old.definition), in: &boards)
            change(exchange.draft, to: board, in: &boards)
            add(.leaderboardReplaced, of: board, .definition(version: exchange.version))
        case .move:
            read(try MoveOperation(from: &reader))
            lastScored = nil
            try ArrivedBoards.read(try reader.readRun(), into: &boards)
        case .restore:
            let number = try RestoreOperation(from: &reader).announced
            lastScored = nil
            try ArrivedBoards.read(try reader.readRun(), into: &boards)
            guard number != 0, let board = try boards.board(number) else { return }
            add(.leaderboardCreated, of: board, .undeletion(version: board.definition.version))
        case .settle:
            let settling = try SettleOperation(from: &reader)
            guard let board = try boards.board(settling.leaderboard) else { return }
            add(.seasonSettled, of: board, .seasonSettled(settling.settled), identity: settling.identity)
        case .settleLevel:
            let settling = try SettleLevelOperation(from: &reader)
            guard let board = try boards.board(settling.leaderboard) else { return }
            let type = settling.settled.scope.eventTypes.settled
            add(type, of: board, .seasonSettled(settling.settled), identity: settling.identity)
        case .conclude:
            let conclusion = try ConcludeOperation(from: &reader)
            guard let board = try boards.board(conclusion.leaderboard) else { return }
            add(.resultSettled, of: board, .resultSettled(conclusion.result), identity: conclusion.identity)
        case .upgradeClaim:
            let change = try UpgradeOperation(from: &reader)
            guard let board = try boards.board(change.leaderboard) else { return }
            let type = change.upgrade.claim.reward.scope.eventTypes.upgraded
            add(type, of: board, .upgrade(user: change.user, season: change.season, change.upgrade))
        case .claim:
            let claimed = try ClaimOperation(from: &reader)
            guard let board = try boards.board(claimed.leaderboard) else { return }
            let type = claimed.claim.reward.scope.eventTypes.claimed
            add(type, of: board, .claim(user: claimed.user, season: claimed.season, claimed.claim))
        case .strike:
            let strike = try StrikeOperation(from: &reader)
            guard let board = try boards.board(strike.leaderboard) else { return }
            add(
                strike.result.subject.struckAt == nil ? .scoreRestored : .scoreStruck, of: board, .strike(strike.result)
            )
        case .requestArchive: _ = try RequestArchiveOperation(from: &reader)
        case .postponeExpiry: _ = try PostponeExpiryOperation(from: &reader)
        case .clearedEntries: _ = try ClearedEntriesOperation(from: &reader)
        case .moveAttachment: _ = try MoveAttachmentOperation(from: &reader)
        case .cleanUp: _ = try CleanupOperation(from: &reader)
        case .run: _ = try RunOperation(from: &reader)
        case .detach: _ = try DetachOperation(from: &reader)
        case .unchangedRun: _ = try UnchangedRunOperation(from: &reader)
        case .dropRuns: _ = try DropRunsOperation(from: &reader)
        case .contacts: _ = try ContactsOperation(from: &reader)
        case .freeValues: _ = try FreeValuesOperation(from: &reader)
        case .dropKeyAccount: _ = try reader.readRun()
        case .feedBarrier: isAwaited = true
        case .attach: _ = try AttachOperation(from: &reader)
        case .tie:
            let tie = try TieOperation(from: &reader)
            jointSteps?.read(tie)
        case .cause: causes.cause = try EventCause(from: &reader)
        case .membership:
            let change = try MembershipOperation(from: &reader)
            guard let board = try boards.board(change.leaderboard) else { return }
            add(
                .groupChanged, of: board,
                .membership(
                    GroupMembership(user: change.user, dimension: change.dimension, group: change.group, at: change.at))
            )
        case .adoptedEntry: try read(try AdoptedEntryOperation(from: &reader))
        case .setEvent: try readSetEvent(from: &reader)
        case .user: read(try UserOperation(from: &reader))
        // Its event comes when it is sealed.
        case .endSeason: _ = try EndSeasonOperation(from: &reader)
        // Nothing that a person would call an event.
        case .setEntry:
            _ = try SetEntryOperation(from: &reader)
            _ = try reader.readVarint()
        case .setEntries: try SetEntriesOperation.skip(in: &reader)
        case .changeValue:
            let change = try ValueOperation(from: &reader)
            jointSteps?.read(change)
        case .rename:
            let rename = try RenameOperation(from: &reader)
            boards.learn(rename.newNumber, nil)
            jointSteps?.read(rename)
        case .adoption: _ = try AdoptionOperation(from: &reader)
        case .unmark: _ = try UnmarkOperation(from: &reader)
        case .reviewRules: _ = try ReviewRulesOperation(from: &reader)
        case .derive: _ = try DeriveOperation(from: &reader)
        case .rewrite: _ = try RewriteOperation(from: &reader)
        case .trim: _ = try TrimOperation(from: &reader)
        case .note:
            let note = try NoteOperation(from: &reader)
            try jointSteps?.read(note)
            if note.key == Note.lineageKey, let board = boards.known[note.leaderboard] ?? nil { markClear(of: board) }
        case .setDeadline: _ = try DeadlineOperation(from: &reader)
        case .advanceUpload: _ = try UploadOperation(from: &reader)
        case .reportUsage: _ = try ReportOperation(from: &reader)
        case .orderByTime: _ = try reader.readVarint()
        }
    }

    private mutating func change(_ number: UInt32, to board: FeedBoard?, in boards: inout FeedBoards) {
        if formerBoards[number] == nil, let former = boards.known[number] { formerBoards[number] = former }
        boards.change(number, to: board)
        lastScored = nil
    }

    mutating func add(
        _ type: EventType, board place: Int = 0, of board: FeedBoard, _ content: FeedEvent.Content,
        identity: String? = nil
    ) {
        if board.hasEvents { add(type, board: place, of: board.key, content, identity: identity) }
    }

    private mutating func add(
        _ type: EventType, board place: Int = 0, of key: LeaderboardKey, _ content: FeedEvent.Content,
        identity: String? = nil
    ) {
        guard scope.includesOthers, choice(key.project) != .nothing else { return }
        var event = event(type, board: place, of: key, content)
        event.id.seasonIdentity = identity
        events.append(event)
    }

    /// Precondition: the record's header was read.
    func event(_ type: EventType, board place: Int = 0, of key: LeaderboardKey, _ content: FeedEvent.Content)
        -> FeedEvent
    {
        let id = EventID(
            shard: record.shard, record: record.number, operation: operation, type: type, board: place, chain: chain)
        var event = FeedEvent(id: id, at: at!, key: key, content: content)
        causes.identify(&event)
        return event
    }

    private mutating func read(_ operation: MoveOperation) {
        switch operation {
        case .divide(let step):
            division = step
            if step.stage == .divided || step.stage == .opened { completesMove = true }
        case .moveHome(let move): if move.stage == .left { completesMove = true }
        case .unpack(let label): if label.attempt == 0 { completesMove = true }
        case .receive, .relay: break
        }
    }

    /// All shards have such an operation. One of them makes the event.
    private mutating func read(_ operation: UserOperation) {
        let user = Array(operation.user)
        if operation.kind == .erase {
            erased.append(ErasedUser(project: operation.project, name: user, at: at))
            erasingOperations.append(self.operation)
            events.forget(erased.last!)
            reserve.forget(erased.last!)
        }
        guard operation.isTold else { return }
        let key = LeaderboardKey(project: operation.project, id: "")
        switch operation.kind {
        case .ban: add(.userHidden, of: key, .mark(user: user))
        case .pardon: add(.userShown, of: key, .mark(user: user))
        case .erase: add(.userErased, of: key, .erasure(user: user))
        }
    }
}

// Seasons.
extension EventDecoder {
    private mutating func openSeason(_ opening: OpenSeasonOperation, _ boards: FeedBoards) throws {
        guard let board = try boards.board(opening.leaderboard) else { return }
        let season = Season(id: opening.season, start: opening.start, end: opening.end.orNil)
        add(
            .seasonOpened, board: place(of: opening.window, in: board), of: board,
            .seasonOpened(window: opening.window, season, isBackfill: opening.isBackfill))
    }

    private mutating func closeSeason(
        _ tag: OperationTag, from reader: inout ByteReader, _ boards: FeedBoards
    ) throws {
        var closing = try CloseSeasonOperation(from: &reader)
        guard let board = try boards.board(closing.leaderboard) else { return }
        if tag != .closeSeason { try closing.readRest(of: tag, from: &reader, board.types) }
        add(
            .seasonClosed, board: place(of: closing.window, in: board), of: board,
            .seasonClosed(
                FeedEvent.End(
                    window: closing.window, season: closing.season, entryCount: closing.entryCount,
                    content: closing.content, first: closing.first, isBackfill: closing.isBackfill)),
            identity: closing.identity)
    }

    /// A window that was removed from the definition still has seasons to be closed.
    func place(of window: String, in board: FeedBoard) -> Int {
        (board.definition.windows.firstIndex { $0.name == window } ?? 254) + 1
    }
}

// Scores.
extension EventDecoder {
    private static let plainSetTypes = LeaderboardDefinition.plainSet.columns.map(\.type)

    /// Nil for a plain sorted set.
    mutating func scored(_ number: UInt32, _ boards: FeedBoards) throws(ReplayError) -> ScoredBoard? {
        if let lastScored, lastScored.number == number { return lastScored }
        guard let board = try boards.board(number) else { return nil }
        lastScored = scored(number, board)
        return lastScored
    }

    mutating func scored(_ number: UInt32, _ board: FeedBoard) -> ScoredBoard {
        let project = board.key.project
        let choice = board.hasEvents ? choice(project) : .nothing
        let index = choice == .nothing ? nil : scoreCounts.firstIndex { $0.project == project } ?? scoreCounts.count
        if index == scoreCounts.count { scoreCounts.append((project, 0, scope.includesScores(of: project))) }
        return ScoredBoard(number, board, choice: choice, countIndex: index)
    }

    /// Returns whether the score's events are wanted.
    mutating func countScore(on board: ScoredBoard) -> Bool {
        guard let index = board.countIndex else { return false }
        scoreCounts[index].count += 1
        return scoreCounts[index].isInScope
    }

    /// Beyond this many in one record, a project's removals and reviews are score events. That depends on the record
    /// alone, so every reading agrees. Stored backlogs and gaps rely on the number.
    private static let rareCountMax = 4

    private mutating func addFrequent(
        _ type: EventType, on number: UInt32, _ content: FeedEvent.Content, _ boards: FeedBoards
    ) throws(ReplayError) {
        if let scored = try scored(number, boards) { addFrequent(type, on: scored, content) }
    }

    mutating func addFrequent(_ type: EventType, on scored: ScoredBoard, _ content: FeedEvent.Content) {
        guard scored.countIndex != nil else { return }
        let key = scored.board.key
        if type != .entryExpired, frequentCounts[key.project, default: 0] < Self.rareCountMax {
            frequentCounts[key.project, default: 0] += 1
            add(type, of: key, content)
        } else if countScore(on: scored) {
            events.append(event(type, of: key, content))
        }
    }

    private mutating func readSubmission(
        from reader: inout ByteReader, _ boards: FeedBoards, goesByTime: Bool
    ) throws {
        var ahead = reader
        let found = try scored(UInt32(truncatingIfNeeded: try ahead.readVarint()), boards)
        let submission = try SubmissionOperation(from: &reader) { _ in found?.types ?? Self.plainSetTypes }
        guard let scored = found else {
            // A score that was sent to a plain sorted set over HTTP. Such a set is never ordered by time.
            if goesByTime { throw ReplayError.unknownLeaderboard(submission.leaderboard) }
            _ = try SubmissionOutcome(from: &reader, types: Self.plainSetTypes, windows: [])
            return
        }
        if submission.version != scored.version { hasOtherVersion = true }
        if submission.hasLevelEvents { return try readOutcome(of: submission, onLevel: scored, from: &reader) }
        if causes.cause != .absent, scored.board.hasEvents { causes.countScore() }
        guard countScore(on: scored), let at else {
            try SubmissionOutcome.skip(in: &reader, columnCount: scored.types.count)
            for _ in scored.dimensions.indices where goesByTime { _ = try reader.readRun() }
            return
        }
        let outcome = try SubmissionOutcome(from: &reader, types: scored.types, windows: scored.windows)
        var dimensions: [FeedEvent.Dimension] = []
        for name in scored.dimensions where goesByTime {
            let value = String(decoding: try reader.readRun(), as: UTF8.self)
            if !value.isEmpty { dimensions.append(FeedEvent.Dimension(name: name, value: value)) }
        }
        let isChange = outcome.isAccepted || outcome.windows.contains(where: \.accepted)
        let user = Array(submission.user)
        plays.append(
            Play(
                scored.board.key, user: user, arrivedAt: at, reachedAt: submission.at, isChange: isChange,
                isFirst: outcome.isAccepted && outcome.previousScore == nil))
        guard makesScoreEvents else { return }
        let isEvent = isChange || scored.choice == .all
        let runDimensions = scored.hasRunDimensions ? submission.runDimensions(of: scored.board.definition) : nil
        guard isEvent || outcome.isReserveScore || runDimensions?.isEmpty == false else { return }
        var run = FeedEvent.Scored(
            user: user, submitted: submission.score, reachedAt: submission.at, outcome: outcome,
            metadata: Array(submission.metadata), dimensions: dimensions)
        run.addTerms(of: submission)
        run.runDimensions = runDimensions
        run.rankingsOff = scored.rankingsOff
        let event = event(isChange ? .scoreChanged : .scoreKept, of: scored.board.key, .score(run))
        if isEvent { events.append(event) } else { reserve.append(event) }
        // Nobody else sees the place of a hidden member.
        if isChange, !outcome.isHidden { addLeads(of: run, on: scored.board) }
    }
}

extension FeedBoards {
    /// Throws `unknownLeaderboard` if it has to be looked up first.
    package func board(_ number: UInt32) throws(ReplayError) -> FeedBoard? {
        guard let board = known[number] else { throw .unknownLeaderboard(number) }
        return board
    }
}
