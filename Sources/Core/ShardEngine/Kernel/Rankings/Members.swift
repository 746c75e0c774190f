internal import CIntrinsics
import RankTrees

/// The members of one leaderboard: their names, shared by all its boards, and their values of its dimensions.
///
/// A member stays as long as a board may have an entry of theirs.
final class Members {
    var table: MemberTable
    let dimensionCount: Int
    /// The number of each member's value for each dimension; 0 for none.
    private var values = PagedColumn<UInt32>(absent: 0)
    private(set) var dictionaries: [ValueDictionary]
    /// Whether `size` includes seasons and the values of dimensions. Earlier releases left them out, so an operation
    /// turns this on.
    var countsValues = false
    var seasonCounts = SeasonCounts() {
        didSet { if countsValues { size.storedBytes += seasonCounts.storedBytes - oldValue.storedBytes } }
    }
    /// The leaderboard's size. Stored here because all its boards have access to their members.
    var size = LeaderboardSize()
    /// Withdrawn members who may still have entries in stored sealed seasons: the hash of their former name by slot.
    private(set) var withdrawn: [UInt32: UInt64] = [:]
    /// Why members are hidden, by slot: the bits of `HidingReason`. Those who aren't hidden are missing.
    private(set) var marks: [UInt32: UInt8] = [:]
    /// Whether anyone is hidden. A stored property, since every change of an entry asks for it.
    private(set) var hasMarks = false
    /// Increases when a mark or a review changes. Not stored.
    var hidingVersion: UInt64 = 0
    /// When each member was last here, if entries expire: see `Members+Days.swift`.
    var days = PagedColumn<UInt16>(absent: 0)
    var expiryScan = Leaderboard.ExpiryScan()
    /// Whether any day is known.
    var hasDays = false
    /// No member with an earlier day waits to be forgotten. Reset to 0 when a member leaves or changes. Not stored.
    var firstDepartureDay: UInt16 = 0
    /// The slot at which a cleanup continues (`Leaderboard+Cleanup.swift`). Not stored.
    var nextToCleanUp: UInt32 = 0
    /// Stored here, so that a folded leaderboard pays nothing for them.
    var notes = Notes()
    /// Nil unless this node has changed the notes of a player directory.
    var renames: RenameJournal?
    /// The last result of `Leaderboard.openSeasons`, until seasons or windows change.
    var openSeasons: OpenSeasons?
    /// Nil until a leaderboard with many seasons looks one up.
    var seasonIndex: SeasonIndex?
    var levels: KnownLevels?
    /// Counts the seasons that changes of dimension values have visited. Not stored.
    var seasonWork = 0
    /// During a checkpoint: the chunks written so far, with their serials.
    var snapshot: MemberSnapshot?
    var states = MemberStates()

    init(seed: UInt64, dimensionCount: Int) {
        table = MemberTable(seed: seed)
        self.dimensionCount = dimensionCount
        dictionaries = Array(repeating: ValueDictionary(), count: dimensionCount)
    }

    var memoryBytes: Int {
        let journalBytes: Int = renames?.memoryBytes ?? 0
        let indexBytes: Int = seasonIndex?.byMember?.memoryBytes ?? 0
        let valueBytes: Int = dictionaries.reduce(0) { $0 + $1.memoryBytes }
        return table.memoryBytes + values.memoryBytes + days.memoryBytes + withdrawn.capacity * 16 + notes.memoryBytes
            + Components.memoryBytes(of: self) + journalBytes + indexBytes + valueBytes
    }

    func nameHash(of member: UInt32) -> UInt64 {
        if !withdrawn.isEmpty, let hash = withdrawn[member] { return hash }
        return table.hash(ofName: member)
    }

    func name(of member: UInt32) -> [UInt8] { table.withName(of: member) { Array($0) } }

