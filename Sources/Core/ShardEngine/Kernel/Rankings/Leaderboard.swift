import Leaderboards
import RankTrees
import ShardModel

/// A leaderboard in memory: its definition, its members and its boards.
///
/// Changes only through `apply` functions, which the shard calls for the operations of records.
/// Invariant: a member has an entry in a season's board only if it has one in the all-time board, or was removed from
/// it after the season was sealed.
final class Leaderboard {
    /// Changes only while the leaderboard is between two shards, and when a plain set is renamed.
    var number: UInt32
    private(set) var key: LeaderboardKey
    let seed: UInt64
    private(set) var createdAt: Timestamp
    private(set) var updatedAt: Timestamp
    private(set) var form: LeaderboardForm
    /// Equal scores are ordered by time, and submissions use the second record format.
    private(set) var isOrderedByTime = false
    /// Has Redis data, and no rules. Cached from the definition.
    let isPlainSet: Bool
    private(set) var kind: KeyKind
    /// Members and the all-time board. Both are nil while the leaderboard is folded into `folded`: see
    /// `Leaderboard+Rest.swift`. Two properties instead of a tuple, because reading one element of a tuple counts
    /// references to both.
    private var awakeMembers: Members?
    private var awakeAllTime: Board?
    var folded: [UInt8] = []
    /// The open and sealed seasons of all windows, in the order in which they were opened. They have no boards while
    /// the leaderboard is folded.
    var seasonSlots = SeasonSlots()
    /// When a plain set expires.
    var deadline: Timestamp?
    /// No entry expires before. Nil if none does.
    var nextExpiry: Timestamp?
    /// The account of the leaderboard's project, owned by the shard. Nil until the leaderboard is added to a shard.
    /// Unsafe because reference counting would cost as much as the access itself.
    unowned(unsafe) var account: UsageAccount?
    /// The size that the account includes for this leaderboard.
    var countedSize = LeaderboardSize()
    /// Whether the shard's `ResidencyList` contains it, and the memory that the list counts for it.
    var isListed = false
    var countedBytes = 0
    /// It was deleted, or is only on disk.
    var hasLeft = false
    /// The number of the record that last changed the leaderboard. Readers wait until that record is durable.
    var lastChange: UInt64 = 0
    /// Number of changes since the leaderboard was loaded.
    var changeCount: UInt64 = 0
    /// Pages of the all-time board in the encoding of a front end.
    var keptPages = KeptPages()
    /// Time of the last command: the least recently used leaderboards are evicted first.
    var lastUse: Timestamp
    /// The pieces stored by the last checkpoint. Nil before the first.
    var stored: StoredPieces?
    /// Nothing has changed since the last checkpoint.
    var isClean = false
    var states = LeaderboardStates()

    init(
        number: UInt32, key: LeaderboardKey, seed: UInt64, definition: LeaderboardDefinition, createdAt: Timestamp,
        updatedAt: Timestamp, limits: RankForest.Limits
    ) {
        self.number = number
        self.key = key
        self.seed = seed
        form = LeaderboardForm(definition, limits: limits)
        self.createdAt = createdAt
        self.updatedAt = updatedAt
        lastUse = createdAt
        isPlainSet = definition.isPlainSet
        kind = KeyKind(key, definition)
        let members = Members(seed: seed, dimensionCount: definition.dimensions.count)
        members.size.storedBytes = StoredBytes.ofLeaderboard(key)
        members.priceValues(by: form)
        awake = (
            members, Board(window: nil, season: .allTime, closesAt: .never, rules: form.rules, members: members)
        )
    }

    /// A copy of a folded leaderboard, which is in no shard.
    init(copying original: Leaderboard) {
        precondition(original.isResting)
        number = original.number
        key = original.key
        seed = original.seed
        form = original.form
        createdAt = original.createdAt
        updatedAt = original.updatedAt
        isOrderedByTime = original.isOrderedByTime
        isPlainSet = original.isPlainSet
        kind = original.kind
        folded = original.folded
        seasonSlots = original.seasonSlots
        deadline = original.deadline
        countedSize = original.countedSize
        lastUse = original.lastUse
        stored = original.stored
    }

    deinit {
        guard let awakeMembers, awakeMembers.size.storedBytes >= Allocator.largeByteCount else { return }
        Allocator.free((awakeMembers, awakeAllTime, seasonSlots))
    }

