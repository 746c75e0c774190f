package import Leaderboards
package import ShardModel

/// Bonus and penalty points, which the standings add to a player's total.
///
/// Each has a time, so one that is given today can't reach a season that has ended. Only `isForced` does.
package struct Adjustments {
    let shard: Shard

    /// - Parameters:
    ///   - new: its time is ignored unless it `isDated`
    ///   - requestKey: replaces its ID, so that a retry finds it
    func add(
        _ new: Adjustment, isDated: Bool, isForced: Bool, requestKey: String?, to whole: Leaderboard,
        into record: inout RecordBuilder
    ) throws(Refusal) -> (adjustment: Adjustment, isChange: Bool) {
        var new = new
        if let requestKey { new.id = IDHash(of: Array(requestKey.utf8)).value }
        if !isDated { new.at = whole.time(at: record.time) }
        let all = whole.adjustments(in: nil)
        if let old = all.first(where: { $0.id == new.id }) {
            if !isDated { new.at = old.at }
            new.isOfSum = old.isOfSum
            guard old == new else { throw .requestKeyReused }
            return (old, false)
        }
        try check(new, among: all, in: whole, at: record.time)
        try requireRunningSeasons(at: new.at, of: whole, unless: isForced, record.time)
        try whole.account?.require(Holdings(storedBytes: new.key.count + new.encoded.count))
        try record.reserve(2048)
        shard.setNote(new.key, new.encoded, in: whole, &record)
        whole.recheck()
        return (new, true)
    }

    package func remove(_ id: UInt64, isForced: Bool, from key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal) -> Adjustment
    {
        let whole = try shard.defined(key, at: record.time)
        guard let old = whole.adjustments(in: nil).first(where: { $0.id == id }) else {
            throw .objection(.unknownAdjustment)
        }
        try requireRunningSeasons(at: old.at, of: whole, unless: isForced, record.time)
        shard.setNote(old.key, nil, in: whole, &record)
        whole.recheck()
        return old
    }

    /// Without those of erased players.
    package func page(
        of key: LeaderboardKey, _ selector: BoardSelector, user: [UInt8]?, at offsets: Range<Int>, now: Timestamp
    )
        throws(Refusal) -> AdjustmentPage
    {
        let whole = try shard.use(key, now: now)
        var found = whole.adjustments(in: nil).filter { !$0.reason.isEmpty && $0.user == user ?? $0.user }
        if let window = selector.window {
            let season = try whole.season(of: selector, now: whole.time(at: now))
            found.removeAll { !whole.counts($0, in: season, of: window) }
        }
        found.sort { ($0.at, $0.id) < ($1.at, $1.id) }
        return AdjustmentPage(adjustments: Array(found[offsets.clamped(to: found.indices)]), total: found.count)
    }

    private func check(_ new: Adjustment, among all: [Adjustment], in whole: Leaderboard, at time: Timestamp)
        throws(Refusal)
    {
        guard shard.mayWrite(revision: 4) else { throw .objection(.olderNodes) }
        guard whole.form.definition.contest.standings != nil else { throw .objection(.noStandings) }
        guard new.points != 0 else { throw .invalid("points", "invalid_value", "It must not be 0.") }
        guard new.reason.isLabel, new.reason.utf8.count <= Adjustment.reasonByteCountMax,
            !new.reason.unicodeScalars.contains(where: \.breaksLayout)
        else {
            throw .invalid(
                "reason", "invalid_value",
                "A reason must have 1 to \(Adjustment.reasonByteCountMax) bytes, not only spaces, and no control characters."
            )
        }
        if new.at > whole.time(at: time).advanced(by: shard.settings.futureTolerance) { throw .timeInFuture }
        guard whole.members.find(new.user) != nil else { throw .unknownUser }
        guard all.count < Adjustment.countMax else {
            throw .limitReached(what: "adjustments", limit: Adjustment.countMax)
        }
        guard all.count(where: { $0.user == new.user }) < Adjustment.countPerPlayerMax else {
            throw .limitReached(what: "adjustments of a player", limit: Adjustment.countPerPlayerMax)
        }
    }

    private func requireRunningSeasons(
        at instant: Timestamp, of whole: Leaderboard, unless isForced: Bool, _ time: Timestamp
    )
        throws(Refusal)
    {
        let now = whole.time(at: time)
        let hasEnded = whole.slots(at: instant).contains {
            !$0.isDraft && ($0.isClosed || whole.awaitsClosing($0, at: now))
        }
        if hasEnded, !isForced { throw .objection(.endedSeason) }
    }
}

extension Adjustment {
    fileprivate var key: [UInt8] { Note.adjustments(of: user) + withUnsafeBytes(of: id.bigEndian) { Array($0) } }
}

extension Note {
    fileprivate static let adjustments: [UInt8] = [0xF4]

    fileprivate static func adjustments(of user: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(capacity: user.count + 16)
        writer.writeRun(user)
        return adjustments + writer.bytes
    }
}

extension Leaderboard {
    /// - Parameter slot: nil for all-time
    func adjustments(in slot: SeasonSlot?) -> [Adjustment] {
        guard hasNotes else { return [] }
        let all: [Adjustment] = members.notes.values(withPrefix: Note.adjustments).map { Note.value(validated: $0) }
        return slot.map { slot in all.filter { counts($0, in: slot.season, of: slot.window) } } ?? all
    }

    fileprivate func adjustments(of user: [UInt8]) -> [Adjustment] {
        guard hasNotes, user.count <= LeaderboardDefinition.userByteCountMax else { return [] }
        return members.notes.values(withPrefix: Note.adjustments(of: user)).map { Note.value(validated: $0) }
    }

    fileprivate func counts(_ adjustment: Adjustment, in season: Season?, of window: String) -> Bool {
        guard let season else { return false }
        return showsAllTime(window) ? adjustment.at < season.end ?? .never : season.contains(adjustment.at)
    }

    /// Call this after any note has changed.
    func noteAdjustmentChange(_ key: [UInt8]) {
        if form.hasLevels, key.starts(with: Note.adjustments) { members.states.adjustmentVersion &+= 1 }
    }
}

extension Members {
    /// Increases when an adjustment comes or goes.
    var adjustmentVersion: UInt64 { states.adjustmentVersion }
}

extension Adjustments: ShardComponent {
    static var storage: [ComponentStorage] { [.notes(["\u{F4}": Adjustment.self])] }
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            let whole = erasure.leaderboard
            var own = whole.adjustments(of: erasure.user)
            if own.isEmpty { return }
            erasure.removeNotes(Note.adjustments(of: erasure.user))
            // A place that is kept in a closed season must keep its total, or another player would win its prize.
            own.removeAll { adjustment in !whole.slots(at: adjustment.at).contains(where: \.isClosed) }
            let pseudonym = whole.members.nextPseudonym(of: erasure.user).name
            for index in own.indices { (own[index].user, own[index].reason) = (pseudonym, "") }
            erasure.finish(logging: 128 * own.count) { [own] record in
                for adjustment in own { shard.setNote(adjustment.key, adjustment.encoded, in: whole, &record) }
            }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {
        data.adjustments += leaderboard.adjustments(of: user)
    }
}

extension Shard {
    package var adjustments: Adjustments { Adjustments(shard: self) }
}
