import Leaderboards
import ShardModel

/// The note about a level that was declared or cleared. The whole has it, so it outlives the level's rankings.
struct StoredLevel: Hashable, FieldCoded {
    struct Clear: Hashable, FieldCoded {
        /// The real time. The clear covers the scores that had arrived by then.
        let arrivedBy: Timestamp
        /// The same moment by the leaderboard's clock.
        let at: Timestamp
        /// Of its idempotency key.
        let request: IDHash?

        /// Runs from before this time are refused. A test clock may have gone back since the clear.
        func time(in whole: Leaderboard) -> Timestamp { min(at, whole.time(at: arrivedBy)) }

        static let layout = Layout(Self.init, .time(\.arrivedBy), .time(\.at), .optional(\.request))
    }

    static let clearCountMax = 100

    var settings: LevelSettings?
    /// The latest last. Earlier ones tell which closed seasons a score counted in.
    var clears: [Clear] = []

    static let layout = Layout(Self.init(settings:clears:), .optional(\.settings), .value(\.clears))
}

/// A level of a known leaderboard. The keys of its notes are a letter, u8 the dimension's index and the value as a run.
struct LevelID {
    let dimension: Int
    let value: [UInt8]

    var note: [UInt8] { key(Note.levels) }
    /// Exists until a clear or its undo is complete, and says which it is (`LevelClearing.Work`).
    var clearingNote: [UInt8] { key(Note.clearingLevels) }

    /// The `Clear`s that have removed only one player's entries.
    func removalNote(of user: [UInt8]) -> [UInt8] { Note.levelRemovals(of: user) + note.dropFirst() }

    var undoneNote: [UInt8] { key(Note.undoneClears) }

    private func key(_ letter: [UInt8]) -> [UInt8] {
        var key: [UInt8] = []
        key.reserveCapacity(3 + value.count)
        key.append(letter[0])
        key.append(UInt8(dimension))
        key.append(UInt8(clamping: value.count))
        key += value
        return key
    }
}

extension LevelID {
    static func isNote(_ key: [UInt8]) -> Bool { key.starts(with: Note.levels) }

    init(note key: some Collection<UInt8>) {
        self.init(dimension: Int(key.dropFirst().first ?? 0), value: Array(key.dropFirst(3)))
    }
}

extension Note {
    static let levels: [UInt8] = [0xBF]
    static let clearingLevels: [UInt8] = [0xC0]
    static let undoneClears: [UInt8] = [0xF5]
    fileprivate static let levelRemovals: [UInt8] = [0xF0]

    static func levelRemovals(of user: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(capacity: user.count + 16)
        writer.writeRun(user)
        return levelRemovals + writer.bytes
    }
}

extension Leaderboard {
    /// Whether any level was declared or cleared.
    var hasManagedLevels: Bool { form.hasLevels && hasNotes && members.notes.contains(prefix: Note.levels) }
    var isClearingLevel: Bool { form.hasLevels && hasNotes && members.notes.contains(prefix: Note.clearingLevels) }

    func storedLevel(_ id: LevelID) -> StoredLevel? { hasNotes ? members.notes.decoded(id.note) : nil }

    func storedLevel(_ value: String, of dimension: String) -> StoredLevel? {
        guard hasNotes, let index = form.dimension(named: dimension.utf8) else { return nil }
        return storedLevel(LevelID(dimension: index, value: Array(value.utf8)))
    }

    func isRetired(_ value: [UInt8], dimension: Int) -> Bool {
        storedLevel(LevelID(dimension: dimension, value: value))?.settings?.isRetired == true
    }

    func retiredLevels(dimension: Int) -> [[UInt8]] {
        var values: [[UInt8]] = []
        members.notes.forEachNote(withPrefix: Note.levels + [UInt8(dimension)]) { key, value in
            let level: StoredLevel = Note.value(validated: Array(value))
            if level.settings?.isRetired == true { values.append(LevelID(note: key).value) }
        }
        return values
    }

    func isDeclared(_ value: some Collection<UInt8>, dimension: Int) -> Bool {
        storedLevel(LevelID(dimension: dimension, value: Array(value)))?.settings != nil
    }

    var hasLevelRemovals: Bool { form.hasLevels && hasNotes && members.notes.contains(prefix: Note.levelRemovals) }

