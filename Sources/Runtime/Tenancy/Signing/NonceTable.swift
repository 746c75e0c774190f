internal import Admission
internal import Leaderboards

/// The recently used signatures, so that none is accepted twice.
///
/// There are two generations: this period and the previous one. Each period is as long as a signature can be valid, so
/// forgotten signatures have expired.
struct NonceTable: Sendable {
    /// The longest validity of a signature, which may be ahead of the clock as well as behind it.
    static let periodMilliseconds: Int64 = 2 * SubmitSignature.windowMilliseconds
    /// The capacity of a generation: 100 signatures a second for a little more than ten minutes.
    static let capacity = 1 << 16

    private var current: Set<SubmitSignature.Mark> = []
    private var previous: Set<SubmitSignature.Mark> = []
    /// As much again, for when a generation is full. Each address gets little of it, so a flood leaves room for others.
    private var reserve: FairShare<UInt64?>
    private var period: Int64 = .min
    private let capacity: Int

    init(capacity: Int = Self.capacity) { (self.capacity, reserve) = (capacity, FairShare(capacity: capacity)) }

    enum Entry: Sendable {
        case new
        case seen
        /// The table is full. A signature that can't be remembered must not be accepted.
        case full
    }

    mutating func expire(at now: Timestamp) {
        let period = now.milliseconds / Self.periodMilliseconds
        if period > self.period {
            previous = period == self.period &+ 1 ? current : []
            (current, reserve) = ([], FairShare(capacity: capacity))
            self.period = period
        } else if period + 2 < self.period {
            // The clock was corrected. Waiting for it to catch up would fill the table.
            self.period = period
        }
    }

    mutating func enter(_ mark: SubmitSignature.Mark, from address: IPAddress? = nil, at now: Timestamp) -> Entry {
        expire(at: now)
        if current.contains(mark) || previous.contains(mark) { return .seen }
        if current.count >= capacity {
            guard reserve[address?.site] < capacity / 64, reserve.take(for: address?.site) else { return .full }
        }
        current.insert(mark)
        return .new
    }
}
