import ShardModel

/// The plan to erase a player from a leaderboard with a definition, or from the player directory.
///
/// Components only add to the plan, so that nothing has changed if the record turns out to be too short for it.
final class PlayerErasure {
    struct LevelChange {
        /// An upper bound for what `run` logs.
        let byteCount: (_ level: Leaderboard) -> Int
        let run: (_ level: Leaderboard, inout RecordBuilder) -> Void
    }

    let user: [UInt8]
    let leaderboard: Leaderboard
    let kind: ErasureKind
    /// Together they may log as much as one score. They must not capture the plan.
    var changes: [DeferredChange] = []
    /// For each level that has the player, right before they leave it.
    var levelChanges: [LevelChange] = []
    private var removals: [NoteOperation] = []
    private var lastChanges: [(byteCount: Int, run: DeferredChange)] = []
    private let shard: Shard

    init(
        of user: [UInt8], from leaderboard: Leaderboard, _ kind: ErasureKind, in shard: Shard,
        _ record: inout RecordBuilder
    ) {
        (self.user, self.leaderboard, self.kind, self.shard) = (user, leaderboard, kind, shard)
        shard.broadcast(kind == .complete ? .erasure(self) : .selfErasure(self), into: &record)
    }

    /// Plans the removal of all notes whose keys have a prefix.
    func removeNotes(_ prefix: [UInt8]) {
        guard leaderboard.members.notes.contains(prefix: prefix) else { return }
        removals.append(NoteOperation(leaderboard: leaderboard.number, key: prefix, value: nil))
    }

    /// Plans a change for when the player is gone. It must not capture the plan.
    func finish(logging byteCount: Int, _ change: @escaping DeferredChange) { lastChanges.append((byteCount, change)) }

    /// An upper bound for what the components log.
    func byteCount(in record: inout RecordBuilder) -> Int {
        removals.reduce(shard.settings.records.scoreByteCountMax) { $0 + record.measure($1) }
            + lastChanges.reduce(0) { $0 + $1.byteCount }
    }

    /// Returns false if the leaderboard doesn't know the player. Precondition: its levels are in memory.
    @discardableResult
    func run(_ record: inout RecordBuilder) -> Bool {
        let count = record.operationCount
        for change in changes { change(&record) }
        for removal in removals { shard.carryOut(removal, into: &record) }
        let levels = shard.levelNumbers(of: leaderboard)
        _ = user.withUnsafeBytes { shard.erase($0, from: leaderboard, into: &record) }
        for number in levels { run(inLevel: shard.residentLeaderboard(number), &record) }
        let wasKnown = record.operationCount > count
        for change in lastChanges { change.run(&record) }
        return wasKnown
    }

    /// An upper bound for what `run(inLevel:)` logs in any one of some levels, besides the withdrawal.
    func byteCount(inEachOf levels: [Leaderboard]) -> Int {
        levelChanges.reduce(0) { $0 + (levels.map($1.byteCount).max() ?? 0) }
    }

    func run(inLevel level: Leaderboard, _ record: inout RecordBuilder) {
        for change in levelChanges where user.withUnsafeBytes(level.findMember) != nil { change.run(level, &record) }
        _ = user.withUnsafeBytes { shard.erase($0, from: level, into: &record) }
    }
}

/// The erasure of a player from what a shard has of their project as a whole.
final class ProjectErasure {
    let user: [UInt8]
    let project: String
    let isByPlayer: Bool
    /// Whether the player is banned again afterwards.
    var renewsBan = false
    /// They follow the erasure's operation, and must not capture this object.
    var afterwards: [DeferredChange] = []

    init(of user: [UInt8], in project: String, isByPlayer: Bool) {
        (self.user, self.project, self.isByPlayer) = (user, project, isByPlayer)
    }
}
