internal import EventHistories
internal import Events
internal import Leaderboards
internal import ShardModel

/// One round of a node's feed, prepared before any lock is taken.
struct FeedTransaction: Sendable {
    typealias Outcome = (taken: Set<ShardID>, isVolumeNew: Bool)

    private var parts: [FeedPart]
    private let end: LogPosition?
    private let volumes: VolumeChoice
    private let clock: TurnClock
    private let whole: EventBatch

    init(
        _ parts: [FeedPart], upTo end: LogPosition?, _ volumes: VolumeChoice, _ clock: TurnClock, packs: Bool,
        compresses: Bool
    ) {
        self.parts = parts.sorted { $0.shard < $1.shard }
        (self.end, self.volumes, self.clock) = (end, volumes, clock)
        whole = EventBatch(self.parts, packs: packs, compresses: compresses)
    }

    /// Keeps the events only in their encoding. They are then missed by erasures, and lost unless all parts are taken.
    mutating func releaseEvents() {
        precondition(parts.allSatisfy(\.erased.isEmpty) || whole.projects.isEmpty, "erasures are stored by themselves")
        for index in parts.indices { (parts[index].events, parts[index].reserve) = ([], []) }
    }

    /// An estimate of its memory after `releaseEvents`.
    var byteCount: Int { parts.reduce(whole.byteCount) { $0 + $1.plays.byteCount } }

    /// The repair of gaps relies on one order for all projects.
    var mayBeConcurrent: Bool {
        end == nil && !parts.isEmpty && parts.allSatisfy { $0.gap == nil }
    }

    /// Returns nil, and stores nothing, if it has to change what all projects share.
    func runConcurrently(on connection: any SQLConnection) throws(SQLError) -> Outcome? {
        try connection.lock(shards: parts.map(\.shard))
        guard try whole.hasTables(volumes, connection) else { return nil }
        if parts.contains(where: { !$0.plays.isEmpty }), try connection.hasSharedVisitBuckets() { return nil }
        let moved = try movePlaces(connection)
        let projects = whole.projects.union(moved.flatMap { $0.plays.projectIDs + $0.erased.map(\.project) })
        let turn = try connection.beginTurn(of: projects, in: parts[0].shard, atLeast: clock.turn)
        return try store(moved, in: turn, isExclusive: false, connection)
    }

    func runExclusively(on connection: any SQLConnection) throws(SQLError) -> Outcome {
        let turn = try connection.beginTurn(atLeast: clock.turn)
        let moved = try movePlaces(connection)
        for part in moved { if let gap = part.gap { try connection.note(gap, of: part.shard, turn, volumes.now) } }
        if let end, moved.count == parts.count {
            try connection.run("UPDATE history_turn SET log_end = $1 WHERE id = 1", .bits(end.value))
        }
        return try store(moved, in: turn, isExclusive: true, connection)
    }

    /// Writes what belongs to shards. Returns the parts that no other node has stored first.
    private func movePlaces(_ connection: any SQLConnection) throws(SQLError) -> [FeedPart] {
        var moved: [FeedPart] = []
        for part in parts where try connection.hasBacklogs(expectedBy: part) {
            guard try connection.move(part) else { continue }
            try connection.storeBacklogs(of: part, at: volumes.now)
            for change in part.boards { try connection.change(change, of: part.shard) }
            moved.append(part)
        }
        return moved
    }

    /// Writes what belongs to projects.
    private func store(_ moved: [FeedPart], in turn: Int64, isExclusive: Bool, _ connection: any SQLConnection)
        throws(SQLError) -> Outcome
    {
        var plays = PlayTally()
        for part in moved { plays.add(part.plays) }
        try connection.count(
            plays, at: volumes.now, keepingHoursSince: volumes.oldest, mayQueue: true, isExclusive: isExclusive)
        try connection.erase(Set(moved.flatMap(\.erased)), in: turn, before: moved)
        let batch =
            moved.count == parts.count ? whole : EventBatch(moved, packs: true, compresses: !connection.isPostgres)
        return (Set(moved.map(\.shard)), try batch.insert(in: turn, volumes, connection))
    }
}
