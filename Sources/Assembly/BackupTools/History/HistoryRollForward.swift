import NodeRuntime
import BackupStorage
import ControlPlane
import EventHistories
import Events
import Leaderboards
import NodeCalls
import SQLDatabases
import ShardEngine
import ShardModel
import StoragePorts
import Tenancy

/// Feeds a restored history with the records that came after its snapshot.
///
/// All of them count for analytics and erasures. They only yield the events that the loaded changes didn't have.
struct HistoryRollForward {
    private static let eventCountMax = 10_000
    private static let playCountMax = 50_000
    /// Encoded transactions may wait, because the database counts visits in bursts. A burst takes as long as
    /// encoding 3 to 4 million scores, and a shorter queue would leave a core idle.
    private static let waitingCountMax = 512
    /// A larger transaction waits alone.
    private static let waitingByteCountMax = 128 << 20

    /// The progress in one shard.
    private struct Reading {
        var next: UInt64
        /// That of the record before, if it is known.
        var hash: ChainHash?
        var boards = FeedBoards()
        /// Nil after a gap: the leaderboards then come from a checkpoint instead of the snapshot.
        var notes: [BacklogNote]?
    }

    private let history: SQLHistory
    private let counted: FeedCoverage
    private let stored: FeedCoverage
    private let projects: AccessDirectory?
    private let say: @Sendable (String) -> Void
    private var readings: [ShardID: Reading] = [:]
    private var parts: [ShardID: FeedPart] = [:]
    private var placed: Set<ShardID>
    private var eventCount = 0
    private var playCount = 0
    /// Transactions run while the next ones are prepared. Each waits for the one before, and `run` for all.
    private var storing: [(task: Task<Void, any Error>, byteCount: Int)] = []
    /// The last erasure of each player. Every shard logs it, so it is applied once, after all of them.
    private var erasures: [ErasedUser: Timestamp] = [:]

    /// - Parameters:
    ///   - counted: the coverage of the snapshot
    ///   - stored: the coverage of the events
    init(
        _ history: SQLHistory, counted: FeedCoverage, stored: FeedCoverage, projects: AccessDirectory?,
        say: @escaping @Sendable (String) -> Void
    ) {
        (self.history, self.counted, self.stored, self.projects, self.say) = (history, counted, stored, projects, say)
        placed = Set(stored.places.keys)
    }

    mutating func run(
        to ends: [ShardID: RestoredEnd], from backup: BackupDirectory, _ manifest: BackupManifest, pending: FileSeal
    ) async throws {
        do {
            try await feed(to: ends, from: backup, manifest, pending: pending)
        } catch {
            for (task, _) in storing { task.cancel() }
            _ = await storing.last?.task.result
            throw error
        }
        try await storing.last?.task.value
        try await history.finishErasures()
    }

    private mutating func feed(
        to ends: [ShardID: RestoredEnd], from backup: BackupDirectory, _ manifest: BackupManifest, pending: FileSeal
    ) async throws {
        for (id, end) in ends where counted.next(in: id) <= end.record {
            let (next, place) = (counted.next(in: id), counted.place(of: id))
            let notes = try await history.backlogNotes(of: id)
            readings[id] = Reading(next: next, hash: next > place.number ? place.hash : nil, notes: notes)
        }
        let file = try HistoryFile(pending, in: backup)
        while let entry = try file.nextRecord() {
            if entry.record.number <= ends[entry.record.shard]?.record ?? 0 { try await take(entry) }
        }
        var progress = RestoreProgress("Rolling the history forward", of: manifest.shards.count, "shards", say)
        for shard in manifest.shards {
            try await read(shard, through: ends[ShardID(shard.shard)]?.record ?? 0, from: backup)
            progress.advance()
        }
        try await flush()
        let erased = erasures.map { ErasedUser(project: $0.project, name: $0.name, at: $1) }
        change(ShardID(0)) { $0.erased = erased }
        try await flush()
    }

    private mutating func read(_ shard: ShardBackup, through end: UInt64, from backup: BackupDirectory) async throws {
        let id = ShardID(shard.shard)
        defer { readings[id] = nil }
        while let start = readings[id]?.next, start <= end {
            for log in shard.logs where log.last >= start && log.first <= end {
                let file = try backup.records(log)
                file.trustsChain = true
                while let entry = try file.next(), entry.record.number <= end { try await take(entry) }
            }
            guard let next = readings[id]?.next, next <= end else { return }
            var reading = Reading(next: end + 1)
            if let checkpoint = shard.checkpoints.first(where: { (next...end).contains($0.number) }) {
                reading.next = checkpoint.number + 1
                reading.boards = try backup.checkpoint(checkpoint, of: id).feedBoards()
            }
            try await lose(next...reading.next - 1, of: id)
            readings[id] = reading
        }
    }

