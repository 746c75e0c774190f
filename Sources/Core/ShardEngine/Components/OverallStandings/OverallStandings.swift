package import Leaderboards
import ShardModel

/// Rankings of players across the levels of a leaderboard.
///
/// Only the terms of closed seasons are stored. Each node builds a table on its first read, and keeps it while it is used.
package struct OverallStandings {
    /// Longer than an export may pause.
    private static let idleTimeMax = Duration.seconds(900)
    /// For each leaderboard. Beyond it, and when memory is short, tables are kept only for `busyTime` after a read.
    private static let tableCountMax = 8
    private static let busyTime = Duration.seconds(10)

    struct State {
        /// By the number of the whole.
        var caches: [UInt32: Cache] = [:]
        /// By the level's number: its cache, and its index in that cache's `levels`.
        var observed: [UInt32: (cache: Cache, index: UInt32)] = [:]
    }

    /// The tables of one leaderboard.
    final class Cache {
        let whole: Leaderboard
        /// Keeps the whole from being folded, which would reset its version counters.
        private let members: Members
        var tables: [SeasonName?: StandingsTable] = [:]
        var levels: [UInt32] = []
        /// Indices of `levels`.
        let changed = SlotQueue()
        var changeCount = 0

        init(of whole: Leaderboard) { (self.whole, members) = (whole, whole.members) }
    }

    let shard: Shard

    private var state: State {
        _read { yield shard.states.overall }
        nonmutating _modify { yield &shard.states.overall }
    }

    var memoryBytes: Int { state.caches.values.flatMap(\.tables.values).reduce(0) { $0 + $1.memoryBytes } }

    /// Takes a step towards current standings. Returns what to load or wait for, or nil once they are.
    ///
    /// - Parameter now: the real time
    func missing(for selector: BoardSelector, of whole: Leaderboard, now: Timestamp) -> MissingPiece? {
        guard let (table, source) = try? table(selector, of: whole, now: now) else { return nil }
        table.isAwaited = true
        if table.isCurrent { return nil }
        if !table.isWaiting, let piece = table.advance(source) { return piece }
        table.isWaiting = !table.isCurrent
        return table.isWaiting ? .standings(leaderboard: whole.number) : nil
    }

    /// Lets the tables of a leaderboard take their next steps. Returns the project whose turns these use.
    @discardableResult
    package func resume(_ leaderboard: UInt32) -> String? {
        for (_, table) in state.caches[leaderboard]?.tables ?? [:] { table.isWaiting = false }
        return state.caches[leaderboard]?.whole.key.project
    }

    /// Does whatever `missing` has left.
    func view(of whole: Leaderboard, _ selector: BoardSelector, now: Timestamp) throws(Refusal) -> BoardView {
        let season = try shard.view(of: whole, in: whole, selector, now: whole.time(at: now)).season
        guard let (table, source) = try table(selector, of: whole, now: now) else {
            let column = whole.form.definition.contest.standings?.columnName
            return BoardView(board: nil, season: season, sharesRanks: true, standingsColumn: column)
        }
        while !table.isCurrent {
            if table.advance(source) != nil { throw .objection(.busy) }
        }
        table.isAwaited = false
        let isFormatted = source.rule.points == nil && whole.form.definition.notations[0] != nil
        table.totals.formatter = isFormatted ? whole.form.definition.formatter() : nil
        return BoardView(board: table.board, season: season, sharesRanks: true, standingsColumn: source.rule.columnName)
    }

    @inline(never)
    func noteChange(ofLevel number: UInt32) {
        guard let (cache, index) = shard.states.overall.observed[number] else { return }
        cache.changed.insert(index)
        cache.changeCount += 1
    }

    private func store(
        _ terms: StandingsTerms?, with slot: Leaderboard.SeasonSlot, in whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        guard let terms else { return }
        if whole.hasManagedLevels { record.work += shard.levelNumbers(of: whole).count / 4 }
        shard.setNote(slot.note.standingsTerms, terms.encoded, in: whole, &record)
    }

    /// Drops the tables that aren't being read. Returns how many bytes that has freed.
    ///
    /// Up to `byteCount`, those of closed seasons follow. Otherwise a player who keeps reading all seasons would push
    /// other projects' leaderboards out of memory.
    package func evict(byteCount: Int, at now: Timestamp) -> Int {
        let before = memoryBytes
        dropUnused(at: max(now, shard.time), isMemoryShort: true)
        var freed = before - memoryBytes
        let spare = state.caches.values.flatMap { cache in
            cache.tables.filter { $0.value.isSpare }.map { (cache: cache, season: $0.key, table: $0.value) }
        }
        for (cache, season, table) in spare.sorted(by: { $0.table.lastUse < $1.table.lastUse }) {
            if freed >= byteCount { break }
            freed += table.memoryBytes
            cache.tables.removeValue(forKey: season)?.discard()
        }
        return freed
    }

    func dropUnused(at now: Timestamp, isMemoryShort: Bool = false) {
        for (number, cache) in state.caches {
            let latestFirst = cache.tables.sorted { $0.value.lastUse > $1.value.lastUse }
            for (index, (season, table)) in latestFirst.enumerated() {
                let isSurplus = isMemoryShort || index >= Self.tableCountMax
                if table.lastUse.advanced(by: isSurplus ? Self.busyTime : Self.idleTimeMax) > now { continue }
                cache.tables.removeValue(forKey: season)?.discard()
            }
            if cache.tables.isEmpty || cache.whole.hasLeft { drop(number) }
        }
    }

    /// Whether eviction must spare a leaderboard, because a large table would never be finished otherwise.
    func hasTables(_ number: UInt32) -> Bool { state.caches[number] != nil }

    private func drop(_ number: UInt32) {
        guard let cache = state.caches.removeValue(forKey: number) else { return }
        observe([], for: cache)
        for table in cache.tables.values { table.discard() }
    }

    private func table(_ selector: BoardSelector, of whole: Leaderboard, now: Timestamp) throws(Refusal)
        -> (StandingsTable, StandingsSource)?
    {
        guard let source = try StandingsSource(selector, of: whole, in: shard, now: whole.time(at: now)) else {
            return nil
        }
        let (cache, basis) = (cache(of: whole), source.basis)
        let season = source.slot.map { SeasonName(window: $0.window, id: $0.season.id) }
        let (old, stamp) = (cache.tables[season], (whole.members.adjustmentVersion, source.slot?.season.end))
        if old?.basis != basis || old?.adjustmentsCheckedAt.map({ $0 != stamp }) == true,
            case let adjustments = source.adjustments,
            old?.basis != basis || old?.totals.adjustments != adjustments
        {
            cache.tables.updateValue(StandingsTable(basis, adjustments: adjustments, of: whole), forKey: season)?
                .discard()
        }
        let table = cache.tables[season]!
        table.adjustmentsCheckedAt = stamp
        table.lastUse = max(now, shard.time)
        table.review(source, levelNumbers: cache.levels)
        return (table, source)
    }

    /// Also tells its tables which levels have changed.
    private func cache(of whole: Leaderboard) -> Cache {
        if state.caches[whole.number]?.whole !== whole {
            drop(whole.number)
            let cache = Cache(of: whole)
            state.caches[whole.number] = cache
        }
        let cache = state.caches[whole.number]!
        var changed: [UInt32] = []
        while let index = cache.changed.next() { changed.append(cache.levels[Int(index)]) }
        if !changed.isEmpty { for table in cache.tables.values { table.noteChanges(cache.changeCount, of: changed) } }
        cache.changeCount = 0
        observe(shard.levelNumbers(of: whole), for: cache)
        return cache
    }

    private func observe(_ levels: [UInt32], for cache: Cache) {
        defer { cache.levels = levels }
        guard levels != cache.levels else { return }
        let same = zip(levels, cache.levels).prefix { $0 == $1 }.count
        for level in cache.levels[same...] where state.observed[level]?.cache === cache { state.observed[level] = nil }
        for index in same..<levels.count { state.observed[levels[index]] = (cache, UInt32(index)) }
    }
}

extension OverallStandings: ShardComponent {
    static var storage: [ComponentStorage] { [.notes(["\u{B6}": StandingsTerms.self]), .memory] }
    /// A table grows with entries that the project pays for, and leaves first when memory is short.
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .closing(let whole, let slot, let wasBackfill):
            let former = wasBackfill ? nil : whole.formerTerms(of: slot.season, window: slot.window)
            store(StandingsTerms(former, in: whole), with: slot, in: whole, &record)
        case .deletion(let leaderboard): drop(leaderboard.number)
        case .projectErasure(let erasure):
            // Exports can omit only the rows that they have copied.
            for cache in state.caches.values where cache.whole.key.project == erasure.project {
                for board in cache.tables.values.map(\.board) {
                    if let slot = board.members.find(erasure.user).flatMap(board.slot) { board.willChange(slot) }
                }
            }
        case .creation, .redefinition, .reranking, .undeletion, .partialRestore, .erasure, .selfErasure, .purge,
            .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// A player's totals follow from their entries on the levels, which are exported.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var overall: OverallStandings { OverallStandings(shard: self) }
}
