import DequeModule

/// Updates that still have to be passed on. There is at most one for each subject, the newest, so their number is
/// bounded by that of members and pieces.
///
/// Those sent least often go first, so none starves. After a number of times an update is dropped, since by then most
/// likely all nodes have it. Nodes that don't get it with the next comparison of states.
struct Broadcasts: Sendable {
    enum Subject: Hashable, Sendable {
        case member(NodeID)
        case piece(Piece.Key)
    }

    private struct Entry: Sendable {
        var bytes: [UInt8]
        var isUrgent: Bool
        /// Distinguishes this entry from earlier ones about the same subject.
        var stamp: UInt64
    }

    private struct Ticket: Sendable {
        var subject: Subject
        var stamp: UInt64
    }

    private var entries: [Subject: Entry] = [:]
    /// Updates sent 0, 1, 2… times, oldest first. Tickets of replaced entries are skipped.
    private var tiers: [Deque<Ticket>] = [[]]
    private var lastStamp: UInt64 = 0
    private(set) var urgentCount = 0

    var count: Int { entries.count }

    mutating func add(_ subject: Subject, _ update: Update, isUrgent: Bool) {
        lastStamp += 1
        let entry = Entry(bytes: update.encoded(), isUrgent: isUrgent, stamp: lastStamp)
        if let old = entries.updateValue(entry, forKey: subject), old.isUrgent { urgentCount -= 1 }
        if isUrgent { urgentCount += 1 }
        tiers[0].append(Ticket(subject: subject, stamp: lastStamp))
        compactIfNeeded()
    }

    mutating func remove(_ subject: Subject) {
        if let old = entries.removeValue(forKey: subject), old.isUrgent { urgentCount -= 1 }
    }

    /// Appends as many updates to a packet as fit, and counts them as sent.
    ///
    /// - Parameters:
    ///   - limit: how often each update is sent in all
    ///   - excluded: subject that the packet already has
    mutating func fill(_ writer: inout ByteWriter, bytesMax: Int, limit: Int, excluding excluded: Subject? = nil) {
        var taken: [(tier: Int, ticket: Ticket)] = []
        var putBack: [(tier: Int, ticket: Ticket)] = []
        filling: for tier in tiers.indices {
            while let ticket = tiers[tier].first {
                guard let entry = entries[ticket.subject], entry.stamp == ticket.stamp else {
                    tiers[tier].removeFirst()
                    continue
                }
                guard writer.count + entry.bytes.count <= bytesMax else { break filling }
                tiers[tier].removeFirst()
                if ticket.subject == excluded {
                    putBack.append((tier, ticket))
                } else {
                    writer.append(entry.bytes)
                    taken.append((tier, ticket))
                }
            }
        }
        for (tier, ticket) in putBack { tiers[tier].append(ticket) }
        for (tier, ticket) in taken {
            guard tier + 1 < limit else {
                remove(ticket.subject)
                continue
            }
            if tiers.count == tier + 1 { tiers.append([]) }
            tiers[tier + 1].append(ticket)
        }
    }

    /// Removes tickets of replaced entries, which could pile up in a tier that is never reached.
    private mutating func compactIfNeeded() {
        let tickets = tiers.reduce(0) { $0 + $1.count }
        guard tickets > 2 * entries.count + 64 else { return }
        for tier in tiers.indices { tiers[tier].removeAll { entries[$0.subject]?.stamp != $0.stamp } }
    }
}
