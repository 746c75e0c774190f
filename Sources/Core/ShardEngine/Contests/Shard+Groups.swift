package import Leaderboards
import RankTrees
package import ShardModel

extension Shard {
    /// The groups at some places or, if the selector has a value, that group and its members at these places.
    package func groups(_ key: LeaderboardKey, _ selector: BoardSelector, at places: Range<Int>, now: Timestamp)
        throws(Refusal) -> GroupPage
    {
        let leaderboard = try resident(key, at: now)
        leaderboard.lastUse = max(now, time)
        guard
            let rule = leaderboard.definition.contest.groups.first(where: {
                $0.dimension == selector.dimension ?? $0.dimension
            })
        else { throw .objection(.unknownGroup) }
        var selector = selector
        selector.dimension = rule.dimension
        let view = try view(of: leaderboard, selector, now: now)
        var page = GroupPage()
        (page.dimension, page.season) = (rule.dimension, view.season?.id)
        if selector.value != nil, view.total == 0 { throw .objection(.unknownGroup) }
        guard let board = view.board, let dimension = view.dimension else { return page }

        let groups = board.groups(by: rule, dimension: dimension)
        page.total = groups.order.totalCount
        var numbers = [view.tree]
        if selector.value == nil {
            numbers = groups.groups(at: places)
        } else {
            page.members = view.entries(places.clamped(to: 0..<view.total), metadata: false)
        }
        page.groups = numbers.compactMap { board.row(of: $0, in: groups, dimension: dimension) }
        return page
    }

    /// Changes a user's value of a dimension without a score. They needn't have an entry yet.
    package func setGroup(_ membership: GroupMembership, _ key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let leaderboard = try defined(key, at: record.time)
        let definition = leaderboard.definition
        guard let dimension = membership.dimension ?? definition.contest.groups.first?.dimension,
            definition.describesPlayer(dimension),
            !definition.isCohort(dimension)
        else { throw .unknownDimension }
        if leaderboard.value(of: membership.user, dimension: dimension) == membership.group { return }
        if !leaderboard.isPart, membership.user.withUnsafeBytes({ leaderboard.members.table.find($0) }) == nil {
            try leaderboard.account?.require(
                Holdings(storedBytes: StoredBytes.ofMember(nameByteCount: membership.user.count)))
        }
        leaderboard.tail = nil
        takeDueSnapshots(of: leaderboard, into: &record)
        lockGroupsAtEnd(in: leaderboard, into: &record)
        carryOut(
            MembershipOperation(
                leaderboard: leaderboard.number, user: membership.user, dimension: dimension, group: membership.group,
                at: membership.at ?? leaderboard.time(at: record.time)),
            into: &record)
    }

    /// Marks the seasons that are open beyond their end, so that later changes of membership leave them alone.
    ///
    /// Older logs have no marks, and so replay as they ran. For the same reason, a draft copies those of its leaderboard.
    func lockGroupsAtEnd(in leaderboard: Leaderboard, into record: inout RecordBuilder) {
        guard usesCurrentLog, !leaderboard.form.definition.contest.groups.isEmpty else { return }
        let original = leaderboard.isDraft ? numbers[leaderboard.key.drafted].flatMap { leaderboards[$0] } : nil
        // All seasons of a draft are open, and each was the last when it opened.
        for slot in leaderboard.seasons.suffix(leaderboard.isDraft ? 1 : leaderboard.seasons.count) where !slot.isClosed
        {
            let (key, end) = (slot.note.groupLock, slot.season.end ?? .never)
            guard leaderboard.members.notes[key] == nil, !leaderboard.isBackfill(slot) else { continue }
            var isNeeded = end < slot.closesAt || end <= leaderboard.time(at: record.time)
            if case .resident(let whole)? = original, whole.index(ofSeason: slot.season.id, window: slot.window) != nil
            {
                isNeeded = whole.members.notes[key] != nil
            }
            if isNeeded { carryOut(NoteOperation(leaderboard: leaderboard.number, key: key, value: []), into: &record) }
        }
    }
}

extension Leaderboard {
    /// Whether a change of group comes too late for a season.
    func isLocked(_ slot: SeasonSlot, dimension: Int, at time: Timestamp) -> Bool {
        slot.season.end ?? .never <= time
            && form.definition.contest.groups.contains { $0.dimension == form.definition.dimensions[dimension] }
            && members.notes[slot.note.groupLock] != nil
    }

    /// Empty for none.
    func value(of user: [UInt8], dimension: String) -> [UInt8] {
        guard let member = user.withUnsafeBytes({ members.table.find($0) }),
            let index = form.definition.dimensions.firstIndex(of: dimension)
        else { return [] }
        return members.valueName(of: member, dimension: index)
    }
}

extension Board {
    fileprivate func groups(by rule: GroupRule, dimension: Int) -> GroupRanking {
        let slice = slices[dimension]
        let groups = slice.groups.flatMap { $0.rule == rule ? $0 : nil } ?? GroupRanking(rule, of: slice, rules)
        slice.groups = groups
        groups.settle(in: slice) { members.valueName($0, dimension: dimension) }
        return groups
    }

    fileprivate func row(of group: UInt32, in groups: GroupRanking, dimension: Int) -> GroupPage.Group? {
        guard let key = groups.order.key(of: group), let tree = groups.order.tree(of: group) else { return nil }
        return GroupPage.Group(
            rank: groups.rank(ofKey: key, in: tree), name: members.valueName(group, dimension: dimension),
            score: Score([groups.column.value(ofBits: groups.column.bits(ofKey: key))]),
            memberCount: slices[dimension].count(in: group),
            countedCount: groups.countedCount(of: group, in: slices[dimension]))
    }
}
