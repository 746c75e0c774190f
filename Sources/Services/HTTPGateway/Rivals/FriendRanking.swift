import Formats
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel

/// A request for a ranking among friends or in a circle.
struct FriendRanking {
    let key: LeaderboardKey
    let companions: CompanionsQuestion
    /// Its name for cursors.
    let list: String
    let board: BoardSelector
    let rows: Range<Int>
    let options: ReadOptions
    let viewer: [UInt8]?
    let isLive: Bool

    /// All entries of the friends, in order. The user sees their own even if they are hidden.
    func read(among friends: Companions, isReversed: Bool, from service: any LeaderboardService)
        async throws(ServiceError) -> Positioned<Page>
    {
        var found = try await service.answer(
            CompanionRankingQuestion(key, board, options, friends, of: companions.user))
        found.value.addProfiles(of: friends, seenBy: viewer)
        return found.map { ranking in
            var page = isReversed ? ranking.page.reversed() : ranking.page
            // So that a live page doesn't change with every new player.
            (page.offset, page.total) = (0, page.entries.count)
            return page
        }
    }

    func json(_ all: Positioned<Page>, isOver: Bool) -> JSONWriter {
        var writer = JSONWriter(capacity: 192 * min(rows.count, all.value.entries.count) + 768)
        write(all, isOver: isOver, to: &writer)
        return writer
    }

    /// Writes the requested rows out of all entries of the friends.
    func write(_ all: Positioned<Page>, isOver: Bool, to writer: inout JSONWriter) {
        let total = all.value.entries.count
        let (page, shown) = (all.value, rows.clamped(to: all.value.entries.indices))
        func cursor(_ place: Cursor.Place) -> String { Cursor(place, season: page.season).encoded(for: list) }
        writer.object {
            if isLive { $0.member("leaderboard", key.id) }
            $0.array("entries", shown) { $0.entry(at: $1, among: page.entries, options) }
            $0.member("total", total)
            $0.seasonMembers(page.season, page.nextReset, isOver: isOver)
            $0.member("next", shown.upperBound < total ? cursor(.forward(offset: shown.upperBound)) : nil)
            $0.member("prev", shown.lowerBound > 0 ? cursor(.backward(offset: shown.lowerBound)) : nil)
            if !isLive { writeOwn(among: page.entries, to: &$0) }
            $0.positionMembers(all, options)
        }
    }

    func writeOwn(among entries: [Entry], to writer: inout JSONWriter) {
        writer.name("me")
        let user = companions.user ?? []
        guard let index = entries.indices.first(where: { entries[$0].user == user }) else { return writer.null() }
        writer.entry(at: index, among: entries, options)
    }
}

extension [Entry] {
    /// The rank among these sorted entries, as in 1-1-3.
    func relativeRank(at index: Int) -> Rank {
        var first = index
        while first > 0, self[first - 1].rank == self[index].rank { first -= 1 }
        return Rank(index: first)
    }
}

extension JSONWriter {
    fileprivate mutating func entry(at index: Int, among entries: [Entry], _ options: ReadOptions) {
        object {
            $0.entryMembers(entries[index], options)
            $0.member("relative_rank", entries.relativeRank(at: index))
        }
    }
}
