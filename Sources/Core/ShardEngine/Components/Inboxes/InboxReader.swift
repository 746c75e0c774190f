import Leaderboards
import RankTrees
import ShardModel

/// Compares the rankings of one leaderboard with what a player has read about them.
struct InboxReader {
    /// A record from before `InboxStart` is looked for down to this place.
    private static let presumedPlaceMax = 100

    private let user: [UInt8]
    private let friends: [(user: [UInt8], hash: UInt32)]
    private let followingHash: UInt32
    private let whole: Leaderboard
    private let now: Timestamp

    init(_ user: [UInt8], following friends: [[UInt8]], in whole: Leaderboard, now: Timestamp) {
        (self.user, self.whole, self.now) = (user, whole, now)
        self.friends = friends.map { ($0, UInt32(truncatingIfNeeded: checksum(of: $0))) }
        followingHash = self.friends.reduce(0) { $0 &+ $1.hash }
    }

    /// Adds a ranking's news. Returns the next mark, unless the stored one still holds.
    ///
    /// - Parameter start: older notes are about entries that were cleared
    func read(
        _ ranking: WatchedRanking, _ view: BoardView, existingSince start: Timestamp,
        into news: inout [InboxNews.Overtaking]
    ) -> InboxNews.Update? {
        guard let board = view.board, let own = view.slot(of: user) else { return nil }
        let (season, name, rank) = (view.season?.id, ranking.encoded, board.rank(of: own))
        var mark: ReadMark? = whole.members.notes.decoded(InboxNote.marks(of: user) + name)
        var held: HeldRecord? = whole.members.notes.decoded(InboxNote.records(of: user) + name)
        if mark?.season != season || mark?.at ?? start < start { mark = nil }
        if held?.season != season || held?.at ?? start < start { held = nil }

        let known = Dictionary((mark?.ahead ?? []).map { ($0.hash, $0.key) }) { first, _ in first }
        var (ahead, passed) = ([ReadMark.Ahead](), [UInt32]())
        for friend in friends {
            guard let slot = view.slot(of: friend.user), !view.isHidden(slot), board.rank(of: slot) < rank else {
                continue
            }
            ahead.append(.init(hash: friend.hash, key: board.ranking.forest.key(of: slot)!))
            if hasPassed(slot, own, in: board, since: mark, knownKey: known[friend.hash]) { passed.append(slot) }
        }

        var next = ReadMark(
            season: season, at: now, clockTime: whole.time(at: now), isFirst: rank.number == 1,
            followingHash: followingHash, ahead: ahead, lostCount: mark?.lostCount ?? 0)
        var record = InboxNews.Overtaking.Record.notHeld
        if rank.number > 1, let held, held.count != next.lostCount {
            (record, next.lostCount) = (.lost, held.count)
        } else if rank.number > 1, mark?.isFirst == true {
            record = .lost
        } else if rank.number > 1, mark == nil, mayHaveLedUnnoted(own, in: board) {
            record = .presumablyLost
        }
        let leader = record == .notHeld ? nil : board.ranking.entry(at: 0, in: 0)?.slot
        let rivals = Set(passed + (leader.map { [$0] } ?? [])).map { (view.index(of: $0) ?? 0, $0) }
        for (_, slot) in rivals.sorted(by: <) {
            news.append(
                .init(
                    ranking: ranking, season: season, rival: entry(slot, in: board), own: entry(own, in: board),
                    isByFriend: passed.contains(slot), record: slot == leader ? record : .notHeld))
        }
        let isKnown = rivals.isEmpty && mark?.ahead == ahead && mark?.followingHash == followingHash
        return isKnown && mark?.isFirst == next.isFirst ? nil : .init(ranking: ranking, mark: next)
    }

    /// Whether a friend who is ahead now has been behind the player since the mark.
    ///
    /// - Parameter knownKey: the friend's key in the mark, if they were ahead then
    private func hasPassed(_ friend: UInt32, _ own: UInt32, in board: Board, since mark: ReadMark?, knownKey: UInt64?)
        -> Bool
    {
        guard let theirTime = board.updateTime(of: friend), let ownTime = board.updateTime(of: own) else {
            return false
        }
        guard let mark else { return theirTime >= ownTime }
        let readAt = mark.clockTime
        // Times would miss a score from an offline queue, so they only rule out those who were just followed.
        guard let knownKey else { return mark.followingHash == followingHash || theirTime >= readAt }
        // The player has beaten the known score, and the friend has answered. Further columns aren't known.
        let ownKey = board.ranking.forest.key(of: own)!
        let isBeaten = ownKey < knownKey || (ownKey == knownKey && !board.rules.hasOneColumn && ownTime > readAt)
        return isBeaten && theirTime >= ownTime
    }

    private func mayHaveLedUnnoted(_ own: UInt32, in board: Board) -> Bool {
        guard let time = board.updateTime(of: own), let index = board.ranking.index(of: own),
            index < Self.presumedPlaceMax
        else { return false }
        if let start: InboxStart = whole.members.notes.decoded(InboxNote.start), time > start.at { return false }
        var isOldest = true
        board.ranking.forEach(in: 0, at: 0..<index) {
            isOldest = board.updateTime(of: $0.slot) ?? time >= time
            return isOldest
        }
        return isOldest
    }

    private func entry(_ slot: UInt32, in board: Board) -> Entry {
        var entry = BoardView.entry(slot, rank: board.rank(of: slot), false, in: board)
        entry.display = whole.form.definition.display(of: entry.score)
        return entry
    }
}