    /// A copy, which counts references to all of its parts. Code that runs for each submission uses `form.definition`.
    var definition: LeaderboardDefinition { form.definition }
    var rules: BoardRules { form.rules }
    var members: Members { awakeMembers ?? wake().members }
    var allTime: Board { awakeAllTime ?? wake().allTime }
    /// Members and the all-time board. Nil while the leaderboard is folded.
    var awake: (members: Members, allTime: Board)? {
        get { awakeMembers.flatMap { members in awakeAllTime.map { (members, $0) } } }
        set { (awakeMembers, awakeAllTime) = (newValue?.members, newValue?.allTime) }
    }
    var isResting: Bool { awakeMembers == nil }
    var hasNotes: Bool { awakeMembers?.notes.isEmpty == false }
    private(set) var seasons: SeasonSlots {
        get {
            if isResting { _ = wake() }
            return seasonSlots
        }
        _modify {
            if isResting { _ = wake() }
            forgetCachedSeasons()
            yield &seasonSlots
        }
    }

    /// Replaces the form by an equal one that other leaderboards use, too.
    func share(_ form: LeaderboardForm) { self.form = form }

    /// A season's board, which leaves memory once it is sealed and stored.
    struct SeasonSlot {
        let window: String
        var season: Season
        var closesAt: Timestamp
        var isClosed = false
        var entryCount = 0
        var content = ContentHash.zero
        /// Nil if it must be loaded first.
        var board: Board?
        /// The serial numbers of its chunks in order, once stored.
        var chunks: [UInt64]?
        /// The contents of the chunks, if members were removed between sealing and storing.
        var stored: BoardSum?
        /// The sealed board has changed since the last checkpoint began.
        var isRewritten = false

        /// The contents when the season was sealed.
        var closing: BoardSum { BoardSum(entryCount: entryCount, content: content) }
    }

    /// A checksum that identifies the contents of a board.
    struct BoardSum: Hashable {
        var entryCount: Int
        var content: ContentHash
    }

    func isExpired(at now: Timestamp) -> Bool { deadline.map { $0 <= now } ?? false }

    func restore(_ seasons: [SeasonSlot], isOrderedByTime: Bool) {
        self.seasons = SeasonSlots(seasons)
        members.seasonCounts = seasonSlots.counts
        members.seasonIndex = nil
        self.isOrderedByTime = isOrderedByTime
    }

    /// From now on times decide among equal scores, in every open board.
    func orderByTime() {
        isOrderedByTime = true
        allTime.orderByTime()
        for slot in seasons where !slot.isClosed { slot.board?.orderByTime() }
    }

    /// Takes the place of another leaderboard, with its name.
    func rename(to key: LeaderboardKey, createdAt: Timestamp) {
        members.size.storedBytes += StoredBytes.ofLeaderboard(key) - StoredBytes.ofLeaderboard(self.key)
        dropDerived()
        self.key = key
        self.createdAt = createdAt
        kind = KeyKind(key, form.definition)
        members.seasonIndex?.checkedLocks = nil
        forgetCachedSeasons()
    }

    func redefine(_ definition: LeaderboardDefinition, at time: Timestamp) {
        let old = self.definition
        let form = LeaderboardForm(definition, limits: rules.limits)
        share(account?.shared(form) ?? form)
        updatedAt = time
        awakeMembers?.priceValues(by: form)
        recheck()
        forgetCachedSeasons()
        if definition.expiry != old.expiry || definition.windows != old.windows { restartExpiryScan(at: time) }
    }

    /// Has timed work look again at whatever waits for a place or a prize. Call this when entries may have moved up or
    /// gone, or a hold has ended.
    func recheck() { Components.recheck(self) }

    /// Has components forget what they have derived from its key, its shard or its project.
    func dropDerived() { Components.dropDerived(of: self) }

    // MARK: Seasons

    func index(ofSeason id: String, window: String) -> Int? {
        if let sorted = sortedSeasons(of: window) {
            return sorted.cell(ofSeason: id, in: seasonSlots.cells).map { seasonSlots.index(ofCell: $0) }
        }
        return seasons.cells.firstIndex { $0.season.id == id && $0.window == window }
    }

    /// The season of a window that contains `instant`, if it was opened.
    func index(ofSeasonAt instant: Timestamp, window: String) -> Int? {
        if let sorted = sortedSeasons(of: window) {
            return sorted.cell(ofSeasonAt: instant, in: seasonSlots.cells).map { seasonSlots.index(ofCell: $0) }
        }
        // From the latest, because most scores belong there.
        let seasons = seasons.cells
        return seasons.indices.last { seasons[$0].window == window && seasons[$0].season.contains(instant) }
    }

    /// A board for a season, in the order that the notes give it.
    func emptyBoard(for slot: SeasonSlot) -> Board {
        let rules = Components.rules(window: slot.window, season: slot.season.id, of: self) ?? rules
        return Board(window: slot.window, season: slot.season, closesAt: slot.closesAt, rules: rules, members: members)
    }