    /// Overwrites `name`, and reuses its memory.
    func copyName(of member: UInt32, to name: inout [UInt8]) {
        precondition(table.contains(member), "the slot has no name")
        name.overwrite(with: table.name(of: member))
    }

    func isName(of left: UInt32, before right: UInt32) -> Bool {
        precondition(table.contains(right), "a slot has no name")
        return isName(of: left, before: table.name(of: right))
    }

    func isName(of member: UInt32, before name: UnsafeRawBufferPointer) -> Bool {
        precondition(table.contains(member), "a slot has no name")
        return table.name(of: member).precedes(name)
    }

    @inline(__always)
    func find(_ name: [UInt8]) -> UInt32? { name.withUnsafeBytes { table.find($0) } }

    /// The member with this name. Adds them if they are new.
    func member(named name: UnsafeRawBufferPointer) -> UInt32 {
        let (member, isNew) = table.insert(name)
        if isNew {
            size.storedBytes += StoredBytes.ofMember(nameByteCount: name.count)
            if table.hasSetAside { drain() }
        }
        return member
    }

    func isHidden(_ member: UInt32) -> Bool { marks[member] != nil }

    func setMark(_ mark: UInt8, of member: UInt32) {
        marks[member] = mark == 0 ? nil : mark
        hidingVersion &+= 1
        firstDepartureDay = 0
        hasMarks = !marks.isEmpty
    }

    func restoreMarks(_ marks: [UInt32: UInt8]) {
        self.marks = marks
        hasMarks = !marks.isEmpty
    }

    /// Forgets a member without entries, unless they are hidden here: then they stay so if they come back.
    func release(_ member: UInt32) {
        guard isHiddenHere(member) else { return forget(member) }
        for dimension in 0..<dimensionCount { setValue(0, of: member, dimension: dimension) }
    }

    /// Precondition: no board has an entry of the member.
    func forget(_ member: UInt32) {
        if hasMarks { setMark(0, of: member) }
        if hasDays { setDay(0, of: member) }
        Components.willForget(member, in: self)
        for dimension in 0..<dimensionCount { setValue(0, of: member, dimension: dimension) }
        size.storedBytes -= StoredBytes.ofMember(nameByteCount: table.withName(of: member) { $0.count })
        table.remove(member)
        if table.hasSetAside { drain() }
        if table.needsCompaction { _ = table.compact(namesMax: 1000) }
    }

    /// Removes the name of a member but keeps the slot, which entries of sealed seasons refer to.
    func withdraw(_ member: UInt32) {
        let placeholder = nextPlaceholder
        withdrawn[member] = nameHash(of: member)
        forget(member)
        // The most recently freed slot is reused first.
        let slot = placeholder.withUnsafeBytes { self.member(named: $0) }
        precondition(slot == member, "the slot of a withdrawn member was given to another one")
    }

    /// The name that the next withdrawn member gets.
    var nextPlaceholder: [UInt8] {
        var number = UInt64(withdrawn.count + 1)
        while placeholder(number).withUnsafeBytes({ table.find($0) }) != nil { number += 1 << 32 }
        return placeholder(number)
    }

    /// A name that keeps a slot in use. It depends on the table's secret seed, because a player with the same name
    /// would get the slot.
    private func placeholder(_ number: UInt64) -> [UInt8] {
        let hash = withUnsafeBytes(of: number.littleEndian) { table.hash(of: $0) }
        return [0] + withUnsafeBytes(of: hash.littleEndian) { Array($0) }
    }

    /// Gives the slot of a withdrawn member free. Precondition: no board has an entry of theirs any more.
    func forgetWithdrawn(_ member: UInt32) {
        Components.willFree(withdrawn: member, in: self)
        withdrawn[member] = nil
        forget(member)
    }

    func restoreWithdrawn(_ hashes: [UInt32: UInt64]) { withdrawn = hashes }

    // MARK: Dimensions

    func value(of member: UInt32, dimension: Int) -> UInt32 {
        values[Int(member) * dimensionCount + dimension]
    }

