package import Leaderboards
import RankTrees
package import ShardModel

// The level select. For all time and for a running season, a row makes no key, decodes no note and allocates nothing.
extension Levels {
    /// The pieces to load for `page`, once the whole is in memory.
    ///
    /// - Parameter pins: keep these until the page is read. Otherwise small parts fold, and drop their sealed seasons.
    package func missing(for query: LevelQuery, of key: LeaderboardKey, now: Timestamp, pins: inout [AnyObject])
        -> [MissingPiece]
    {
        guard query.readsRankings, shard.hasStored || query.window != nil, let whole = shard.inMemory(key),
            let reading = try? LevelReading(query, of: whole, in: shard, now: now), shard.hasStored || !reading.isLive
        else { return [] }
        var (missing, held) = ([MissingPiece](), [AnyObject]())
        for row in reading.rows {
            switch reading.residency(of: row) {
            case .stored(let stored): missing.append(.leaderboard(stored))
            case .resident(let part) where !reading.isLive:
                held.append(part.members)
                part.lastUse = reading.now
                missing += shard.missing(for: key, reading.selector(of: row), now: now)
            case .resident, nil: break
            }
        }
        pins = held
        return missing
    }

    package func page(_ query: LevelQuery, of key: LeaderboardKey, metadata: Bool, now: Timestamp) throws(Refusal)
        -> LevelPage
    {
        let whole = try shard.use(key, now: now)
        let reading = try LevelReading(query, of: whole, in: shard, now: now)
        var page = LevelPage(dimension: reading.dimensionName)
        (page.total, page.hasMore) = (reading.matches.count, reading.rows.endIndex < reading.matches.upperBound)
        (page.season, page.nextReset) = (reading.season?.id, reading.season?.end)
        page.isOverByTestClock = shard.isOverByTestClock(reading.season, of: key, now: now)
        page.rows.reserveCapacity(reading.rows.count)
        if query.readsRankings { page.records.reserveCapacity(reading.rows.count) }
        if query.user != nil { page.ownEntries.reserveCapacity(reading.rows.count) }
        let isSnapshot = !reading.isLive && whole.showsAllTime(query.window ?? "")
        for row in reading.rows {
            if row.described == nil {
                row.described = whole.describeLevel(LevelID(dimension: reading.dimension, value: row.value))
            }
            page.rows.append(LevelPage.Row(level: row.described!))
            guard query.readsRankings, let board = try reading.board(of: row) else { continue }
            page.addEntries(of: board, row, for: query, metadata: metadata && !isSnapshot)
        }
        whole.addDisplay(to: &page.records)
        whole.addDisplay(to: &page.ownEntries)
        return page
    }
}

/// A query, resolved against its leaderboard.
private struct LevelReading {
    let shard: Shard
    let whole: Leaderboard
    let now: Timestamp
    let dimension: Int
    let matches: Range<Int>
    let rows: ArraySlice<LevelIndex.Row>
    let season: Season?
    /// Whether the boards are open, and so in memory with their parts.
    let isLive: Bool
    private let ranking: BoardSelector
    /// Nil if a live reading takes the all-time boards.
    private let liveSeason: SeasonName?

    init(_ query: LevelQuery, of whole: Leaderboard, in shard: Shard, now: Timestamp) throws(Refusal) {
        (self.shard, self.whole, self.now) = (shard, whole, max(now, shard.time))
        dimension = try shard.levels.dimension(named: query.dimension, of: whole)
        let index = whole.levelIndex(of: dimension)
        matches = index.places(withPrefix: Array(query.prefix.utf8))
        let start = max(matches.lowerBound, query.after.map { index.place(of: Array($0.utf8) + [0]) } ?? 0)
        rows = index.rows[(start..<start + query.limit).clamped(to: matches)]
        ranking = BoardSelector(window: query.window, season: query.season)
        guard let window = query.window else {
            if query.season != nil { throw .unknownSeason }
            (season, isLive, liveSeason) = (nil, true, nil)
            return
        }
        let time = whole.time(at: now)
        let selected = try whole.season(of: ranking, now: time)
        season = selected
        isLive = selected?.contains(time) == true
        liveSeason = whole.showsAllTime(window) ? nil : selected.map { SeasonName(window: window, id: $0.id) }
    }

    var dimensionName: String { whole.form.definition.dimensions[dimension] }

    func selector(of row: LevelIndex.Row) -> BoardSelector {
        var selector = ranking
        (selector.dimension, selector.value) = (dimensionName, String(decoding: row.value, as: UTF8.self))
        return selector
    }

    func residency(of row: LevelIndex.Row) -> Shard.Residency? {
        if let number = row.partNumber, let known = shard.leaderboards[number] { return known }
        guard whole.members.number(of: row.value, dimension: dimension) != nil else { return nil }
        row.partNumber = shard.partNumber(of: selector(of: row), in: whole)
        return row.partNumber.flatMap { shard.leaderboards[$0] }
    }

    func board(of row: LevelIndex.Row) throws(Refusal) -> Board? {
        guard case .resident(let part)? = residency(of: row) else { return nil }
        part.lastUse = now
        guard isLive else { return try shard.view(of: whole, selector(of: row), now: now).board }
        guard let liveSeason else { return part.allTime }
        return part.board(named: liveSeason)
    }
}

extension LevelPage {
    /// Completes the last row.
    fileprivate mutating func addEntries(of board: Board, _ row: LevelIndex.Row, for query: LevelQuery, metadata: Bool)
    {
        let (members, ranking, last) = (board.members, board.ranking, rows.count - 1)
        // As in `Shard.read`, a hidden viewer is shown for the moment.
        var shown: UInt32?
        if ranking.hidden != nil, let viewer = query.player ?? query.user, !viewer.isEmpty,
            let member = members.find(viewer), members.isHidden(member)
        {
            shown = member
            board.setHidden(false, member)
        }
        defer { if let shown { board.setHidden(true, shown) } }
        let count = ranking.count(in: 0)
        guard count > 0, let first = ranking.entry(at: 0, in: 0) else { return }
        let holder = members.table.name(of: board.member(of: first.slot))
        if !row.holder.withUnsafeBytes({ $0.hasBytes(of: holder) }) { row.holder = Array(holder) }
        (rows[last].playerCount, rows[last].record) = (count, records.count)
        records.append(board.entry(at: first.slot, key: first.key, of: row.holder, Rank(1), metadata: metadata))
        guard let user = query.user, let member = members.find(user), let slot = board.slot(of: member),
            !ranking.isHidden(slot), let key = ranking.forest.key(of: slot)
        else { return }
        rows[last].own = ownEntries.count
        ownEntries.append(board.entry(at: slot, key: key, of: user, board.rank(of: slot), metadata: metadata))
    }
}

extension Board {
    @inline(__always)
    fileprivate func entry(at slot: UInt32, key: UInt64, of user: [UInt8], _ rank: Rank, metadata hasMetadata: Bool)
        -> Entry
    {
        var entry = Entry(
            rank: rank, user: user, score: score(of: slot, key: key), updatedAt: updateTime(of: slot),
            metadata: hasMetadata ? metadata(of: slot) : nil)
        entry.attachmentByteCount = attachmentLink(at: slot)?.byteCount
        return entry
    }
}
