internal import EventHistories
internal import Events
internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// The backlogs of one shard, and the later changes that their scores must be read with.
struct ShardBacklogs {
    private(set) var open: [String: FeedBacklog] = [:]
    private var stored: Set<FeedBacklog> = []
    /// The leaderboards as of each backlog's next record, as far as they were looked up.
    private var boards: [String: FeedBoards] = [:]
    /// Oldest first.
    private var formerBoards: [UInt32: [(record: UInt64, board: FeedBoard)]] = [:]
    /// Each player's last erasure.
    private var erasures: [String: (record: UInt64, operation: Int)] = [:]
    private var newNotes: [BacklogNote] = []
    private var gaps: [FeedGap] = []

    init() {}

    init(_ backlogs: [FeedBacklog], _ notes: [BacklogNote], at place: ShardPoint) {
        stored = Set(backlogs)
        for backlog in backlogs { open[backlog.project] = backlog }
        for note in notes { index(note) }
        // An older node has read on without taking notes.
        for backlog in backlogs where backlog.last != place.number { abandon(backlog.project) }
    }

    var hasChanges: Bool {
        !gaps.isEmpty || open.count != stored.count || !stored.allSatisfy { open[$0.project] == $0 }
    }

    // MARK: Deferring

    /// Does nothing if the project has a backlog.
    mutating func begin(_ backlog: FeedBacklog) {
        if open[backlog.project] == nil { open[backlog.project] = backlog }
    }

    mutating func extend(through record: UInt64) {
        for project in Array(open.keys) { open[project]?.last = record }
    }

    mutating func noteChanges(of decoder: EventDecoder, in record: UInt64) {
        if open.isEmpty { return }
        var changes = decoder.formerBoards.map { BacklogNote.Change.formerBoard($0.key, $0.value) }
        for (user, operation) in zip(decoder.erased, decoder.erasingOperations) where open[user.project] != nil {
            changes.append(.erasure(digest: PlayerDigest(of: user.name, in: user.project).text, operation: operation))
        }
        for note in changes.map({ BacklogNote($0, in: record) }) {
            newNotes.append(note)
            index(note)
        }
    }

    private mutating func index(_ note: BacklogNote) {
        switch note.change {
        case .formerBoard(let number, let board): formerBoards[number, default: []].append((note.record, board))
        case .erasure(let digest, let operation): erasures[digest] = (note.record, operation)
        }
    }

    // MARK: Draining

    struct Scores {
        var events: [FeedEvent]
        var reserve: [FeedEvent]
        var plays: [Play]
        var counts: [(project: String, count: Int)]
    }

    /// The score events of some projects in a record. Nil if the record is in none of their backlogs.
    ///
    /// Preconditions: the shard's place is stored, since leaderboards are looked up as of there. The caller has skipped
    /// no record that the log has of these backlogs.
    mutating func drain(_ entry: LogEntry, of projects: Set<String>, _ keeper: FeedKeeper) async throws(FeedError)
        -> Scores?
    {
        let number = entry.record.number
        var due = projects.compactMap { open[$0] }.filter { number >= $0.next }
        for backlog in due where number > backlog.last {
            abandon(backlog.project, until: keeper.environment.clock.now())
        }
        due.removeAll { number > $0.last }
        if due.isEmpty { return nil }
        var known = FeedBoards()
        for backlog in due {
            guard let own = boards.removeValue(forKey: backlog.project), backlog.next == number else { continue }
            if own.known.count > known.known.count { known = own }
        }
        var decoder = EventDecoder(entry.record, hash: entry.hash, choosing: keeper.feed.choice)
        decoder.scope = .onlyScores(of: Set(due.map(\.project)))
        let isWhole = try await keeper.decode(entry, with: &decoder, &known) { [formerBoards] in
            formerBoards[$0]?.first { $0.record >= number }?.board
        }
        _ = known.takeChanges()
        known.forgetIfMany()
        for var backlog in due {
            let project = backlog.project
            if number > backlog.next {
                let period = backlog.period(until: decoder.at ?? keeper.environment.clock.now())
                lose(FeedGap(records: backlog.next...number - 1, reason: .cut, project: project, period: period))
            }
            if !isWhole { lose(FeedGap(records: number...number, reason: .unreadable, project: project)) }
            (backlog.next, backlog.position) = (number + 1, LogPosition(entry.position.value + 1))
            backlog.since = decoder.at ?? backlog.since
            open[project] = number < backlog.last ? backlog : nil
            if number < backlog.last { boards[project] = known }
        }
        var scores = Scores(
            events: decoder.events, reserve: decoder.reserve, plays: decoder.plays,
            counts: decoder.scoreCounts.filter(\.isInScope).map { ($0.project, $0.count) })
        if !erasures.isEmpty { forgetErased(in: &scores, record: number) }
        return scores
    }

