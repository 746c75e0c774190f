import Leaderboards
import RankTrees
import ShardModel

/// One ranking: a window's season, ranked as a whole and separately for each value of each dimension.
///
/// An entry has a slot. In the all-time board it's the member's own slot, because every member is in that board. A
/// season has its own slots, so that it takes memory only for its players.
/// Invariant: `content` is the sum of the hashes of all entries. Every entry is in `ranking` and, for each dimension of
/// which its member has a value, in that value's tree, in the same order among equals.
final class Board {
    /// Nil for all-time.
    let window: String?
    let isAllTime: Bool
    /// A board of a draft doesn't count towards the leaderboard's size.
    var isDraft: Bool
    private(set) var season: Season
    /// When the season may be sealed. Never for all-time.
    private(set) var closesAt: Timestamp
    let rules: BoardRules
    /// Unsafe because reference counting would cost as much as the access itself. The leaderboard owns both.
    unowned(unsafe) let members: Members
    let ranking: Ranking
    let slices: [Ranking]
    var content = ContentHash.zero
    /// Increases when one of the first or last `edgeCount` entries changes, appears or disappears.
    var edgeVersion: UInt64 = 0
    /// Increases before an entry changes, moves or disappears, except in plain sets.
    var touchCount: UInt64 = 0
    /// The chunks stored so far by a checkpoint in progress, with their serial numbers.
    var snapshot: BoardSnapshot?

    var updatedAt = PagedColumn<Int64>(absent: 0)
    /// No entry has a later time.
    var latestTime = Int64.min
    /// The columns after the first, as bits: `rules.columns.count - 1` for each slot.
    var further = PagedColumn<UInt64>(absent: 0)
    var metadata = SegmentedDictionary<[UInt8]>()
    var memberOfSlot = PagedColumn<UInt32>(absent: .max)
    var slotOfMember = PagedColumn<UInt32>(absent: .max)
    var slotCount: UInt32 = 0
    /// Whether names decide ties, and it has rows of erased members.
    var hasNamelessTies = false
    /// Nil unless `SeasonsByMember` lists its entries.
    var listing: SeasonsByMember.Listing?
    /// Copies of this board for due snapshots, by window. Only a cache.
    var copies: [String: BoardCopy] = [:]
    var states = BoardStates()
    private var freeSlots: [UInt32] = []
    private var metadataBytes = 0

    init(window: String?, season: Season, closesAt: Timestamp, rules: BoardRules, members: Members) {
        isDraft = window?.isDraftWindow == true
        self.window = isDraft ? window.flatMap { $0 == "".otherSide ? nil : $0.otherSide } : window
        isAllTime = self.window == nil
        self.season = season
        self.closesAt = closesAt
        self.rules = rules
        self.members = members
        ranking = Ranking(rules: rules)
        slices = (0..<rules.dimensionCount).map { _ in Ranking(rules: rules) }
    }

    /// Its season has ended early.
    func end(_ season: Season, closesAt: Timestamp) { (self.season, self.closesAt) = (season, closesAt) }

    var count: Int { ranking.forest.count(in: 0) }

    var metadataByteCount: Int { metadataBytes - 64 * metadata.count }

    var memoryBytes: Int {
        ranking.memoryBytes + slices.reduce(Components.memoryBytes(of: self)) { $0 + $1.memoryBytes }
            + updatedAt.memoryBytes
            + further.memoryBytes
            + memberOfSlot.memoryBytes + slotOfMember.memoryBytes + metadataBytes + freeSlots.capacity * 4 + 512
    }

    // MARK: One entry

    func slot(of member: UInt32) -> UInt32? {
        let slot = isAllTime ? member : slotOfMember[Int(member)]
        return slot != .max && ranking.forest.contains(slot) ? slot : nil
    }

    func member(of slot: UInt32) -> UInt32 { isAllTime ? slot : memberOfSlot[Int(slot)] }

    func score(of slot: UInt32) -> Score { score(of: slot, key: ranking.forest.key(of: slot)!) }

    @inline(__always)
    func score(of slot: UInt32, key: UInt64) -> Score {
        if !rules.hasOneColumn, let derived = Components.derivedScore(of: slot, in: self) { return derived }
        var score = Score()
        score.append(bits: rules.coding.bits(ofKey: key), type: rules.first.type)
        for index in 1..<max(rules.columns.count, 1) {
            score.append(bits: further[furtherIndex(slot, index)], type: rules.columns[index].type)
        }
        return score
    }

    /// Prefetches an entry's columns.
    func prefetch(_ slot: UInt32) { updatedAt.prefetch(Int(slot)) }

