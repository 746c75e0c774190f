package import StoragePorts
package import Leaderboards
package import ShardModel
internal import EventHistories
internal import Events
internal import NIOPosix
import NodeCalls
internal import ShardEngine

/// The progress of the feed in one shard's records, with the events that aren't stored yet.
struct FeedShard {
    /// The last record whose events are stored. Nil if the reader doesn't know the shard yet.
    private(set) var place: ShardPoint?
    /// The last record that was read.
    private(set) var latest: ShardPoint
    var backlogs = ShardBacklogs()
    private(set) var boards = FeedBoards()
    private var events: [FeedEvent] = []
    private var reserve: [FeedEvent] = []
    private var plays = PlayTally()
    private var erased: [ErasedUser] = []
    /// The records that can't be read any more between `place` and `latest`.
    private(set) var gap: FeedGap?
    private var unreadable: ClosedRange<UInt64>?
    /// The events of records up to this one are stored, although the reader goes on from an earlier one.
    private var toldThrough: UInt64 = 0

    /// The record of another shard whose events must be stored first.
    var parent: FeedBacklog.Parent?
    /// Whether children or a strike wait for this shard's place.
    private var isAwaited = false
    private var needsSorting = false

    init(place: ShardPoint) {
        self.place = place
        latest = place
    }

    /// A shard that the reader doesn't know yet.
    init(beginningAt foundation: FeedFoundation) {
        latest = foundation.place
        for change in foundation.changes { boards.change(change.number, to: change.board) }
    }

    /// A shard whose earlier events the reader has lost.
    init(afterLossUpTo foundation: FeedFoundation) {
        self.init(beginningAt: foundation)
        if latest.number > 0 { gap = FeedGap(records: 1...latest.number, reason: .cut) }
    }

    /// How a record of the shard continues those that were read.
    enum Fit {
        case next, known, broken
    }

    func fit(_ entry: LogEntry) -> Fit {
        let record = entry.record
        if record.number < latest.number || record.number == latest.number && entry.hash == latest.hash {
            return .known
        }
        return record.number == latest.number + 1 && record.previousHash == latest.hash ? .next : .broken
    }

    /// Goes on behind a checkpoint, because the log doesn't continue what was read.
    ///
    /// - Parameter good: the last record that both histories have, if that is known
    mutating func beginAgain(at foundation: FeedFoundation, sharing good: UInt64? = nil) {
        let (last, next) = (latest.number, foundation.place.number)
        let before = gap?.records.lowerBound ?? .max
        if next > last {
            gap = FeedGap(records: min(last + 1, before)...next, reason: .cut)
        } else if next < last || foundation.place.hash != latest.hash {
            let first = min(good.map { $0 + 1 } ?? next, last, before)
            gap = FeedGap(records: first...last, reason: .otherHistory)
        }
        if let gap { backlogs.abandonAll(gap.reason) }
        latest = foundation.place
        toldThrough = good ?? 0
        boards = FeedBoards()
        for change in foundation.changes { boards.change(change.number, to: change.board) }
    }

    /// Passes over a record if it is the next one and has nothing for the history.
    mutating func skipIfSilent(_ entry: LogEntry) -> Bool {
        guard fit(entry) == .next, EventDecoder.isSilent(entry.record) else { return false }
        advance(to: entry)
        return true
    }

    private mutating func advance(to entry: LogEntry) {
        if !backlogs.open.isEmpty { backlogs.extend(through: entry.record.number) }
        latest = LogTail(entry).point
    }

    /// Reads the next record. Returns how many events it has, or plays if those are more.
    ///
    /// Precondition: `fit` is `next`.
    mutating func take(_ entry: LogEntry, under load: inout FeedLoad, for keeper: FeedKeeper) async throws(FeedError)
        -> Int
    {
        let number = entry.record.number
        let deferred = number > toldThrough ? load.deferred : []
        let decoder = try await decode(entry, skipping: deferred, keeper)
        for (project, count, isInScope) in decoder.scoreCounts {
            if isInScope {
                load.add(count, of: project, at: keeper.environment.clock.uptime())
            } else if count > 0, let at = decoder.at {
                backlogs.begin(
                    FeedBacklog(of: project, in: entry.record.shard, next: number, at: entry.position, since: at))
            }
        }
        return add(decoder, of: entry, keeper.feed)
    }

    /// Reads the next record that an excerpt has kept.
    mutating func take(_ entry: LogEntry, of excerpt: LogExcerpt, for keeper: FeedKeeper) async throws(FeedError) -> Int
    {
        let losses = excerpt.losses.filter { $0.value <= entry.record.number }
        let decoder = try await decode(entry, skipping: Set(losses.keys), keeper)
        // A backlog finds its own gap.
        for (project, first) in losses where backlogs.open[project] == nil {
            let records = max(first, latest.number + 1)...entry.record.number
            backlogs.lose(FeedGap(records: records, reason: .cut, project: project, period: excerpt.periods[project]))
        }
        // The parent's excerpt may be on a node that is gone.
        defer { parent = nil }
        return add(decoder, of: entry, keeper.feed)
    }

    /// Reads a record for the backlogs of some projects. Returns how many scores each has in it.
    mutating func drain(_ entry: LogEntry, of projects: Set<String>, for keeper: FeedKeeper) async throws(FeedError)
        -> [(project: String, count: Int)]
    {
        guard let scores = try await backlogs.drain(entry, of: projects, keeper) else { return [] }
        // A part's events are in the order of the log, which another project's backlog may have passed.
        if let last = [events.last, reserve.last].compactMap({ $0?.id.record }).max(), last >= entry.record.number {
            needsSorting = true
        }
        events += scores.events
        reserve += scores.reserve
        plays.add(scores.plays, at: entry.position, zone: keeper.feed.zone)
        return scores.counts
    }

