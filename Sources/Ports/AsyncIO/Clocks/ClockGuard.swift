/// Decides whether to follow the machine's clock.
///
/// An *offset* is a calendar time minus the machine's uptime, in milliseconds. It stays the same while a clock runs,
/// and changes when the clock is set. After a jump ahead, the guard keeps the earlier offset until the new one is
/// confirmed.
///
/// Invariant: the guarded time is never later than the machine's.
package struct ClockGuard: Sendable {
    /// Another clock's reading.
    package struct Witness: Sendable {
        package enum Source: Sendable {
            case ntp
            /// A node that trusts its clock.
            case peer
            /// A node on another machine that is waiting for confirmation too.
            case waitingPeer
            /// It may run on this machine, so its agreement confirms nothing.
            case database
        }

        package let source: Source
        package let offset: Int64

        package init(_ source: Source, offset: Int64) {
            self.source = source
            self.offset = offset
        }
    }

    package enum Confirmation: String, Sendable {
        case ntp = "NTP"
        case peers = "other nodes"
        case waiting = "waiting without a correction"
    }

    /// Smaller jumps are followed at once.
    package static let toleranceMilliseconds: Int64 = 60_000

    private let waitMilliseconds: Int64
    private var trusted: Int64
    package private(set) var machineOffset: Int64
    /// The uptime at which the clock last jumped or was outvoted.
    package private(set) var steadySince: Int64

    package init(trusted: Int64, machineOffset: Int64, steadySince: Int64, waitMilliseconds: Int64) {
        self.trusted = trusted
        self.machineOffset = machineOffset
        self.steadySince = steadySince
        self.waitMilliseconds = waitMilliseconds
    }

    /// How far the machine's clock is ahead of the guarded time. Zero unless a jump is unconfirmed.
    package var lead: Int64 { machineOffset - trusted > Self.toleranceMilliseconds ? machineOffset - trusted : 0 }

    package mutating func observe(offset: Int64, at uptime: Int64) {
        if abs(offset - machineOffset) > Self.toleranceMilliseconds { steadySince = uptime }
        machineOffset = offset
        // A clock that has just jumped back may return without confirmation.
        if lead == 0, offset > trusted || hasWaited(at: uptime) { trusted = offset }
    }

    /// Moves the guarded time up to a time that is known to have come, such as that of a log record.
    package mutating func advance(to offset: Int64) { trusted = max(trusted, min(offset, machineOffset)) }

    /// Returns what has confirmed the machine's clock, if this call ends the wait.
    package mutating func consult(_ witnesses: [Witness], at uptime: Int64) -> Confirmation? {
        guard lead > 0 else { return nil }
        let earliest = machineOffset - Self.toleranceMilliseconds
        let supporters = witnesses.filter { $0.offset >= earliest }.map(\.source)
        let objections = witnesses.filter { $0.offset < earliest && $0.source != .waitingPeer }.map(\.offset)
        if let offset = objections.min() { advance(to: offset) }
        if objections.count > supporters.count { steadySince = uptime }

        let confirmation: Confirmation
        if supporters.count(where: { $0 == .ntp || $0 == .peer }) >= max(1, objections.count) {
            confirmation = supporters.contains(.ntp) ? .ntp : .peers
        } else if objections.isEmpty, supporters.contains(.waitingPeer) {
            confirmation = .peers
        } else if hasWaited(at: uptime) {
            confirmation = .waiting
        } else {
            return nil
        }
        trusted = machineOffset
        return confirmation
    }

    private func hasWaited(at uptime: Int64) -> Bool { uptime - steadySince >= waitMilliseconds }
}
