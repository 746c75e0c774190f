import Leaderboards
import NIOCore
import NodeCalls
import ShardEngine

/// The clients that wait at a shard for entries, by key. Belongs to the shard's actor.
///
/// Invariant: nobody in it can be served, except between a change and `serve`, and while `isPutOff`.
final class WaitingList: BlockedClients {
    fileprivate struct Place {
        let number: UInt64
        let work: any WaitingWork
    }

    private struct Ticket {
        let number: UInt64
        var timer: Scheduled<Void>?
    }

    /// Each queue is in the order of arrival, and none is empty.
    private var queues: [LeaderboardKey: [Place]] = [:]
    private var tickets: [ObjectIdentifier: Ticket] = [:]
    private var lastNumber: UInt64 = 0
    /// Keys with waiting clients that exist without entries: leaderboards with a definition, expired sets.
    private var present: Set<LeaderboardKey> = []
    /// Leaderboards with lower numbers have been looked at.
    private var seenNumber: UInt32 = 0
    private var served: [any WaitingWork] = []
    /// Whether the record is full: the remaining clients, and new ones, are served with the next record.
    private(set) var isPutOff = false

    var isEmpty: Bool { tickets.isEmpty }
    var count: Int { tickets.count }

    // MARK: Coming and going

    /// Precondition: `serve` was called after the last change if anybody waited.
    func enter(_ work: any WaitingWork, _ shard: Shard) {
        if isEmpty { seenNumber = shard.keyspace.nextLeaderboardNumber }
        lastNumber += 1
        tickets[ObjectIdentifier(work)] = Ticket(number: lastNumber)
        for key in Set(work.keys) {
            queues[key, default: []].append(Place(number: lastNumber, work: work))
            if shard.contains(key) { present.insert(key) }
        }
    }

    /// Sets a timer, which is cancelled when the work leaves.
    func set(_ timer: Scheduled<Void>, of work: any WaitingWork) {
        tickets[ObjectIdentifier(work)]?.timer = timer
    }

    /// False if the work didn't wait.
    func leave(_ work: any WaitingWork) -> Bool {
        guard let ticket = tickets.removeValue(forKey: ObjectIdentifier(work)) else { return false }
        ticket.timer?.cancel()
        for key in Set(work.keys) {
            queues[key]?.remove(number: ticket.number)
            if queues[key]?.isEmpty == true {
                queues[key] = nil
                present.remove(key)
            }
        }
        if isEmpty { isPutOff = false }
        return true
    }

    /// Removes and returns all work, in the order of arrival.
    func removeAll() -> [any WaitingWork] {
        var all: [UInt64: any WaitingWork] = [:]
        for place in queues.values.joined() { all[place.number] = place.work }
        for ticket in tickets.values { ticket.timer?.cancel() }
        (queues, tickets, present, isPutOff) = ([:], [:], [], false)
        return all.sorted { $0.key < $1.key }.map(\.value)
    }

    // MARK: Serving

    /// Serves clients whose keys have entries now: key by key in the order in which the keys were made, and for each
    /// key in the order of arrival.
    func serve(_ shard: Shard, into record: inout RecordBuilder) {
        isPutOff = false
        for key in candidates(shard) {
            var passed = 0
            while let queue = queues[key], passed < queue.count, shard.keyspace.hasEntries(key, at: record.time) {
                let work = queue[passed].work
                // Its client has gone, and it is about to leave.
                if work.isGivenUp {
                    passed += 1
                    continue
                }
                if record.isFull {
                    isPutOff = true
                    return
                }
                _ = leave(work)
                work.take(from: key, on: shard, into: &record)
                served.append(work)
            }
        }
        seenNumber = shard.keyspace.nextLeaderboardNumber
    }

    /// Keys with waiting clients that may have got entries.
    private func candidates(_ shard: Shard) -> [LeaderboardKey] {
        if seenNumber == shard.keyspace.nextLeaderboardNumber, present.isEmpty { return [] }
        let made = shard.keyspace.keysMade(from: seenNumber).filter { queues[$0] != nil }
        // A deleted key that is made again has a new number. New keys may be leaderboards without entries.
        present = present.union(made).filter { shard.contains($0) }
        return present.sorted { shard.keyspace.number(of: $0)! < shard.keyspace.number(of: $1)! }
    }

    func takeServed() -> [any WaitingWork] {
        defer { served = [] }
        return served
    }

    var hasServed: Bool { !served.isEmpty }
}

extension [WaitingList.Place] {
    /// Sorted by number.
    fileprivate mutating func remove(number: UInt64) {
        let index = partitioningIndex { $0.number >= number }
        if index < count, self[index].number == number { remove(at: index) }
    }
}
