import Leaderboards
import ShardModel

/// A level with everything that is derived from it: the mix, and the levels of other dimensions. Valid for one step.
struct LevelRankings {
    private typealias Plan = [(owner: Leaderboard, changes: [LevelRemainder.Change])]
    /// Of an attachment's link. Without a target, it is removed.
    private typealias Move = (owner: Leaderboard, source: SeasonName, target: SeasonName?)

    let level: Leaderboard
    private let whole: Leaderboard
    private let shard: Shard
    private let remainder: LevelRemainder
    private var siblings: [Leaderboard] = []
    private var crossing: [Leaderboard] = []

    /// Nil if the level has no scores. Precondition: all levels are in memory.
    init?(_ id: LevelID, of whole: Leaderboard, in shard: Shard) throws(Refusal) {
        let key = LevelKey(
            whole: whole.key, dimension: whole.form.definition.dimensions[id.dimension],
            value: String(decoding: id.value, as: UTF8.self))
        guard let number = shard.number(of: key, in: whole) else { return nil }
        level = try shard.loaded(number)
        (self.whole, self.shard, remainder) = (whole, shard, LevelRemainder(whole.definition))
        for other in try shard.levelNumbers(of: whole).map(shard.loaded) where other !== level && other.kind == .level {
            if whole.isSibling(other, of: key) { siblings.append(other) } else { crossing.append(other) }
        }
    }

    /// Closes the seasons that must not change any more.
    func catchUp(_ record: inout RecordBuilder) throws(Refusal) {
        try shard.takeDueSnapshots(of: whole, closingOthers: true, into: &record)
        try catchUp(level, &record)
    }

    /// Takes a player out of the level's open rankings, and derives the others again.
    ///
    /// - Parameter place: set to keep the entries for an undo
    func remove(_ user: [UInt8], keeping place: UInt32?, _ record: inout RecordBuilder) throws(Refusal) {
        let lost = level.openEntries(of: user)
        for other in crossing.having(user, &record) { try catchUp(other, &record) }
        var (plan, moves) = removal(of: user, fromDraft: false, isParking: place != nil, &record)
        guard let place else {
            if shard.drafts.hasOnlyCopy(ofEntriesOf: user, in: whole) {
                let drafted = removal(of: user, fromDraft: true, isParking: false, &record)
                (plan, moves) = (plan + drafted.plan, moves + drafted.moves)
            }
            try rewrite(plan, of: user, after: moves, reserving: 0, &record)
            if lost.isEmpty { return shard.clearedEntries.drop(user, in: level, &record) }
            user.withUnsafeBytes { name in
                let wasThere = shard.apply(
                    shard.log(RemovalOperation(leaderboard: level.number, user: name), into: &record))
                precondition(wasThere, "the entries were just found")
            }
            return
        }
        let kept = ClearedPlayer(user: user, place: place, entries: entries(lost, of: user, before: plan))
        try rewrite(plan, of: user, after: moves, reserving: kept.encoded.count + 512 * (lost.count + 2), &record)
        shard.clearedEntries.keep(kept, in: level, &record)
        for (season, _) in lost { shard.rewriteEntry(of: user, in: season, of: level, to: nil, into: &record) }
        record.work += 2 + lost.count
    }