    func openSeason(_ operation: OpenSeasonOperation) {
        let season = Season(id: operation.season, start: operation.start, end: operation.end.orNil)
        let board = Board(
            window: operation.window, season: season, closesAt: operation.closesAt, rules: rules, members: members)
        append(SeasonSlot(window: operation.window, season: season, closesAt: operation.closesAt, board: board))
    }

    /// Precondition: the season is open.
    func append(_ slot: SeasonSlot) {
        let next = members.seasonIndex?.nextClosing
        seasons.append(slot)
        members.seasonCounts.count(slot)
        members.seasonIndex?.insert(seasonSlots.count - 1, of: seasonSlots)
        members.seasonIndex?.byMember?.add(seasonSlots.count - 1, of: seasonSlots)
        members.seasonIndex?.nextClosing = next.map { min($0, closing(of: slot)) }
    }

    private func forgetCachedSeasons() {
        awakeMembers?.openSeasons = nil
        awakeMembers?.seasonIndex?.nextClosing = nil
    }

    /// The open seasons in which a member has an entry. Counts as work for a change of their dimension values.
    func openSlots(withEntryOf member: UInt32) -> [SeasonSlot] {
        let found = slots(withEntryOf: member)
        // Passing over a season takes a fraction of the time that changing one does.
        members.seasonWork &+= found.count + seasonSlots.count / 32
        return found
    }

    /// Precondition: the season is open.
    func endSeason(at index: Int, _ end: Timestamp, closesAt: Timestamp) {
        changeSeason(at: index) { slot in
            (slot.season, slot.closesAt) = (Season(id: slot.season.id, start: slot.season.start, end: end), closesAt)
            slot.board?.end(slot.season, closesAt: closesAt)
        }
    }

    func setClosing(_ closesAt: Timestamp, at index: Int) {
        if seasons[index].closesAt == closesAt { return }
        changeSeason(at: index) { slot in
            slot.closesAt = closesAt
            slot.board?.end(slot.season, closesAt: closesAt)
        }
    }

    func closeSeason(at index: Int) {
        changeSeason(at: index) { slot in
            (slot.isClosed, slot.entryCount, slot.content) = (
                true, slot.board?.count ?? 0, slot.board?.content ?? .zero
            )
        }
    }

    /// For changes of what the index sorts by.
    private func changeSeason(at index: Int, _ change: (inout SeasonSlot) -> Void) {
        members.seasonIndex?.remove(index, of: seasonSlots)
        members.seasonCounts.count(seasonSlots[index], -1)
        change(&seasons[index])
        members.seasonCounts.count(seasonSlots[index])
        members.seasonIndex?.insert(index, of: seasonSlots)
    }

    func setBoard(_ board: Board?, at index: Int) {
        if board == nil { freeBoard(at: index) }
        seasons[index].board = board
        // Otherwise the lists would grow each time that a season is loaded.
        if board == nil { members.seasonIndex?.byMember = nil }
        members.seasonIndex?.byMember?.add(index, of: seasonSlots)
    }

    private func freeBoard(at index: Int) {
        if let board = seasons[index].board, board.memoryBytes >= Allocator.largeByteCount { Allocator.free(board) }
    }

    /// - Parameter isDeferred: whether a cleanup will free what belongs to it
    func removeSeason(at index: Int, isDeferred: Bool = false) {
        recheck()
        freeBoard(at: index)
        Components.willRemove(seasons[index], from: self, isDeferred: isDeferred)
        members.seasonIndex?.remove(index, of: seasonSlots)
        members.seasonCounts.count(seasonSlots[index], -1)
        if !seasons.remove(at: index) { members.seasonIndex = nil }
    }

    func setChunks(_ chunks: [UInt64], holding stored: BoardSum?, at index: Int) {
        seasons[index].chunks = chunks
        seasons[index].stored = stored
        // A board takes kilobytes even with few entries, and a sealed season pays only for its slot.
        guard members.seasonCounts.all > 64, !Components.needsSealedSeasons(of: self), seasons[index].isClosed,
            let board = seasons[index].board, board.count < 32
        else { return }
        setBoard(nil, at: index)
        enlist()
    }

    /// The time of its clock at a real time.
    func time(at now: Timestamp) -> Timestamp { form.definition.time(at: now) }

    func openSeasonCount(of window: String) -> Int {
        sortedSeasons(of: window)?.open.count ?? seasons.count { $0.window == window && !$0.isClosed }
    }

    /// Unlike the number, this stays the same in another shard.
    var incarnation: UInt64 { seed &+ UInt64(bitPattern: createdAt.milliseconds) }
}

extension Timestamp {
    static let never = Timestamp(milliseconds: .max)
    var orNil: Timestamp? { self == .never ? nil : self }
}
