import Leaderboards
import RankTrees
package import ShardModel

/// The leaders of a leaderboard's open rankings before a change.
struct Leaders {
    fileprivate let leaderboard: Leaderboard
    fileprivate let user: [UInt8]
    fileprivate(set) var rankings: [(board: Board, first: UInt32?, wasLedByUser: Bool)] = []
}

// A submission's outcome shows when its own player takes the lead. Every other change of the lead is logged here.
extension Shard {
    /// - Parameter user: whose entries are about to change. It matters if rank 1 is shared.
    /// - Parameter mayEnter: whether the user may get new entries. Otherwise only their present rankings can change.
    func leaders(of leaderboard: Leaderboard, watching user: some Sequence<UInt8> = [UInt8](), mayEnter: Bool = false)
        -> Leaders?
    {
        guard leaderboard.kind.policy.events == .always else { return nil }
        var leaders = Leaders(leaderboard: leaderboard, user: Array(user))
        var slots: [Leaderboard.SeasonSlot] = []
        if mayEnter || leaders.user.isEmpty {
            slots = leaderboard.seasons.filter { !$0.isClosed }
        } else if let member = leaders.user.withUnsafeBytes(leaderboard.findMember) {
            slots = leaderboard.slots(withEntryOf: member)
        }
        for board in [leaderboard.allTime] + slots.compactMap({ $0.isDraft ? nil : $0.board }) {
            leaders.rankings.append((board, board.firstSlot, board.leadingSlot(of: leaders.user) != nil))
        }
        return leaders
    }

    func announceLeaders(since leaders: Leaders?, into record: inout RecordBuilder) {
        guard let leaders else { return }
        for (board, first, wasLedByUser) in leaders.rankings {
            let own = board.leadingSlot(of: leaders.user)
            guard wasLedByUser ? own == nil : own != nil || board.firstSlot != first else { continue }
            announce(own ?? board.firstSlot, in: board, of: leaders.leaderboard, &record)
        }
    }

    /// Announces the new leaders where a score has cost its player the lead.
    func announceLeaders(after outcome: SubmissionOutcome, in leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        guard !outcome.isHidden, leaderboard.kind.policy.events == .always else { return }
        if isFall(from: outcome.previousRank, to: outcome.rank) {
            announce(leaderboard.allTime.firstSlot, in: leaderboard.allTime, of: leaderboard, &record)
        }
        for window in outcome.windows where isFall(from: window.previousRank, to: window.rank) {
            guard let index = leaderboard.index(ofSeason: window.season, window: window.window),
                let board = leaderboard.seasons[index].board
            else { continue }
            announce(board.firstSlot, in: board, of: leaderboard, &record)
        }
    }

    /// The first member of each open ranking, before a replay replaces the boards.
    func leadingMembers(of leaderboard: Leaderboard) -> [SeasonName?: UInt32] {
        var members: [SeasonName?: UInt32] = [:]
        for (board, first, _) in leaders(of: leaderboard)?.rankings ?? [] {
            members[board.name] = first.map(board.member)
        }
        return members
    }

    func announceLeaders(
        replacing former: [SeasonName?: UInt32], in leaderboard: Leaderboard, _ record: inout RecordBuilder
    ) {
        for (board, first, _) in leaders(of: leaderboard)?.rankings ?? []
        where first.map(board.member) != former[board.name] {
            announce(first, in: board, of: leaderboard, &record)
        }
    }

    /// The leaders of the project's leaderboards in memory that have the user.
    func leaders(ofProject project: String, watching user: [UInt8]) -> [Leaders] {
        var found: [Leaders] = []
        for case .resident(let leaderboard) in leaderboards.values
        where leaderboard.kind.policy.events == .always && leaderboard.key.project == project
            && !moves.isAway(leaderboard.key)
        {
            guard user.withUnsafeBytes({ leaderboard.findMember($0) }) != nil else { continue }
            if let leaders = leaders(of: leaderboard, watching: user) { found.append(leaders) }
        }
        return found.sorted { $0.leaderboard.number < $1.leaderboard.number }
    }

    private func announce(_ slot: UInt32?, in board: Board, of leaderboard: Leaderboard, _ record: inout RecordBuilder)
    {
        // One command can remove thousands of leaders in turn.
        guard let slot, record.hasSpareRoom else { return }
        let lead = FeedEvent.Lead(
            user: leaderboard.members.name(of: board.member(of: slot)), score: board.score(of: slot),
            window: board.window, season: board.isAllTime ? nil : board.season.id)
        begin(.leader, in: &record)
        LeaderOperation(leaderboard: leaderboard.number, lead: lead).write(to: &record.writer)
    }
}

@inline(__always)
private func isFall(from previous: Rank?, to rank: Rank?) -> Bool { previous?.number == 1 && rank?.number != 1 }

extension SubmissionOutcome {
    @inline(__always)
    var losesLead: Bool {
        if isFall(from: previousRank, to: rank) { return true }
        return windows.indices.contains { isFall(from: windows[$0].previousRank, to: windows[$0].rank) }
    }
}

extension Board {
    fileprivate var name: SeasonName? { window.map { SeasonName(window: $0, id: season.id) } }
    fileprivate var firstSlot: UInt32? { visibleCount == 0 ? nil : ranking.entry(at: 0, in: 0)?.slot }

    /// Nil unless the user is visible at rank 1.
    fileprivate func leadingSlot(of user: [UInt8]) -> UInt32? {
        guard !user.isEmpty, let member = members.find(user), let slot = slot(of: member) else { return nil }
        return !ranking.isHidden(slot) && rank(of: slot).number == 1 ? slot : nil
    }
}

/// Operation 42, which only makes an event: u32 leaderboard number, run user, the score, optional window and season.
struct LeaderOperation: FieldCoded {
    let leaderboard: UInt32
    let lead: FeedEvent.Lead

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .value(\.lead))
}

extension FeedEvent.Lead: FieldCoded {
    package static let layout = Layout(
        Self.init, .bytes(\.user), .value(\.score), .optionalText(\.window), .optionalText(\.season))
}
