internal import Leaderboards
internal import StoragePorts

/// The last time at which a reader of a log had everything: the log is known to have ended then where the reader has
/// come to.
///
/// Times are this node's own (`NodeClock.uptime`), taken before the log was asked. So they may be too old, and never
/// too recent.
struct LogCompleteness {
    /// Nil if nothing is known yet.
    private(set) var time: Duration?
    /// Everything before this position was read.
    private(set) var next = LogPosition.start
    /// Known ends of the log after `next`, oldest first.
    private var ends: [(last: LogPosition, time: Duration)] = []

    static let endCountMax = 64

    mutating func read(upTo next: LogPosition) {
        self.next = max(self.next, next)
        while let end = ends.first, end.last < self.next {
            note(end.time)
            ends.removeFirst()
        }
    }

    /// The log ended with this record, or was empty, and has everything that was acknowledged before `time`.
    mutating func ended(at last: LogPosition?, as time: Duration) {
        guard let last, last >= next else { return note(time) }
        // A reader far behind needs the oldest ends and one newer one.
        if ends.count == Self.endCountMax { ends.removeLast() }
        ends.append((last, time))
    }

    private mutating func note(_ time: Duration) { self.time = max(self.time ?? time, time) }
}