    /// Nil if the board keeps no times.
    func updateTime(of slot: UInt32) -> Timestamp? {
        rules.keepsTimes ? Timestamp(milliseconds: updatedAt[Int(slot)]) : nil
    }
    /// Nil unless a component computes the scores. Then it is equal for the entries that share a rank.
    func derivedKey(of slot: UInt32) -> AnyHashable? { Components.derivedKey(of: slot, in: self) }

    func metadata(of slot: UInt32) -> [UInt8]? { metadata[slot] }
    func rank(of slot: UInt32) -> Rank { ranking.rank(of: slot, in: self) }
    /// Number of entries that others see.
    var visibleCount: Int { ranking.count(in: 0) }

    /// Whether a place in the tree determines a rank.
    private var placesAreRanks: Bool { rules.ranksAreUnique && !members.hasMarks }

    /// The contents of an entry, without its place in the ranking.
    struct Content {
        var score: Score
        var at: Timestamp
        /// Nil if the entry keeps its metadata.
        var metadata: UnsafeRawBufferPointer?
        /// Equal scores are ordered by time. Otherwise by arrival, as in older records.
        var isOrderedByTime = false
        /// The entry already has this score, and only its time changes.
        var isSameScore = false
    }

    /// The new rank of an entry, and the previous one.
    struct Placed {
        let slot: UInt32
        let rank: Rank
        var previousRank: Rank?
    }

    /// Adds an entry for a member, or changes its score. `values` are the member's dimension values.
    func enter(_ member: UInt32, _ content: Content, values: borrowing [UInt32]) -> Placed {
        let key = rules.coding.key(ofBits: content.score[0])
        // Each use of the property would count a reference.
        let members = members
        let (nameHash, placesAreRanks) = (members.nameHash(of: member), rules.ranksAreUnique && !members.hasMarks)
        let placed: Placed
        // If no entry has a later time, the order of arrival is also the order of times.
        let comparesTimes =
            content.isOrderedByTime && rules.ordersByTime
            && (content.isSameScore || content.at.milliseconds < latestTime)
        if let existing = slot(of: member) {
            let oldKey = ranking.forest.key(of: existing)!
            self.content -= hash(of: existing, nameHash: nameHash, key: oldKey, time: updatedAt[Int(existing)])
            willChange(existing)
            placed = comparesTimes ? moveByTime(existing, key: key, content) : move(existing, key: key, content.score)
        } else {
            let place = comparesTimes ? Ranking.Place.byTime : .byRule
            let slot = makeSlot(for: member)
            writeFurther(content.score, to: slot)
            if comparesTimes { updatedAt[Int(slot)] = content.at.milliseconds }
            let index = ranking.insert(slot, key: key, tree: 0, place, in: self)
            for index in slices.indices where values[index] != 0 {
                slices[index].insert(slot, key: key, tree: values[index], place, in: self)
            }
            placed = Placed(slot: slot, rank: placesAreRanks ? Rank(index: index) : rank(of: slot))
            countRow()
        }
        if rules.keepsTimes {
            updatedAt[Int(placed.slot)] = content.at.milliseconds
            latestTime = max(latestTime, content.at.milliseconds)
        }
        if let metadata = content.metadata, !metadata.isEmpty || !self.metadata.isEmpty {
            members.size.storedBytes += copyMetadata(metadata, to: placed.slot)
        }
        Components.didEnter(placed.slot, in: self, keepingMetadata: content.metadata == nil)
        self.content += hash(of: placed.slot, nameHash: nameHash, key: key, time: updatedAt[Int(placed.slot)])
        if placesAreRanks {
            noteChange(at: placed.rank.number - 1)
            if let previous = placed.previousRank { noteChange(at: previous.number - 1) }
        } else {
            edgeVersion &+= 1
        }
        return placed
    }

    @inline(__always)
    private func countRow(_ change: Int = 1) {
        if isDraft { return }
        members.size.entries += change
        members.size.storedBytes += change * rules.entryBytes
    }

    /// Number of entries at either end for which `edgeVersion` counts changes.
    static let edgeCount = 128

    /// Called when an entry was inserted at a place, or removed from it.
    private func noteChange(at index: Int) {
        if index < Self.edgeCount || index >= count - Self.edgeCount { edgeVersion &+= 1 }
    }

    /// Like `enter`, but faster: for boards whose entries have only a score. Returns nil if the entry already has this
    /// score.
    func place(_ slot: UInt32, named name: UnsafeRawBufferPointer, key: UInt64) -> RankForest.Outcome? {
        let members = members
        let nameHash = members.table.hash(of: name)
        let placed = ranking.forest.place(slot, key: key, in: 0) { members.isName(of: $0, before: name) }
        guard let placed else { return nil }
        Components.didEnter(slot, in: self, keepingMetadata: true)
        noteChange(at: placed.outcome.newRank)
        if let oldRank = placed.outcome.oldRank { noteChange(at: oldRank) } else { countRow() }
        if let oldKey = placed.oldKey { content -= Self.hash(nameHash: nameHash, key: oldKey, time: 0) }
        content += Self.hash(nameHash: nameHash, key: key, time: 0)
        return placed.outcome
    }