    func hasClearedLevel(since time: Timestamp) -> Bool {
        hasManagedLevels
            && members.notes.values(withPrefix: Note.levels).contains { bytes in
                (Note.value(validated: bytes) as StoredLevel).clears.contains { $0.arrivedBy >= time }
            }
    }

    /// The clears of all levels, and the removals of one player from them.
    func clears(affecting user: [UInt8]) -> [StoredLevel.Clear] {
        members.notes.values(withPrefix: Note.levels).flatMap { (Note.value(validated: $0) as StoredLevel).clears }
            + members.notes.values(withPrefix: Note.levelRemovals(of: user)).flatMap {
                Note.value(validated: $0) as [StoredLevel.Clear]
            }
    }

    /// The same for one level, the latest last.
    func clears(of level: FeedEvent.Dimension, affecting user: [UInt8]) -> [StoredLevel.Clear] {
        guard hasNotes, let index = form.dimension(named: level.name.utf8) else { return [] }
        let id = LevelID(dimension: index, value: Array(level.value.utf8))
        let all = storedLevel(id)?.clears ?? []
        guard hasLevelRemovals, let own: [StoredLevel.Clear] = members.notes.decoded(id.removalNote(of: user)) else {
            return all
        }
        return (all + own).sorted { $0.arrivedBy < $1.arrivedBy }
    }

    /// When a clear or a removal took a score out of the open rankings, by the leaderboard's clock. Nil if none did.
    func clearTime(ofRunOn levels: [FeedEvent.Dimension], by user: [UInt8], receivedAt: Timestamp) -> Timestamp? {
        guard hasNotes else { return nil }
        return levels.compactMap { clears(of: $0, affecting: user).first { receivedAt <= $0.arrivedBy }?.at }.min()
    }

    func describeLevel(_ id: LevelID) -> Level {
        let stored = storedLevel(id)
        let clearedAt = stored?.clears.last?.at
        return Level(
            value: String(decoding: id.value, as: UTF8.self), settings: stored?.settings, clearedAt: clearedAt,
            isClearing: clearedAt != nil && members.notes[id.clearingNote] != nil)
    }

    /// The notes for an empty copy, which has no closed seasons and so needs only the last clear of each level.
    var carriedLevels: [(key: [UInt8], value: [UInt8])] {
        var notes: [(key: [UInt8], value: [UInt8])] = []
        members.notes.forEachNote(withPrefix: Note.levels) { key, value in
            var level: StoredLevel = Note.value(validated: Array(value))
            level.clears = level.clears.suffix(1)
            notes.append((Array(key), level.encoded))
        }
        return notes
    }

    /// Whether a level is declared, or among its dimension's values.
    func isOfficial(_ value: some Collection<UInt8>, dimension: Int) -> Bool {
        let hasList = form.definition.allowedValues[form.definition.dimensions[dimension]] != nil
        return hasList && form.allows(value, dimension: dimension) || isDeclared(value, dimension: dimension)
    }

    /// Throws if a player mustn't create or play one of a run's levels.
    @inline(never)
    func checkLevelsForPlayers(_ attributes: UnsafeRawBufferPointer) throws(Refusal) {
        guard form.definition.contest.allowsOnlyDeclaredLevels else { return }
        var isAllowed = true
        _ = forEachAttribute(in: attributes) { name, value in
            guard let index = form.dimension(named: name), !form.playerDimensions.contains(index), !value.isEmpty else {
                return
            }
            if !isOfficial(value, dimension: index) { isAllowed = false }
        }
        if !isAllowed { throw .objection(.undeclaredLevel) }
    }

    /// Throws if a score names an unknown dimension, or a value that is neither allowed nor a declared level.
    func check(attributes: UnsafeRawBufferPointer, allowingUnlisted: Bool = false, allowingAnyLevel: Bool = false)
        throws(Refusal)
    {
        var (isUnknown, isUnlisted) = (false, false)
        let isWellFormed = forEachAttribute(in: attributes) { name, value in
            if let dimension = form.dimension(named: name) {
                if !form.allows(value, dimension: dimension), !isDeclared(value, dimension: dimension),
                    !allowingAnyLevel || form.playerDimensions.contains(dimension)
                {
                    isUnlisted = true
                }
            } else {
                isUnknown = true
            }
        }
        if isUnknown || !isWellFormed { throw .unknownDimension }
        if isUnlisted, !allowingUnlisted { throw .objection(.unlistedValue) }
    }
}
