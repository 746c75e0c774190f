import Leaderboards
import ShardModel

// A change of clan reaches a waiting run as it would reach its entry: until the season's end, or with `next_season` until
// it has a clan. From then on, the run remembers the value for that season.
extension VerifiedRuns {
    /// Call this before a player's groups change. It is safe to repeat.
    func fixValues(
        of user: [UInt8], before changes: [GroupMembership], in whole: Leaderboard, _ record: inout RecordBuilder
    ) throws(Refusal) {
        // Rejected and expired runs can be reopened.
        for (_, id) in whole.numberedRuns(in: [.pending, .review, .rejected, .expired], of: user) {
            guard var stored = whole.storedRun(id), stored.wait.arrivedAt != nil else { continue }
            let values = whole.newValues(for: stored, before: changes, at: record.time)
            if values.isEmpty { continue }
            stored.wait.values += values
            guard record.hasRoom(for: record.reservedByteCount + stored.encoded.count + 64) else {
                throw record.putOff()
            }
            save(stored, in: whole, &record)
        }
    }

    /// The same for a score that may name other groups.
    @inline(never)
    func fixValues(before operation: SubmissionOperation, in whole: Leaderboard, _ record: inout RecordBuilder)
        throws(Refusal)
    {
        let user = Array(operation.user)
        var changes: [GroupMembership] = []
        for rule in whole.form.definition.contest.groups {
            guard let group = attribute(rule.dimension, in: operation.attributes),
                group != whole.value(of: user, dimension: rule.dimension)
            else { continue }
            changes.append(GroupMembership(user: user, dimension: rule.dimension, group: group))
        }
        if changes.isEmpty { return }
        if let member = whole.members.find(user), (try? whole.accepts(operation, of: member)) != true { return }
        try fixValues(of: user, before: changes, in: whole, &record)
    }

    /// Gives a run's values to the entries that it has joined. The first run to arrive decides, unless a later one moves.
    ///
    /// - Parameter joined: the windows in which the player had no entry
    func applyValues(of stored: StoredRun, joined: [String], in whole: Leaderboard, _ record: inout RecordBuilder) {
        if stored.wait.values.isEmpty { return }
        let user = stored.run.user
        let accepted = whole.runIDs(in: .accepted, of: user).compactMap(whole.storedRun).filter {
            !whole.wasCleared($0)
        }
        for slot in whole.openSlots(for: stored) {
            guard var entry = whole.storedEntry(of: user, in: slot.name) else { continue }
            let former = entry.values
            let others: [StoredRun] = joined.contains(slot.window) ? [] : accepted.filter { $0.counts(in: slot) }
            for own in stored.wait.values where own.window == slot.window {
                let isOverruled = others.contains { $0.overrules(own, of: stored) }
                guard !isOverruled, let index = whole.form.definition.dimensions.firstIndex(of: own.dimension) else {
                    continue
                }
                entry.values[index] = own.value
            }
            shard.rewriteEntry(of: user, in: slot.name, of: whole, to: entry, into: &record)
            if entry.values != former, !shard.drafts.hasOnlyCopy(ofEntriesOf: user, in: whole) {
                shard.drafts.refreshDraft(of: user, in: whole, into: &record)
            }
        }
    }

    /// Deletes a decided run. The player's waiting runs take over the values in which an accepted one overrules them.
    ///
    /// Returns false if the record has no room for that. The run then stays, and the call can be repeated.
    func retire(_ id: RunID, in whole: Leaderboard, _ record: inout RecordBuilder) -> Bool {
        if let old = whole.storedRun(id), !passValues(of: old, in: whole, &record) { return false }
        delete(id, in: whole, &record)
        return true
    }

    private func passValues(of old: StoredRun, in whole: Leaderboard, _ record: inout RecordBuilder) -> Bool {
        guard old.run.state == .accepted, !old.wait.values.isEmpty, !whole.wasCleared(old) else { return true }
        for waiting in whole.numberedRuns(in: [.pending, .review], of: old.run.user) {
            guard var stored = whole.storedRun(waiting.id) else { continue }
            let shared = whole.openSlots(for: stored).filter(old.counts).map(\.window)
            let values = stored.wait.values.map { own in
                guard shared.contains(own.window), old.overrules(own, of: stored) else { return own }
                return old.value(of: own.dimension, in: own.window) ?? own
            }
            if values.encoded == stored.wait.values.encoded { continue }
            stored.wait.values = values
            guard record.hasRoom(for: stored.encoded.count + record.room.runByteCountMax) else { return false }
            save(stored, in: whole, &record)
        }
        return true
    }
}

extension StoredRun {
    /// For an accepted run, and a value of another run in the same season.
    fileprivate func overrules(_ own: SeasonValue, of other: StoredRun) -> Bool {
        number < other.number ? !own.isMove : value(of: own.dimension, in: own.window)?.isMove == true
    }
}

extension Leaderboard {
    /// The values that can't change any more, and that a run lacks so far.
    ///
    /// - Parameter changes: those that are about to be made
    func newValues(
        for stored: StoredRun, isArriving: Bool = false, before changes: [GroupMembership] = [], at time: Timestamp
    ) -> [SeasonValue] {
        let (definition, user, now) = (form.definition, stored.run.user, self.time(at: time))
        var found: [SeasonValue] = []
        for (index, name) in definition.dimensions.enumerated() {
            let stays = definition.staysInSeason(name)
            guard stays || definition.contest.groups.contains(where: { $0.dimension == name }) else { continue }
            for slot in openSlots(for: stored) where stored.value(of: name, in: slot.window) == nil {
                let hasEnded = (slot.season.end ?? .never) <= now && !isBackfill(slot)
                guard stays || hasEnded else { continue }
                let entered: [UInt8]? = storedEntry(of: user, in: slot.name)?.values[index]
                var group: [UInt8] = entered ?? value(of: user, dimension: name)
                var isMove = false
                let isSettled = entered != nil && ((stays && !group.isEmpty) || (isArriving && hasEnded))
                if !isSettled,
                    let own = droppingOutdatedValues(of: stored).run.attributes.first(where: { $0.name == name })
                {
                    (group, isMove) = (Array(own.value.utf8), !stays && !isArriving)
                }
                if group.isEmpty, !hasEnded {
                    group = changes.first(where: { $0.dimension == name })?.group ?? []
                    if group.isEmpty { continue }
                }
                found.append(SeasonValue(window: slot.window, dimension: name, value: group, isMove: isMove))
            }
        }
        return found
    }

    /// A run without the player's dimensions that something newer has set, such as a change of clan while it waited.
    func droppingOutdatedValues(of stored: StoredRun) -> StoredRun {
        var (current, user) = (stored, stored.run.user)
        guard members.find(user) != nil else { return stored }
        for (attribute, former) in zip(stored.run.attributes, stored.formerValues) {
            let name = attribute.name
            let present = String(decoding: value(of: user, dimension: name), as: UTF8.self)
            guard present != attribute.value, form.definition.describesPlayer(name),
                !form.isTournament || name != Tournament.cohortDimension
            else { continue }
            // Among accepted runs, the order of arrival decides.
            let last = runIDs(in: .accepted, of: user).compactMap(storedRun).last {
                $0.run.attributes.contains { $0.name == name }
            }
            let isFromLast = last?.run.attributes.contains(.init(name: name, value: present)) == true
            if last?.number ?? 0 > stored.number || present != former && !isFromLast {
                current.run.attributes.removeAll { $0.name == name }
            }
        }
        return current
    }
}