    /// What the other rankings lose with a player's entries on the level.
    private func removal(of user: [UInt8], fromDraft isDraft: Bool, isParking: Bool, _ record: inout RecordBuilder)
        -> (plan: Plan, moves: [Move])
    {
        func entries(_ owner: Leaderboard) -> LevelRemainder.Entries { owner.openEntries(of: user, inDraft: isDraft) }
        let lost = entries(level)
        var plan: Plan = crossing.having(user, &record).map {
            ($0, remainder.withoutCopies(of: lost, among: entries($0)))
        }
        let mix = remainder.changes(of: entries(whole), without: lost) { siblings.having(user, &record).map(entries) }
        plan.append((whole, mix))
        record.work += 1 + lost.count + 2 * mix.count
        var moves: [Move] = []
        for (index, (owner, changes)) in plan.enumerated() {
            for (place, (season, _)) in changes.enumerated() {
                let name = isDraft ? Draft.name(of: season) : season
                plan[index].changes[place].season = name
                let (ranking, at) = (name ?? .allTimeRanking, owner.storedEntry(of: user, in: name)?.at)
                guard owner.members.attachmentLink(of: user, in: ranking) != nil,
                    lost.contains(where: { $0.entry.at == at && (owner !== whole || $0.season == season) })
                else { continue }
                moves.append((owner, ranking, isParking ? parked(ranking) : nil))
            }
        }
        return (plan, moves)
    }

    /// Where a ranking's attachments from this level wait for an undo.
    private func parked(_ ranking: SeasonName) -> SeasonName? {
        guard let name = level.rankedLevel, let clear = level.clearedEntries else { return nil }
        return ranking.parked(byClearOf: name, at: clear.clearedAt)
    }

    /// Brings a player back to the rankings that are still running, or whose result no prize depends on.
    func restore(_ player: ClearedPlayer, _ record: inout RecordBuilder) throws(Refusal) {
        let user = player.user
        var (plan, returns) = (Plan(), [Move]())
        func add(_ kept: ClearedPlayer.Kept, to owner: Leaderboard) {
            let current = owner.storedEntry(of: user, in: kept.season)
            guard takesEntries(kept.season, in: owner, at: record.time), !whole.hasRejected(kept.entry, of: user),
                var entry = try? remainder.entry(current, replacing: nil, with: kept.entry, others: { [] })
            else { return }
            if current == nil, owner === whole {
                entry.values = player.entries.first { $0.owner == .mix && $0.season == kept.season }?.entry.values ?? []
            }
            plan.append((owner, [(kept.season, entry)]))
            let ranking = kept.season ?? .allTimeRanking
            guard entry.at == kept.entry.at, entry.metadata == kept.entry.metadata, let source = parked(ranking),
                owner.members.attachmentLink(of: user, in: source) != nil
            else { return }
            returns.append((owner, source, ranking))
        }
        // All-time first, because an entry in a season needs one there.
        for kept in player.entries.reversed() {
            switch kept.owner {
            case .level: for owner in [level, whole] { add(kept, to: owner) }
            case .mix: break
            case .crossing:
                guard let other = crossing.first(where: { $0.rankedLevel == kept.crossing }),
                    user.withUnsafeBytes({ other.hasMember($0) })
                else { continue }
                try catchUp(other, &record)
                add(kept, to: other)
            }
        }
        try rewrite(plan, of: user, after: [], reserving: returns.count * Attachments.moveByteCountMax, &record)
        make(returns, of: user, &record)
        shard.clearedEntries.finishReturn(of: user, to: level, &record)
        record.work += 2 + 2 * plan.count
    }

    private func takesEntries(_ season: SeasonName?, in owner: Leaderboard, at time: Timestamp) -> Bool {
        guard let season else { return true }
        let slots = [whole, owner].map { holder in
            holder.index(ofSeason: season.id, window: season.window).map { holder.seasons[$0] }
        }
        guard let slot = slots[0], !slot.isClosed, slots[1]?.isClosed == false else { return false }
        return !(whole.awaitsClosing(slot, at: whole.time(at: time)) && whole.willHaveResult(slot))
    }

    private func entries(
        _ lost: LevelRemainder.Entries, of user: [UInt8],
        before plan: Plan
    ) -> [ClearedPlayer.Kept] {
        var kept = lost.map { ClearedPlayer.Kept(owner: .level, season: $0.season, entry: $0.entry) }
        for (owner, changes) in plan {
            for (season, new) in changes {
                guard var entry = owner.storedEntry(of: user, in: season) else { continue }
                if owner !== whole {
                    kept.append(.init(owner: .crossing, crossing: owner.rankedLevel, season: season, entry: entry))
                } else if new == nil, season != nil {
                    entry.metadata = []
                    kept.append(.init(owner: .mix, season: season, entry: entry))
                }
            }
        }
        return kept
    }

