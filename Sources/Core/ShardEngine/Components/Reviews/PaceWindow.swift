import DequeModule
import Leaderboards
import ShardModel

/// Counts each member's scores in a sliding window, in amortized O(1). Only the shard's owner has these counts.
///
/// Invariant: a member's count is the number of queued scores with their slot and its current generation.
final class PaceWindow {
    /// Beyond this, the oldest scores leave the window early.
    static let scoreCountMax = (1 << 20) - 1
    private static let countMask = UInt32(scoreCountMax)

    private struct Arrival {
        let time: Int64
        let member: UInt32
        let generation: UInt32
    }

    private let milliseconds: Int64
    private var queue = Deque<Arrival>()
    /// By member: the generation in the upper bits, and the count in the lower ones.
    private var counters = PagedColumn<UInt32>(absent: 0)
    /// The same by the hash of the name, for waiting scores of players who aren't members yet.
    private var newcomerQueue = Deque<(time: Int64, name: UInt64)>()
    private var newcomers: [UInt64: (queued: Int, counted: Int)] = [:]

    init(seconds: Int) { milliseconds = Int64(seconds) * 1000 }

    var memoryBytes: Int {
        counters.memoryBytes + queue.count * MemoryLayout<Arrival>.stride + newcomerQueue.count * 64
    }

    func hasScores(at now: Timestamp) -> Bool {
        max(queue.last?.time ?? .min, newcomerQueue.last?.time ?? .min) > now.milliseconds - milliseconds
    }

    func count(of member: UInt32?, at now: Timestamp) -> Int {
        while !queue.isEmpty, queue[0].time <= now.milliseconds - milliseconds { dropOldest() }
        guard let member else { return 0 }
        return Int(counters[Int(member)] & Self.countMask)
    }

    func add(_ member: UInt32, at now: Timestamp) {
        if queue.count == Self.scoreCountMax { dropOldest() }
        let counter = counters[Int(member)]
        counters[Int(member)] = counter + 1
        queue.append(Arrival(time: now.milliseconds, member: member, generation: counter & ~Self.countMask))
    }

    /// Starts a new generation, so that the slot's queued scores no longer count.
    func reset(_ member: UInt32) { counters[Int(member)] = (counters[Int(member)] | Self.countMask) &+ 1 }

    func prefetch(_ member: UInt32) { counters.prefetch(Int(member)) }

    func count(ofNewcomer user: UnsafeRawBufferPointer, at now: Timestamp) -> Int {
        if newcomerQueue.isEmpty { return 0 }
        while let (time, name) = newcomerQueue.first,
            time <= now.milliseconds - milliseconds || newcomerQueue.count >= Self.scoreCountMax
        {
            newcomerQueue.removeFirst()
            guard let (queued, counted) = newcomers[name] else { continue }
            newcomers[name] = queued > 1 ? (queued - 1, min(counted, queued - 1)) : nil
        }
        return newcomers[ContentHasher.hash(of: user).low]?.counted ?? 0
    }

    func add(newcomer user: UnsafeRawBufferPointer, at now: Timestamp) {
        let (counted, name) = (count(ofNewcomer: user, at: now), ContentHasher.hash(of: user).low)
        newcomers[name] = ((newcomers[name]?.queued ?? 0) + 1, counted + 1)
        newcomerQueue.append((now.milliseconds, name))
    }

    func reset(newcomer user: [UInt8]) {
        let name = user.withUnsafeBytes { ContentHasher.hash(of: $0).low }
        newcomers[name]?.counted = 0
    }

    private func dropOldest() {
        let oldest = queue.removeFirst()
        let counter = counters[Int(oldest.member)]
        if counter & ~Self.countMask == oldest.generation, counter != oldest.generation {
            counters[Int(oldest.member)] = counter - 1
        }
    }
}

extension Leaderboard {
    func prefetchPace(of slots: UnsafeMutableBufferPointer<UInt32>) {
        if let pace = members.ruleChecker?.pace { for slot in slots { pace.prefetch(slot) } }
    }
}