    /// Whether `place` can be used.
    var takesScoresOnly: Bool {
        !rules.keepsTimes && isAllTime && entriesArePlain && rules.tie == .member && !members.hasMarks
    }

    private func move(_ slot: UInt32, key: UInt64, _ score: Score) -> Placed {
        if let placement = rules.placement, placesAreRanks {
            if !slices.isEmpty { moveInSlices(slot, key: key, placement) }
            let move = ranking.forest.update(slot, key: key, placing: placement)!
            return Placed(slot: slot, rank: Rank(index: move.newRank), previousRank: Rank(index: move.oldRank))
        }
        let previousRank = rank(of: slot)
        if !rules.hasOneColumn || ranking.forest.key(of: slot) != key { reinsert(slot, key: key, score, .byRule) }
        return Placed(slot: slot, rank: rank(of: slot), previousRank: previousRank)
    }

    /// Moves an entry to the place that its time gives it among equal scores, even if its score is unchanged.
    private func moveByTime(_ slot: UInt32, key: UInt64, _ content: Content) -> Placed {
        let previousRank = rank(of: slot)
        updatedAt[Int(slot)] = content.at.milliseconds
        reinsert(slot, key: key, content.score, .byTime)
        return Placed(slot: slot, rank: rank(of: slot), previousRank: previousRank)
    }

    private func moveInSlices(_ slot: UInt32, key: UInt64, _ placement: RankForest.Placement) {
        for slice in slices where slice.forest.contains(slot) {
            Components.willLeave(slot, slice)
            slice.forest.update(slot, key: key, placing: placement)
            Components.didJoin(slot, slice)
        }
    }

    private func reinsert(_ slot: UInt32, key: UInt64, _ score: Score, _ place: Ranking.Place) {
        ranking.remove(slot, in: self)
        let trees = slices.map { $0.forest.tree(of: slot) }
        for (index, slice) in slices.enumerated() where trees[index] != nil { slice.remove(slot, in: self) }
        writeFurther(score, to: slot)
        ranking.insert(slot, key: key, tree: 0, place, in: self)
        for (index, slice) in slices.enumerated() {
            if let tree = trees[index] { slice.insert(slot, key: key, tree: tree, place, in: self) }
        }
    }

    /// Changes the member's value of a dimension: moves its entry to another tree, with the same order as in the whole
    /// board.
    func move(_ member: UInt32, toValue value: UInt32, ofDimension dimension: Int) {
        guard let slot = slot(of: member) else { return }
        content -= hash(of: slot)
        willChange(slot)
        let slice = slices[dimension]
        if slice.forest.contains(slot) { slice.remove(slot, in: self) }
        if value != 0 {
            let rank = ranking.forest.rank(of: slot)!
            let key = ranking.forest.key(of: slot)!
            slice.insert(slot, key: key, tree: value, .after { self.ranking.forest.rank(of: $0)! < rank }, in: self)
        }
        content += hash(of: slot)
    }

    /// Hides or shows a member's entry, if there is one.
    func setHidden(_ isHidden: Bool, _ member: UInt32) {
        guard let slot = slot(of: member) else { return }
        edgeVersion &+= 1
        Components.willRerank(slot, in: self)
        for ranking in [ranking] + slices {
            if isHidden { ranking.hide(slot, in: self) } else { ranking.show(slot, in: self) }
        }
    }

    /// Removes a member's entry. Returns false if there is none.
    func remove(_ member: UInt32) -> Bool {
        guard let slot = slot(of: member) else { return false }
        edgeVersion &+= 1
        content -= hash(of: slot)
        willChange(slot)
        for slice in slices where slice.forest.contains(slot) { slice.remove(slot, in: self) }
        ranking.remove(slot, in: self)
        countRow(-1)
        Components.didRemove(slot, from: self)
        members.size.storedBytes += setMetadata(nil, of: slot)
        if isAllTime {
            members.firstDepartureDay = 0
        } else {
            slotOfMember[Int(member)] = .max
            memberOfSlot[Int(slot)] = .max
            freeSlots.append(slot)
        }
        return true
    }