    private func catchUp(_ level: Leaderboard, _ record: inout RecordBuilder) throws(Refusal) {
        try record.requireRoomForClosing()
        shard.closeLaggingSeasons(of: level, in: whole, into: &record)
        try shard.takeDueSnapshots(of: level, into: &record)
        // Like a score, the change gives its period a snapshot. Otherwise the one before would stand for it.
        guard whole.form.hasSnapshots else { return }
        let now = whole.time(at: record.time)
        for window in whole.definition.windows where window.snapshotsKept != nil {
            guard let season = try shard.seasonToOpen(of: window, at: now, in: whole, now: now) else { continue }
            shard.open(season, of: window, in: whole, into: &record)
        }
        shard.matchSeasons(of: level, to: whole, at: now, onlySnapshots: true, into: &record)
    }

    /// Makes all changes or none.
    private func rewrite(
        _ plan: Plan, of user: [UInt8], after moves: [Move], reserving byteCount: Int,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        // With room for the removal from the level, its note, and the end of the clear.
        var count = 8192 + byteCount
        for (season, entry) in plan.flatMap(\.changes) {
            count += record.measure(
                RewriteOperation(
                    leaderboard: 0, season: season, user: user, entry: entry, earlierTieCount: nil, content: .zero))
        }
        for (owner, changes) in plan {
            let linked = changes.count {
                owner.members.attachmentLink(of: user, in: $0.season ?? .allTimeRanking) != nil
            }
            count += linked * Attachments.moveByteCountMax
        }
        try record.reserve(count)
        make(moves, of: user, &record)
        for (owner, changes) in plan {
            let former = owner === whole || owner === level ? nil : shard.leadingMembers(of: owner)
            for (season, entry) in changes {
                // A total that gains or loses the level's share keeps the attachment of its latest score.
                let (old, ranking) = (owner.storedEntry(of: user, in: season), season ?? .allTimeRanking)
                let carries = old?.at == entry?.at && old?.metadata == entry?.metadata && old?.score != entry?.score
                if carries { make([(owner, ranking, .carried)], of: user, &record) }
                shard.rewriteEntry(of: user, in: season, of: owner, to: entry, into: &record)
                if carries { make([(owner, .carried, ranking)], of: user, &record) }
            }
            if let former { shard.announceLeaders(replacing: former, in: owner, &record) }
        }
        // Readers of a level wait for the whole's last record.
        shard.changed(whole)
    }

    private func make(_ moves: [Move], of user: [UInt8], _ record: inout RecordBuilder) {
        for (owner, source, target) in moves {
            shard.attachments.move(of: user, from: source, to: target, in: owner, &record)
        }
    }
}

extension [Leaderboard] {
    fileprivate func having(_ user: [UInt8], _ record: inout RecordBuilder) -> [Leaderboard] {
        let found = filter { level in user.withUnsafeBytes { level.hasMember($0) } }
        record.work += count / 32 + found.count
        return found
    }
}

extension Leaderboard {
    /// By the names of the real rankings.
    fileprivate func openEntries(of user: [UInt8], inDraft isDraft: Bool = false) -> LevelRemainder.Entries {
        guard let member = members.find(user) else { return [] }
        let open = slots(withEntryOf: member).filter { $0.isDraft == isDraft }
        let seasons: [SeasonName?] = open.compactMap { isDraft ? $0.ranking : $0.name }.map { Optional($0) }
        return (seasons + [nil]).compactMap { season in
            storedEntry(of: user, in: isDraft ? Draft.name(of: season) : season).map { (season, $0) }
        }
    }
}
