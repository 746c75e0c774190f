import Leaderboards
import RankTrees

// Entries that expire, because their members have sent no score for some days.
//
// A member who expires leaves the open boards. The name stays while a sealed season may have an entry of theirs.
extension Leaderboard {
    /// Notes that a member has sent a score.
    func noteScore(of user: UnsafeRawBufferPointer, at time: Timestamp) {
        guard form.expires, let member = members.table.find(user) else { return }
        members.setDay(UInt16(clamping: self.time(at: time).day), of: member)
        nextExpiry = min(nextExpiry ?? .never, idleDeadline(of: member))
    }

    /// When a member has been idle for too long, if no score comes. Precondition: entries expire.
    private func idleDeadline(of member: UInt32) -> Timestamp {
        let expiry = form.definition.expiry
        let last = max(Int(members.days[Int(member)]), expiry.idleSince)
        return Timestamp(day: last + (expiry.idleDays ?? 0) + 1)
    }

    /// The day of a player's last score, unless they have been idle for too long.
    func lastDay(ofActive user: [UInt8], at now: Timestamp) -> UInt16? {
        guard form.expires, let member = members.find(user),
            allTime.slot(of: member) != nil, idleDeadline(of: member) > now
        else { return nil }
        return members.days[Int(member)]
    }

    /// A season that has ended by the deadline keeps its entry, so the expiry waits until it is sealed.
    private func expiry(of member: UInt32, waitingFor slots: [SeasonSlot]) -> Timestamp {
        let deadline = idleDeadline(of: member)
        for index in slots.indices {
            if slots[index].closesAt <= deadline { break }
            if slots[index].season.end ?? .never <= deadline, slots[index].board?.slot(of: member) != nil {
                return slots[index].closesAt
            }
        }
        return deadline
    }

    /// The last to close comes first. Without backfills: they close within a day, before any of their players can expire.
    private var openSeasonsWithGrace: [SeasonSlot] {
        seasons.filter { !$0.isClosed && !$0.isDraft && $0.season.end ?? .never < $0.closesAt && !isBackfill($0) }
            .sorted { $0.closesAt > $1.closesAt }
    }

    /// Call this when entries may expire earlier than expected. A search of several steps is left to the due work.
    func restartExpiryScan(at time: Timestamp) {
        guard form.expires, members.table.slotCapacity > ExpiryScan.stepCountMax else { return findNextExpiry() }
        (nextExpiry, members.expiryScan) = (self.time(at: time), ExpiryScan())
        enlist()
    }

    /// Looks at all members, if entries expire.
    func findNextExpiry() {
        awake?.members.expiryScan = ExpiryScan()
        let slots = form.expires ? openSeasonsWithGrace : []
        nextExpiry = form.expires ? players.map { expiry(of: $0, waitingFor: slots) }.min() : nil
    }

    /// Progress of the search for expired entries.
    struct ExpiryScan {
        /// The number of members that one step looks at.
        static let stepCountMax = 16_384
        /// The number of members that one step removes.
        static let removalCountMax = 1024

        var nextMember: UInt32 = 0
        /// None of the members before it expires earlier.
        var earliest = Timestamp.never
    }

    /// Continues the search for members whose entries have expired. Returns whether it is complete, and `nextExpiry`
    /// current. Precondition: entries expire.
    ///
    /// - Parameter expire: removes a member or postpones their expiry. Returns false to leave them to the next step.
    func scanForExpired(at now: Timestamp, _ expire: (_ member: UInt32) -> Bool) -> Bool {
        let (members, allTime, slots) = (members, allTime, openSeasonsWithGrace)
        var scan = members.expiryScan
        let end = min(members.table.slotCapacity, Int(scan.nextMember) + ExpiryScan.stepCountMax)
        func due(_ member: UInt32) -> Timestamp {
            allTime.slot(of: member) == nil ? .never : expiry(of: member, waitingFor: slots)
        }
        while Int(scan.nextMember) < end {
            var next = due(scan.nextMember)
            if next <= now {
                guard expire(scan.nextMember) else { break }
                next = due(scan.nextMember)
            }
            (scan.nextMember, scan.earliest) = (scan.nextMember + 1, min(scan.earliest, next))
        }
        if Int(scan.nextMember) >= members.table.slotCapacity {
            (nextExpiry, members.expiryScan) = (scan.earliest.orNil, ExpiryScan())
            return true
        }
        // New players may take slots that the search has passed.
        scan.earliest = min(scan.earliest, Timestamp(day: now.day + (form.definition.expiry.idleDays ?? 0) + 1))
        (nextExpiry, members.expiryScan) = (now, scan)
        enlist()
        return false
    }

    /// The members with an all-time entry. Those without have none in an open season either.
    private var players: some Sequence<UInt32> {
        (0..<UInt32(members.table.slotCapacity)).lazy.filter { self.allTime.slot(of: $0) != nil }
    }

    // MARK: Seasons that aren't kept

    /// How many ended seasons of a window are kept. Nil if all of them are.
    func seasonsKept(of window: String) -> Int? {
        let definition = form.definition
        return definition.windows.first { $0.name == window }?.snapshotsKept ?? definition.expiry.seasonsKept
    }

    /// Whether a season would be the oldest of those that are kept, and go at once.
    func isTooOld(_ season: Season, of window: String) -> Bool {
        guard let kept = seasonsKept(of: window) else { return false }
        let closed = closedCells(of: window)
        return closed.count >= kept && closed.first.map { season.start < seasonSlots.cells[$0].season.start } ?? true
    }

    /// Precondition: the season is sealed.
    func dropSeason(at index: Int, metadataBytes: Int) {
        members.size.entries -= seasons[index].entryCount
        members.size.storedBytes -= seasons[index].entryCount * rules.entryBytes + metadataBytes
        let prefix = seasons[index].note.prefix
        changeNotes { $0.removeAll(withPrefix: prefix) }
        removeSeason(at: index, isDeferred: isCleaningUp)
        if isCleaningUp { members.nextToCleanUp = 0 } else { forgetDeparted() }
    }

    /// Tells from the day of a member's departure that no sealed season can have an entry of theirs. Nil if no member
    /// can be forgotten.
    func departureTest() -> ((_ day: UInt16) -> Bool)? {
        guard members.hasDays, draftSlotCount == 0 else { return nil }
        let oldest = earliestClosedEnd
        // A replay may have put them into any season that was sealed by then.
        let exchangeDay = Components.lastReranking(of: self)?.day ?? 0
        // A season that ended later was open on that day, and has lost the entry as well.
        let isGone = { (day: UInt16) in Timestamp(day: max(Int(day), exchangeDay) + 1) <= oldest }
        return isGone(members.firstDepartureDay) ? isGone : nil
    }

    /// Forgets members who have lost their open entries, once no sealed season can have one.
    private func forgetDeparted() {
        guard let isGone = departureTest() else { return }
        var firstDay = UInt16.max
        let (members, ranking) = (members, allTime.ranking)
        for member in 0..<UInt32(members.table.slotCapacity) {
            guard let day = members.departureDay(of: member, from: ranking) else { continue }
            if isGone(day) { members.releaseDeparted(member) } else { firstDay = min(firstDay, day) }
        }
        members.firstDepartureDay = firstDay
    }
}