    /// Ignores a record that doesn't continue those that were read.
    private mutating func take(_ entry: LogEntry) async throws {
        let (record, id) = (entry.record, entry.record.shard)
        guard var reading = readings.removeValue(forKey: id) else { return }
        defer { readings[id] = reading }
        if reading.notes != nil, reading.next < record.number, record.number <= counted.place(of: id).number + 1 {
            // The log was cut within a backlog.
            try await lose(reading.next...record.number - 1, of: id)
            reading = Reading(next: record.number, notes: reading.notes)
        }
        guard record.number == reading.next, record.previousHash == reading.hash ?? record.previousHash else { return }
        (reading.next, reading.hash) = (record.number + 1, entry.hash)

        let (uncounted, unstored) = (counted.deferredProjects(in: record), stored.deferredProjects(in: record))
        var events: EventDecoder?
        var (scope, backlogPlays) = (EventScope(deferred: uncounted), [Play]())
        if unstored != [], unstored != uncounted {
            var copy = reading
            events = try await decode(entry, in: EventScope(deferred: unstored), withEvents: true, &copy)
            // The scores of a backlog needn't be decoded again for their plays.
            if uncounted == nil, let unstored, let events {
                (scope, backlogPlays) = (.allButScores(of: unstored), events.plays)
            }
        }
        let decoder = try await decode(entry, in: scope, withEvents: unstored == uncounted, &reading)
        if unstored == uncounted { events = decoder }
        for user in decoder.erased {
            let (player, time) = (ErasedUser(project: user.project, name: user.name), user.at ?? SystemClock().now())
            erasures[player] = max(time, erasures[player] ?? time)
        }
        change(id) { [projects] part in
            part.events += events?.events ?? []
            part.reserve += events?.reserve ?? []
            for plays in [backlogPlays, decoder.plays] {
                part.plays.add(plays, at: .start) { projects?.timeZone(of: $0) ?? .utc }
            }
        }
        eventCount += events.map { $0.events.count + $0.reserve.count } ?? 0
        playCount += backlogPlays.count + decoder.plays.count
        if eventCount >= Self.eventCountMax || playCount >= Self.playCountMax { try await flush() }
    }

    private mutating func decode(
        _ entry: LogEntry, in scope: EventScope, withEvents: Bool, _ reading: inout Reading
    ) async throws -> EventDecoder {
        var decoder = EventDecoder(entry, onlyScoresOf: nil, projects)
        (decoder.scope, decoder.makesScoreEvents) = (scope, withEvents)
        do {
            try await decoder.decode(&reading.boards) { [notes = reading.notes] in
                try await board($0, before: entry.record, notes)
            }
        } catch is ReplayError {
            // As in the feed. The shard has applied the record, so the restore goes on.
            let gap = FeedGap(records: entry.record.number...entry.record.number, reason: .unreadable)
            change(entry.record.shard) { $0.scoreGaps.append(gap) }
        }
        _ = reading.boards.takeChanges()
        return decoder
    }

    private func board(_ number: UInt32, before record: LogRecord, _ notes: [BacklogNote]?) async throws -> FeedBoard? {
        guard let notes else { return nil }
        for note in notes where note.record >= record.number {
            if case .formerBoard(number, let former) = note.change { return former }
        }
        return try await history.board(number, of: record.shard)
    }

    /// Notes gaps for records that the backup lacks, unless their events are there.
    private mutating func lose(_ records: ClosedRange<UInt64>, of id: ShardID) async throws {
        func gap(_ first: UInt64, _ last: UInt64, of project: String?) -> FeedGap? {
            guard first <= last, records.overlaps(first...last) else { return nil }
            return FeedGap(records: records.clamped(to: first...last), reason: .cut, project: project)
        }
        let whole = gap(stored.place(of: id).number + 1, .max, of: nil)
        let scores = (stored.backlogs[id] ?? []).compactMap { gap($0.next, $0.last, of: $0.project) }
        say("Warning: the history lacks records \(records.lowerBound) to \(records.upperBound) of shard \(id).")
        change(id) { part in
            part.gap = whole
            part.scoreGaps += scores
        }
        try await flush()
    }

    /// The part doesn't move the shard's place, which is replaced at the end of the restore.
    private mutating func change(_ id: ShardID, _ body: (inout FeedPart) -> Void) {
        let place = stored.place(of: id)
        let empty = FeedPart(shard: id, after: placed.contains(id) ? place : nil, place: place)
        body(&parts[id, default: empty])
    }

    private mutating func flush() async throws {
        if parts.isEmpty { return }
        try Task.checkCancellation()
        let (byteCount, store) = history.prepare(Array(parts.values), at: SystemClock().now())
        while !hasRoom(for: byteCount) { try await storing.removeFirst().task.value }
        let task = Task { [previous = storing.last?.task] in
            try await previous?.value
            try Task.checkCancellation()
            try await store()
        }
        storing.append((task, byteCount))
        placed.formUnion(parts.keys)
        (parts, eventCount, playCount) = ([:], 0, 0)
    }

    private func hasRoom(for byteCount: Int) -> Bool {
        let total: Int = storing.reduce(byteCount) { $0 + $1.byteCount }
        return storing.isEmpty || storing.count < Self.waitingCountMax && total <= Self.waitingByteCountMax
    }
}

extension EventDecoder {
    /// For a record of a backup, by the projects' current settings.
    init(_ entry: LogEntry, onlyScoresOf deferred: Set<String>?, _ projects: AccessDirectory?) {
        self.init(entry.record, hash: entry.hash) {
            ProjectID($0).flatMap { projects?.historyChoice(of: $0) } ?? .changes
        }
        scope = EventScope(deferred: deferred)
    }
}

extension EventScope {
    /// - Parameter deferred: see `FeedCoverage.deferredProjects`
    fileprivate init(deferred: Set<String>?) { self = deferred.map { EventScope.onlyScores(of: $0) } ?? .all }
}