    private func forgetErased(in scores: inout Scores, record: UInt64) {
        func isErased(_ user: [UInt8]?, of project: String, after operation: Int) -> Bool {
            guard let user, let erasure = erasures[PlayerDigest(of: user, in: project).text] else { return false }
            return (erasure.record, erasure.operation) > (record, operation)
        }
        scores.events.removeAll { isErased($0.user, of: $0.key.project, after: $0.id.operation) }
        for (index, event) in scores.events.enumerated()
        where isErased(event.formerLeader, of: event.key.project, after: event.id.operation) {
            _ = scores.events[index].forget(event.formerLeader ?? [])
        }
        scores.reserve.removeAll { isErased($0.user, of: $0.key.project, after: $0.id.operation) }
        for (index, play) in scores.plays.enumerated() where isErased(play.user, of: play.key.project, after: 0) {
            // Like an import of the past, the score counts and leaves no trace of its player.
            scores.plays[index].reachedAt = Timestamp(seconds: 0)
        }
    }

    /// The log has no record of the backlog before a position.
    mutating func skip(_ project: String, to position: LogPosition) {
        if let known = open[project]?.position { open[project]?.position = max(known, position) }
    }

    mutating func releaseFromParent(_ project: String) { open[project]?.parent = nil }

    // MARK: Gaps

    mutating func abandon(_ project: String, _ reason: FeedGap.Reason = .cut, until end: Timestamp? = nil) {
        boards[project] = nil
        guard let backlog = open.removeValue(forKey: project), backlog.next <= backlog.last else { return }
        let period = end.map(backlog.period)
        lose(FeedGap(records: backlog.next...backlog.last, reason: reason, project: project, period: period))
    }

    mutating func abandonAll(_ reason: FeedGap.Reason) {
        for project in open.keys.sorted() { abandon(project, reason) }
        (formerBoards, erasures, newNotes) = ([:], [:], [])
    }

    mutating func lose(_ gap: FeedGap) {
        if let last = gaps.lastIndex(where: { $0.project == gap.project && $0.reason == gap.reason }),
            gaps[last].records.upperBound + 1 == gap.records.lowerBound
        {
            gaps[last].merge(gap)
        } else {
            gaps.append(gap)
        }
    }

    // MARK: Storing

    mutating func moveChanges(to part: inout FeedPart) {
        swap(&part.scoreGaps, &gaps)
        if open.isEmpty, stored.isEmpty { return }
        let current = Set(open.values)
        part.backlogs = BacklogUpdate(from: stored, to: current, adding: open.isEmpty ? [] : newNotes)
        (stored, newNotes) = (current, [])
        let needed = current.map(\.next).min() ?? .max
        erasures = erasures.filter { $0.value.record >= needed }
        formerBoards = formerBoards.mapValues { $0.filter { $0.record >= needed } }.filter { !$0.value.isEmpty }
    }
}

extension FeedBacklog {
    fileprivate func period(until end: Timestamp) -> ClosedRange<Timestamp> { since...max(since, end) }
}