    /// Ends the wait for the parent. Projects whose scores are deferred there are deferred here too.
    mutating func inherit(_ all: [FeedBacklog], as id: ShardID) {
        for backlog in all where backlog.precedes(parent) {
            var own = FeedBacklog(
                of: backlog.project, in: id, next: latest.number + 1, at: latest.position, since: backlog.since)
            (own.last, own.parent) = (latest.number, parent)
            backlogs.begin(own)
        }
        parent = nil
    }

    private mutating func decode(_ entry: LogEntry, skipping projects: Set<String>, _ keeper: FeedKeeper)
        async throws(FeedError) -> EventDecoder
    {
        var decoder = EventDecoder(entry.record, hash: entry.hash, choosing: keeper.feed.choice)
        decoder.scope = .allButScores(of: backlogs.open.isEmpty ? projects : projects.union(backlogs.open.keys))
        if try await !keeper.decode(entry, with: &decoder, &boards) {
            let number = entry.record.number
            unreadable = min(unreadable?.lowerBound ?? number, number)...number
        }
        return decoder
    }

    private mutating func add(_ decoder: EventDecoder, of entry: LogEntry, _ feed: NodeFeed) -> Int {
        let record = entry.record
        advance(to: entry)
        backlogs.noteChanges(of: decoder, in: record.number)
        if let division = decoder.division {
            if division.stage == .opened {
                parent = FeedBacklog.Parent(shard: division.parent(of: record.shard), record: division.mark)
            } else {
                isAwaited = true
            }
        }
        guard record.number > toldThrough else { return 0 }
        for user in decoder.erased {
            events.forget(user)
            reserve.forget(user)
            erased.append(user)
        }
        events += decoder.events
        reserve += decoder.reserve
        if decoder.isAwaited { isAwaited = true }
        plays.add(decoder.plays, at: entry.position, zone: feed.zone)
        return max(decoder.events.count, decoder.plays.count)
    }

    /// Whether something must be stored soon, and not only the place.
    var hasNews: Bool {
        place == nil || isAwaited || !events.isEmpty || !plays.isEmpty || !erased.isEmpty || boards.hasChanges
            || gap != nil || unreadable != nil || backlogs.hasChanges
    }

    /// Whether there is anything to be stored. A place before records that were told isn't stored: after a crash, they
    /// would be told again.
    var canBeStored: Bool { parent == nil && (latest != place || backlogs.hasChanges) && latest.number >= toldThrough }

    /// How many leaderboards are to be stored.
    var changedBoardCount: Int { boards.changeCount }

    /// Returns everything read since the last part. Precondition: it will be stored, or this value isn't used any more.
    mutating func takePart(of id: ShardID) -> FeedPart {
        var part = FeedPart(shard: id, after: place, place: latest)
        if needsSorting {
            events.sort { ($0.id.record, $0.id.operation) < ($1.id.record, $1.id.operation) }
            reserve.sort { ($0.id.record, $0.id.operation) < ($1.id.record, $1.id.operation) }
            needsSorting = false
        }
        backlogs.moveChanges(to: &part)
        if let records = unreadable.take() { part.scoreGaps.append(FeedGap(records: records, reason: .unreadable)) }
        part.events = events
        swap(&part.reserve, &reserve)
        part.plays = plays
        part.erased = erased
        part.boards = boards.takeChanges()
        part.gap = gap
        place = latest
        (events, plays, erased) = ([], PlayTally(), [])
        (gap, isAwaited) = (nil, false)
        boards.forgetIfMany()
        return part
    }
}

/// The state that a reader takes from a checkpoint to begin after it.
package struct FeedFoundation: Sendable {
    package var place = ShardPoint.start
    /// Nil for a plain set.
    var boards: [UInt32: FeedBoard?] = [:]

    init() {}

    package var changes: [FeedBoards.Change] {
        boards.filter { $0.value != nil }.sorted { $0.key < $1.key }.map {
            FeedBoards.Change(number: $0.key, board: $0.value)
        }
    }

    /// The newest checkpoint of a shard, or the shard's beginning.
    ///
    /// - Parameter hash: a checkpoint that ends with this record is taken instead, so that the events after it aren't skipped
    static func newest(of id: ShardID, _ environment: ShardEnvironment, unlessAt hash: ChainHash? = nil)
        async throws(FeedError) -> FeedFoundation
    {
        do {
            return try await environment.threads.runIfActive {
                try FeedFoundation(of: id, in: environment.store, unlessAt: hash)
            }
        } catch {
            throw .unavailable("shard \(id): \(error)")
        }
    }

    /// Blocks.
    package init(of id: ShardID, in store: any CheckpointStore, unlessAt hash: ChainHash? = nil) throws {
        let serials = try store.serials(of: .shardManifest, shard: id)
        let manifests: [ShardManifest?] = try serials.suffix(hash == nil ? 1 : serials.count).map { serial in
            try store.piece(CheckpointKey(manifest: serial, of: id))?.withUnsafeBytes { try? ShardManifest($0) }
        }
        guard let newest = manifests.last else { return }
        guard let manifest = manifests.compactMap({ $0 }).first(where: { $0.hash == hash }) ?? newest else {
            throw FeedError.unavailable("its checkpoint can't be read")
        }
        place = ShardPoint(manifest)
        let loader = LeaderboardLoader(reading: store.reader(of: id))
        for stored in manifest.leaderboards { boards[stored.number] = .some(try loader.feedBoard(of: stored)) }
    }
}
