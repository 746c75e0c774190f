import Leaderboards
import ShardModel

// Clans as the rows of a ranking. Wherever a player is asked for, their clan answers.
extension Shard {
    @inline(never)
    func clanPage(
        of leaderboard: Leaderboard, _ selector: BoardSelector, by dimension: String, _ request: PageRequest,
        seenBy viewer: [UInt8]?, now: Timestamp
    ) throws(Refusal) -> Page {
        let (table, view) = try groups.table(selector, by: dimension, of: leaderboard, now: now)
        var page = Page()
        describe(view, of: leaderboard, in: &page, now: now)
        (page.total, page.columns) = (table?.count ?? 0, Array(page.columns.prefix(1)))
        let own: UInt32?
        let range: Range<Int>
        switch request {
        case .from(let offset, let limit):
            own = viewer.flatMap { visibleClan(of: $0, in: table, view) }
            let start = min(max(offset, 0), page.total)
            range = start..<min(start + limit, page.total)
        case .around(let user, let radius):
            own = visibleClan(of: user, in: table, view)
            guard let index = own.flatMap({ table?.index(of: $0) }) else { throw .unknownUser }
            range = max(0, index - radius)..<min(page.total, index + radius + 1)
        }
        page.offset = range.lowerBound
        guard let table else { return page }
        page.entries = table.clans(at: range).compactMap { table.entry(of: $0, isOwn: $0 == own, in: leaderboard) }
        return page
    }

    @inline(never)
    func clanEntries(
        of users: [[UInt8]], in leaderboard: Leaderboard, _ selector: BoardSelector, by dimension: String,
        now: Timestamp
    ) throws(Refusal) -> (entries: [Entry?], total: Int, season: Season?) {
        let (table, view) = try groups.table(selector, by: dimension, of: leaderboard, now: now)
        let entries: [Entry?] = users.map { user in
            guard view.slot(of: user).map(view.isHidden) == false else { return nil }
            return table?.clan(of: user).flatMap { table?.entry(of: $0, isOwn: true, in: leaderboard) }
        }
        return (entries, table?.count ?? 0, view.season)
    }

    /// Other players can't find a hidden one.
    private func visibleClan(of user: [UInt8], in table: ClanTable?, _ view: BoardView) -> UInt32? {
        isReadByPlayer && view.slot(of: user).map(view.isHidden) == true ? nil : table?.clan(of: user)
    }
}

extension ClanTable {
    fileprivate func entry(of clan: UInt32, isOwn: Bool, in leaderboard: Leaderboard) -> Entry? {
        guard let row = row(of: clan) else { return nil }
        var entry = Entry(rank: Rank(row.rank), user: row.name, score: row.score, updatedAt: nil, metadata: nil)
        (entry.memberCount, entry.isOwnClan) = (UInt32(row.memberCount), isOwn)
        entry.display = leaderboard.form.definition.display(of: row.score)
        return entry
    }
}
