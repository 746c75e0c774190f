import Formats
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel

/// The friends or members of a circle whom a viewer may see.
struct FriendList {
    private(set) var users: [[UInt8]] = []
    private(set) var appearances: [Appearance] = []

    /// Leaves out anonymous players, since the viewer could tell whose row a masked one is.
    init(_ companions: Companions, seenBy viewer: [UInt8]?) {
        users.reserveCapacity(companions.count)
        appearances.reserveCapacity(companions.count)
        companions.forEach { user, profile in
            let (user, appearance) = (Array(user), profile.appearance)
            if appearance.isAnonymous, let viewer, viewer != user { return }
            users.append(user)
            appearances.append(appearance)
        }
    }
}

/// A request for a ranking among friends or in a circle.
struct FriendRanking {
    /// A player and all whom they follow.
    static let rowCountMax = 501

    let key: LeaderboardKey
    let companions: CompanionsQuestion
    /// Its name for cursors.
    let list: String
    let board: BoardSelector
    let rows: Range<Int>
    let options: ReadOptions

    /// All entries of the friends, in order. The user sees their own even if they are hidden.
    func read(among friends: FriendList, isReversed: Bool, from service: any LeaderboardService)
        async throws(ServiceError) -> Positioned<Page>
    {
        let service = companions.user.map { PlayerService(service, player: $0) } ?? service
        return try await service.entries(key, board, users: friends.users, options).map { found in
            // Entries are large, so ranks and indices are sorted instead.
            var order: [Int] = []
            order.reserveCapacity(found.entries.count)
            for index in found.entries.indices {
                if let rank = found.entries[index]?.rank { order.append(rank.number << 16 | index) }
            }
            order.sort()
            if isReversed { order.reverse() }
            var page = Page()
            page.entries.reserveCapacity(order.count)
            for index in order.lazy.map({ $0 & 0xFFFF }) {
                guard var entry = found.entries[index] else { continue }
                (entry.name, entry.details) = (friends.appearances[index].name, friends.appearances[index].details)
                if isReversed { entry = entry.reversed(in: found.total) }
                page.entries.append(entry)
            }
            (page.total, page.season, page.nextReset) = (order.count, found.season, found.nextReset)
            page.isOverByTestClock = found.isOverByTestClock
            return page
        }
    }

    /// The requested rows of what `read` has returned.
    func json(_ all: Positioned<Page>, isOver: Bool, isLive: Bool) -> JSONWriter {
        let (page, shown) = (all.value, rows.clamped(to: all.value.entries.indices))
        func cursor(_ place: Cursor.Place) -> String { Cursor(place, season: page.season).encoded(for: list) }
        var writer = JSONWriter(capacity: 192 * shown.count + 768)
        writer.object {
            if isLive { $0.member("leaderboard", key.id) }
            $0.array("entries", shown) { $0.entry(at: $1, among: page.entries, options) }
            $0.member("total", page.total)
            $0.seasonMembers(page.season, page.nextReset, isOver: isOver)
            $0.member("next", shown.upperBound < page.total ? cursor(.forward(offset: shown.upperBound)) : nil)
            $0.member("prev", shown.lowerBound > 0 ? cursor(.backward(offset: shown.lowerBound)) : nil)
            if !isLive { writeOwn(among: page.entries, to: &$0) }
            $0.positionMembers(all, options)
        }
        return writer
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
