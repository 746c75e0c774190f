import Leaderboards
import RankTrees
import ShardModel

// Changes entries of adopted sets like those of any plain set, with rules before and events after.
extension Adoptions {
    func enter(
        _ member: UnsafeRawBufferPointer, bits: UInt64, intoAdopted set: Leaderboard, _ record: inout RecordBuilder
    ) throws(Refusal) -> Shard.SetChange {
        let old = SortedSet(leaderboard: set).score(of: member)
        if old?.bitPattern == bits { return .unchanged }
        do throws(Refusal) { try screen(Double(bitPattern: bits), of: member, in: set, &record) } catch {
            if set.allTime.count == 0 { shard.delete(SortedSet(leaderboard: set), into: &record) }
            throw error
        }
        let before = set.adoptedStanding(of: member)
        _ = shard.enter(member, bits: bits, into: set)
        logChange(of: member, from: before, in: set, &record)
        return old == nil ? .added : .changed
    }

    /// Enters a score from HTTP. The outcome's ranks count from the lowest visible score, like reads.
    func enter(
        _ operation: SubmissionOperation, into set: Leaderboard, under overlay: SetOverlay,
        outcome: inout SubmissionOutcome, _ record: inout RecordBuilder,
        entering enter: (inout SubmissionOutcome, inout RecordBuilder) throws(Refusal) -> Void
    ) throws(Refusal) {
        let (user, previous) = (operation.user, overlay.standing(of: operation.user, in: .ascending))
        let isEvent = overlay.adoption != nil && previous?.score != operation.score
        if isEvent { try screen(operation.score.value(0).double, of: user, in: set, &record) }
        let before = set.adoptedStanding(of: user)
        try enter(&outcome, &record)
        if set.members.hasMarks { shard.carryOut(UnmarkOperation(leaderboard: set.number), into: &record) }
        if isEvent { logChange(of: user, from: before, in: set, &record) }
        let current = overlay.standing(of: user, in: .ascending)
        (outcome.rank, outcome.previousRank) = (current?.rank, previous?.rank)
        outcome.isHidden = current?.isHidden ?? false
    }

    /// Precondition: the member has an entry.
    func remove(_ member: UnsafeRawBufferPointer, fromAdopted set: Leaderboard, _ record: inout RecordBuilder) {
        let before = set.adoptedStanding(of: member)
        _ = shard.apply(RemovalOperation(leaderboard: set.number, user: member))
        logChange(of: member, from: before, in: set, &record)
    }

    /// False if it doesn't suit the set. After a submission it finds the score in place.
    func apply(_ operation: AdoptedEntryOperation) -> Bool {
        let set = shard.residentLeaderboard(operation.leaderboard)
        guard set.kind.holdsSortedSet else { return false }
        let found = SortedSet(leaderboard: set).score(of: operation.member)?.bitPattern
        guard let bits = operation.new?.score[0] else {
            return found == operation.old?.score[0]
                && shard.apply(RemovalOperation(leaderboard: set.number, user: operation.member))
        }
        return shard.enter(operation.member, bits: bits, into: set) == nil || found == operation.old?.score[0]
    }

    private func logChange(
        of member: UnsafeRawBufferPointer, from old: SetOverlay.Standing?, in set: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let (key, new) = (record.namedSet == set.number ? nil : set.key, set.adoptedStanding(of: member))
        let takesLead = new?.leads == true && old?.leads != true
        let defersLeader = takesLead && isDeferringLeader(of: set.key)
        shard.begin(.adoptedEntry, in: &record)
        AdoptedEntryOperation(
            leaderboard: set.number, member: member, key: key, old: old, new: new, defersLeader: defersLeader
        )
        .write(to: &record.writer)
        record.namedSet = set.number
        if let pace = set.adopted?.checker?.pace, let slot = set.members.table.find(member) {
            if let savepoint = shard.savepoint {
                savepoint.deferred.append { [name = Array(member), time = shard.time] in
                    if set.members.find(name) == slot { pace.add(slot, at: time) }
                }
            } else {
                pace.add(slot, at: record.time)
            }
        }
        if old?.leads == true, new?.leads != true { announceLeader(of: set, replacing: Array(member), &record) }
        guard takesLead else { return }
        let former = set.adopted?.entry(at: 1)?.user
        if defersLeader {
            announceLeader(of: set, replacing: former, &record)
        } else if former?.isPlayer == true {
            shard.nameFormerLeader(former, window: nil, &record)
        }
    }

    /// Opens reviews for the rules that a new score breaks.
    private func screen(
        _ value: Double, of member: UnsafeRawBufferPointer, in set: Leaderboard, _ record: inout RecordBuilder
    ) throws(Refusal) {
        guard hasRoomForEvents(in: record) else {
            throw .limitReached(what: "bytes of events and reviews at once", limit: shard.settings.records.byteCountMax)
        }
        guard let overlay = set.adopted, let checker = overlay.checker else { return }
        var score = Score()
        score.append(.decimal(min(max(value, -.greatestFiniteMagnitude), .greatestFiniteMagnitude)))
        let run = SubmissionOperation(leaderboard: set.number, version: 0, at: record.time, user: member, score: score)
        let cover = overlay.cover()
        let findings = checker.findings(for: run, by: set.members.table.find(member), in: set.allTime, at: record.time)
        cover?.lift()
        if !findings.isEmpty { try flag(Array(member), findings, by: checker.column, inSet: set.key, &record) }
    }
}

extension Leaderboard {
    fileprivate func adoptedStanding(of member: UnsafeRawBufferPointer) -> SetOverlay.Standing? {
        guard let overlay = adopted, let order = overlay.adoption?.order else { return nil }
        return overlay.standing(of: member, in: order)
    }
}