    private func makeSlot(for member: UInt32) -> UInt32 {
        if isAllTime { return member }
        let slot: UInt32
        if let free = freeSlots.popLast() {
            slot = free
        } else {
            slot = slotCount
            slotCount += 1
        }
        slotOfMember[Int(member)] = slot
        memberOfSlot[Int(slot)] = member
        if listing != nil { members.seasonIndex?.byMember?.addEntry(of: member, in: self) }
        return slot
    }

    /// Returns by how many bytes the leaderboard's size has grown.
    @discardableResult
    func setMetadata(_ bytes: [UInt8]?, of slot: UInt32) -> Int {
        if bytes == nil, metadata.isEmpty { return 0 }
        let old = metadata[slot]
        metadataBytes += (bytes.map { $0.count + 64 } ?? 0) - (old.map { $0.count + 64 } ?? 0)
        metadata[slot] = bytes
        return isDraft ? 0 : (bytes?.count ?? 0) - (old?.count ?? 0)
    }

    /// Like `setMetadata`, but reuses the old memory if it has about the right size.
    private func copyMetadata(_ bytes: UnsafeRawBufferPointer, to slot: UInt32) -> Int {
        let growth: Int? = metadata.withSegment(of: slot) { metadata in
            guard !bytes.isEmpty, let index = metadata.index(forKey: slot),
                0..<32 ~= metadata.values[index].capacity - bytes.count
            else { return nil }
            defer { metadata.values[index].overwrite(with: bytes) }
            return bytes.count - metadata.values[index].count
        }
        guard let growth else { return setMetadata(bytes.isEmpty ? nil : Array(bytes), of: slot) }
        metadataBytes += growth
        return isDraft ? 0 : growth
    }

    func furtherIndex(_ slot: UInt32, _ column: Int) -> Int {
        Int(slot) * (rules.columns.count - 1) + column - 1
    }

    private func writeFurther(_ score: Score, to slot: UInt32) {
        if rules.hasOneColumn { return }
        for index in 1..<rules.columns.count { further[furtherIndex(slot, index)] = score[index] }
    }

    // MARK: Order

    /// Compares the columns after the first. Two entries with the same key may differ in them.
    func compareFurther(_ left: UInt32, _ right: UInt32) -> Int {
        if rules.hasOneColumn { return 0 }
        if let order = Components.derivedOrder(left, right, in: self) { return order }
        for index in 1..<rules.columns.count {
            let leftKey = rules.columns[index].key(ofBits: further[furtherIndex(left, index)])
            let rightKey = rules.columns[index].key(ofBits: further[furtherIndex(right, index)])
            if leftKey != rightKey { return leftKey < rightKey ? -1 : 1 }
        }
        return 0
    }

    /// Whether an existing entry ranks before a new one with the same key.
    func precedes(_ existing: UInt32, _ new: UInt32) -> Bool {
        let order = compareFurther(existing, new)
        if order != 0 { return order < 0 }
        switch rules.tie {
        case .first, .sharedWithGap, .sharedDense: return true
        case .last: return false
        case .member: return members.isName(of: member(of: existing), before: member(of: new))
        }
    }

    // MARK: Hash

    func hash(of slot: UInt32) -> ContentHash {
        hash(
            of: slot, nameHash: members.nameHash(of: member(of: slot)), key: ranking.forest.key(of: slot)!,
            time: updatedAt[Int(slot)])
    }

    /// The same, for callers that already know some of the entry's values.
    func hash(of slot: UInt32, nameHash: UInt64, key: UInt64, time: Int64) -> ContentHash {
        if entriesArePlain { return Self.hash(nameHash: nameHash, key: key, time: time) }
        var hasher = ContentHasher(seed: nameHash)
        hasher.combine(key)
        hasher.combine(UInt64(bitPattern: time))
        for index in 1..<max(rules.columns.count, 1) { hasher.combine(further[furtherIndex(slot, index)]) }
        if let bytes = metadata[slot] { hasher.combine(checksum(of: bytes)) }
        for slice in slices { hasher.combine(UInt64(slice.forest.tree(of: slot) ?? 0)) }
        return hasher.finalize()
    }

    /// No entry has more than a score and a time.
    var entriesArePlain: Bool { rules.hasOneColumn && slices.isEmpty && metadata.isEmpty }

    @inline(__always)
    static func hash(nameHash: UInt64, key: UInt64, time: Int64) -> ContentHash {
        var hasher = ContentHasher(seed: nameHash)
        hasher.combine(key)
        hasher.combine(UInt64(bitPattern: time))
        return hasher.finalize()
    }

    /// Precondition: both slots have entries.
    func sharesRank(_ slot: UInt32, with other: UInt32) -> Bool {
        !rules.ranksAreUnique && ranking.forest.key(of: slot) == ranking.forest.key(of: other)
            && compareFurther(slot, other) == 0
    }
}
