package import Leaderboards
package import ShardModel

/// The titles, bounds, retirements and clears of levels (docs/internals/shards.md).
package struct Levels {
    let shard: Shard

    /// Replaces a level's settings. Nil removes its declaration, and leaves its scores.
    package func set(
        _ settings: LevelSettings?, of name: LevelName, in key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) -> LevelChange {
        let whole = try shard.defined(key, at: record.time)
        let id = try changeable(name, of: whole)
        var level = whole.storedLevel(id) ?? StoredLevel()
        let old = level.settings
        level.settings = try settings?.checked(for: whole.form.definition.columns[0])
        if level.settings == old { return change(of: id, in: whole, isChange: false) }
        let (index, limit) = (whole.levelIndex(of: id.dimension), shard.settings.levelCountMax)
        if !index.contains(id.value), index.rows.count >= limit {
            throw .limitReached(what: "values of dimension \(whole.definition.dimensions[id.dimension])", limit: limit)
        }
        // The standings of a season that is over keep its levels.
        if (old?.isRetired == true) != (settings?.isRetired == true) {
            try shard.takeDueSnapshots(of: whole, closingOthers: true, into: &record)
            try shard.propose(.retirement(whole), into: &record)
        }
        // A project that is over its plan can still change the levels that it has declared.
        if old == nil { try whole.account?.require(Holdings(storedBytes: id.note.count + level.encoded.count)) }
        try store(level, as: id, in: whole, &record)
        return change(of: id, in: whole, isChange: true)
    }

    /// Throws unless the levels of a run take it. Precondition: its time is still the one that the sender gave.
    ///
    /// - Parameter stillCounts: whether a retired level takes the run all the same
    @inline(never)
    func admit(
        _ operation: SubmissionOperation, to whole: Leaderboard, at time: Timestamp, stillCounts: (LevelID) -> Bool
    ) throws(Refusal) {
        let isDespiteClear = !operation.terms.isEmpty && SubmissionTerms(checked: operation.terms).isDespiteClear
        if isDespiteClear, !shard.mayWrite(revision: 4) { throw .objection(.olderNodes) }
        guard whole.hasManagedLevels else { return }
        var ids: [LevelID] = []
        _ = forEachAttribute(in: operation.attributes) { name, value in
            guard let index = whole.form.dimension(named: name), !whole.form.playerDimensions.contains(index) else {
                return
            }
            ids.append(LevelID(dimension: index, value: Array(value)))
        }
        for id in ids {
            guard let level = whole.storedLevel(id) else { continue }
            if let settings = level.settings {
                if settings.isRetired, !stillCounts(id) { throw .objection(.levelRetired) }
                guard settings.allows(operation.score[0], in: whole.form.definition.columns[0]) else {
                    throw .score(.bounds(column: 0))
                }
            }
            guard let clear = level.clears.last else { continue }
            if operation.at < clear.time(in: whole), !isDespiteClear { throw .objection(.levelCleared) }
            if time <= clear.arrivedBy || whole.members.notes[id.clearingNote] != nil { throw .objection(.busy) }
        }
    }

    func changeable(_ name: LevelName, of whole: Leaderboard) throws(Refusal) -> LevelID {
        let (value, countMax) = (Array(name.value.utf8), LeaderboardDefinition.dimensionValueByteCountMax)
        let id = LevelID(dimension: try dimension(named: name.dimension, of: whole), value: value)
        // Scores may have made a level that can't be declared.
        if whole.members.number(of: value, dimension: id.dimension) != nil { return id }
        guard 1...countMax ~= value.count, whole.storedLevel(id) != nil || value.allSatisfy({ $0 >= 0x20 }) else {
            throw .invalid("value", "invalid_value", "It must have 1 to \(countMax) bytes without control characters.")
        }
        return id
    }

    func dimension(named name: String?, of whole: Leaderboard) throws(Refusal) -> Int {
        let (all, ofRuns) = (whole.form.definition.dimensions, whole.form.definition.runDimensions)
        guard let index = all.firstIndex(where: { (name ?? $0) == $0 && ofRuns.contains($0) }) else {
            throw .unknownDimension
        }
        return index
    }

    func store(_ level: StoredLevel, as id: LevelID, in whole: Leaderboard, _ record: inout RecordBuilder)
        throws(Refusal)
    {
        // Clearing the leaderboard copies all these notes in one record.
        let limit = 2 * shard.settings.levelCountMax
        if whole.members.notes[id.note] == nil {
            var count = 0
            whole.members.notes.forEachNote(withPrefix: Note.levels) { _, _ in count += 1 }
            if count >= limit { throw .limitReached(what: "declared or cleared levels", limit: limit) }
        }
        let bytes = level == StoredLevel() ? nil : level.encoded
        try record.reserve(1024 + (bytes?.count ?? 0))
        shard.setNote(id.note, bytes, in: whole, &record)
    }

    func change(of id: LevelID, in whole: Leaderboard, isChange: Bool) -> LevelChange {
        LevelChange(
            dimension: whole.form.definition.dimensions[id.dimension], level: whole.describeLevel(id),
            isChange: isChange)
    }
}

extension LevelSettings {
    /// The settings with bounds of the column's type.
    fileprivate func checked(for column: Column) throws(Refusal) -> LevelSettings {
        if let title,
            !title.isLabel || title.utf8.count > Self.titleByteCountMax
                || title.unicodeScalars.contains(where: \.breaksLayout)
        {
            throw .invalid(
                "title", "invalid_value",
                "A title must have 1 to \(Self.titleByteCountMax) bytes, not only spaces, and no control characters.")
        }
        func bits(_ bound: Column.Value?, _ field: String) throws(Refusal) -> UInt64? {
            guard let bound else { return nil }
            if column.operator == .count { throw .invalid(field, "invalid_value", "A count can't have bounds.") }
            guard let bits = column.bits(of: bound) else {
                throw .invalid(field, "wrong_type", "The bound must have the type of the first column.")
            }
            return bits
        }
        let (low, high) = try (bits(minimum, "min"), bits(maximum, "max"))
        if let low, let high, column.magnitude(ofBits: low) > column.magnitude(ofBits: high) {
            throw .invalid("min", "range", "The minimum can't exceed the maximum.")
        }
        return LevelSettings(
            title: title, minimum: low.map(column.value(ofBits:)), maximum: high.map(column.value(ofBits:)),
            isRetired: isRetired)
    }

    fileprivate func allows(_ bits: UInt64, in column: Column) -> Bool {
        let magnitude = column.magnitude(ofBits: bits)
        if let low = minimum.flatMap(column.bits(of:)), magnitude < column.magnitude(ofBits: low) { return false }
        return maximum.flatMap(column.bits(of:)).map { magnitude <= column.magnitude(ofBits: $0) } ?? true
    }
}

extension Levels: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "\u{BF}": StoredLevel.self, "\u{C0}": nil, "\u{EE}": nil, "\u{F0}": [StoredLevel.Clear].self,
                "\u{F5}": [UndoneClear].self,
            ])
        ]
    }
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        // The index remembers record holders.
        case .erasure(let erasure), .selfErasure(let erasure):
            erasure.removeNotes(Note.levelRemovals(of: erasure.user))
            for index in erasure.leaderboard.members.states.levelIndexes {
                for row in index.rows { row.holder = [] }
            }
        // Levels return as the backup has them.
        case .partialRestore: break
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .projectErasure, .purge, .closing, .rewrite,
            .retirement,
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// A removal is only a time, which the audit log has too.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var levels: Levels { Levels(shard: self) }
}