    func setValue(_ value: UInt32, of member: UInt32, dimension: Int) {
        guard self.value(of: member, dimension: dimension) != value else { return }
        table.touch(member)
        // The stored copy of the chunk must have the old value.
        if table.hasSetAside { drain() }
        dictionaries[dimension].moveMember(from: self.value(of: member, dimension: dimension), to: value)
        values[Int(member) * dimensionCount + dimension] = value
        firstDepartureDay = 0
    }

    /// Sets a value from a checkpoint.
    func restoreValue(_ value: UInt32, of member: UInt32, dimension: Int) {
        dictionaries[dimension].moveMember(from: 0, to: value)
        if value != 0 { values[Int(member) * dimensionCount + dimension] = value }
    }

    /// The number of a value; nil if it is new or was freed.
    func number(of value: [UInt8], dimension: Int) -> UInt32? { dictionaries[dimension].numbers[value] }

    /// The number of a value, assigned now if it's new. Numbers start at 1.
    func intern(_ value: [UInt8], dimension: Int) -> UInt32 {
        let before = dictionaries[dimension].storedBytes
        let number = dictionaries[dimension].intern(value)
        if countsValues { size.storedBytes += dictionaries[dimension].storedBytes - before }
        return number
    }

    /// From now on, `size` includes the other values and the seasons. Precondition: no entry has one of these.
    func freeValues(_ numbers: [UInt32], dimension: Int) {
        if countsValues { size.storedBytes -= storedValueBytes } else { size.storedBytes += seasonCounts.storedBytes }
        // Stored rows of withdrawn members may still have the numbers, which loading checks.
        if dimension < dimensionCount { dictionaries[dimension].free(numbers, isTrimmed: withdrawn.isEmpty) }
        size.storedBytes += storedValueBytes
        (countsValues, levels) = (true, nil)
    }

    /// Call this for each new definition.
    func priceValues(by form: LeaderboardForm) {
        let before = storedValueBytes
        for dimension in form.playerDimensions { dictionaries[dimension].treeCount = 1 + form.windowNames.count }
        if countsValues { size.storedBytes += storedValueBytes - before }
    }

    var storedValueBytes: Int { dictionaries.reduce(0) { $0 + $1.storedBytes } }

    /// The stored bytes that it takes to give a member or a run this value.
    func growth(byValue value: [UInt8], dimension: Int) -> Int {
        guard countsValues, !value.isEmpty, number(of: value, dimension: dimension) == nil else { return 0 }
        return dictionaries[dimension].price(byteCount: value.count, at: usedValueCount(dimension: dimension))
    }

    func usedValueCount(dimension: Int) -> Int { dictionaries[dimension].numbers.count }

    /// Includes gaps, as does `valueNames`.
    func valueCount(dimension: Int) -> Int { dictionaries[dimension].names.count }

    func valueNames(dimension: Int) -> [[UInt8]] { dictionaries[dimension].names }

    /// Empty for the number 0.
    func valueName(_ value: UInt32, dimension: Int) -> [UInt8] {
        value == 0 ? [] : dictionaries[dimension].names[Int(value) - 1]
    }

    func valueName(of member: UInt32, dimension: Int) -> [UInt8] {
        valueName(value(of: member, dimension: dimension), dimension: dimension)
    }

    func restoreValueNames(_ names: [[UInt8]], dimension: Int) {
        for name in names { dictionaries[dimension].append(name) }
    }
}

/// CRC32C, for fingerprints of short texts.
func checksum(of bytes: [UInt8]) -> UInt64 { bytes.withUnsafeBytes { checksum(ofBuffer: $0) } }

func checksum(ofBuffer bytes: UnsafeRawBufferPointer) -> UInt64 {
    UInt64(intrinsic_crc32c(0, bytes.baseAddress, bytes.count)) | UInt64(bytes.count) << 32
}
