/// Decides how many requests one sender may have in flight (docs/internals/http.md). Times are in seconds.
///
/// There is no limit until the sender has a *standing queue*: many slow requests, whose number doesn't fall although
/// requests keep ending. Their rate is then the capacity, and the limit seeks the shortest queue that sustains it.
/// Recognising one takes half a second, so the bytes in flight have a fixed bound too.
struct ConcurrencyLimit {
    /// A sender who never has more requests in flight is never limited.
    static let freeCount = 256
    /// Beyond `freeCount`, a sender's bodies may add up to this, which is over 10,000 scores.
    static let byteCountMax = 1 << 20
    /// A longer body counts as this much, so that a few attachments don't look like a queue.
    private static let bodyByteCountMax = 8 << 10

    /// A period lasts for at least this long, and until a request succeeds. So a stall is a single period.
    private static let periodMin = 0.1
    private static let standingPeriodCount = 5
    private static let targetLatency = 0.1
    /// Up to this latency, throughput comes first.
    private static let latencyMax = 0.5
    private static let capacityShare = 0.9
    /// Outlasts `Retry-After`.
    private static let calmTime = 2.0
    /// Fewer requests leave a shard idle while the log syncs.
    private static let limitMin = 64.0

    private struct Period {
        var start: Double
        var peakCount = 0
        var successCount = 0.0
        var latencySum = 0.0
    }

    private struct Queue {
        let start: Double
        let peakCount: Int
        var periodCount = 1
        var successCount = 0.0
    }

    private struct Limit {
        var capacity: Double
        var count: Double
        /// Requests that were admitted before the limit.
        var earlierCount: Int
        var lastRefusal: Double
    }

    private(set) var count = 0
    private var byteCount = 0
    private var period: Period
    private var queue: Queue?
    private var limit: Limit?
    /// Latency that isn't queueing, as of a slow disk or another region: the fastest request's, and the lowest mean
    /// under the last limit.
    private var fastest = Double.infinity
    private var lowestMean: Double?

    init(at now: Double) { period = Period(start: now) }

    var isLimited: Bool { limit != nil }

    func isIdle(at now: Double) -> Bool { count == 0 && now - period.start > Self.calmTime }

    /// If it returns true, `end` must follow.
    mutating func admit(byteCount: Int, at now: Double) -> Bool {
        if count > Self.freeCount, self.byteCount >= Self.byteCountMax { return false }
        if let limit {
            if now - limit.lastRefusal > Self.calmTime {
                self.limit = nil
            } else if Double(count) >= limit.count {
                self.limit?.lastRefusal = now
                return false
            }
        }
        count += 1
        self.byteCount += min(byteCount, Self.bodyByteCountMax)
        period.peakCount = max(period.peakCount, count)
        return true
    }

    /// `latency` is nil unless the request succeeded.
    mutating func end(byteCount: Int, after latency: Double?, at now: Double) {
        count -= 1
        self.byteCount -= min(byteCount, Self.bodyByteCountMax)
        if let earlierCount = limit?.earlierCount, earlierCount > 0 {
            limit?.earlierCount = earlierCount - 1
            period = Period(start: now)
            return
        }
        guard let latency else { return }
        fastest = min(fastest, latency)
        period.successCount += 1
        period.latencySum += latency
        guard now - period.start >= Self.periodMin else { return }
        let mean = period.latencySum / period.successCount
        if let old = limit {
            limit = adjusted(old, latency: mean, at: now)
        } else {
            limit = limitOfStandingQueue(latency: mean, at: now)
        }
        period = Period(start: now, peakCount: count)
    }

    private mutating func limitOfStandingQueue(latency: Double, at now: Double) -> Limit? {
        let earlier = queue.take()
        guard period.peakCount > Self.freeCount,
            latency > max(Self.targetLatency, 2 * (lowestMean ?? fastest))
        else { return nil }
        // The first period may contain a stall, so it doesn't count towards the capacity.
        guard var found = earlier else {
            queue = Queue(start: now, peakCount: period.peakCount)
            return nil
        }
        found.periodCount += 1
        found.successCount += period.successCount
        guard found.periodCount == Self.standingPeriodCount else {
            queue = found
            return nil
        }
        // Otherwise it is draining, as after a stall.
        guard Double(found.peakCount - period.peakCount) < found.successCount / 20 else { return nil }
        let capacity = found.successCount / (now - found.start)
        lowestMean = nil
        return Limit(
            capacity: capacity, count: max(capacity * Self.targetLatency / 2, Self.limitMin), earlierCount: count,
            lastRefusal: now)
    }

    private mutating func adjusted(_ old: Limit, latency: Double, at now: Double) -> Limit {
        var new = old
        let lowest = min(lowestMean ?? latency, latency)
        lowestMean = lowest
        // By Little's law, this many requests sustain the capacity.
        let raised = max(old.count * 1.15, old.capacity * min(latency, lowest * 1.5))
        let rate = period.successCount / (now - period.start)
        // The first estimate is low, because the node was also parsing all that it queued.
        if rate * Self.capacityShare > old.capacity { new.capacity += (rate * Self.capacityShare - old.capacity) / 4 }
        if rate < Self.capacityShare * old.capacity {
            new.count = min(raised, old.capacity * max(Self.latencyMax, lowest * 1.5))
        } else if latency > max(Self.targetLatency, lowest * 1.5) {
            new.count *= 0.8
        } else if old.lastRefusal >= period.start {
            new.count = raised
        }
        new.count = max(new.count, Self.limitMin)
        return new
    }
}
