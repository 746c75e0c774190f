import Leaderboards
import Telemetry

/// Something that is wrong with a node's time. Numbers are milliseconds.
enum ClockProblem {
    case unconfirmed(lead: Int64, now: Int64)
    case dataAhead(latest: Int64, now: Int64)
    case differsFromPeers(lead: Int64)

    /// Stays the same while the problem lasts.
    var name: String {
        switch self {
        case .unconfirmed: "unconfirmed time"
        case .dataAhead: "data ahead of the clock"
        case .differsFromPeers: "difference from the other nodes"
        }
    }

    var fault: Fault {
        switch self {
        case .unconfirmed(let lead, let now):
            Fault(
                .clocks,
                "The clock is \(Self.text(lead)) ahead of the last trusted time, \(Timestamp(milliseconds: now)). "
                    + "Closing seasons and expiring data are delayed until the new time is confirmed.",
                advice: "If the clock is wrong, correct it now. If the machine was switched off, wait: "
                    + "the node accepts the time after clock-confirm-seconds, unless Postgres or other nodes disagree.")
        case .dataAhead(let latest, let now):
            Fault(
                .clocks,
                "The data is \(Self.text(latest - now)) ahead of the clock. "
                    + "Affected leaderboards stay in the seasons of \(Timestamp(milliseconds: latest)).",
                advice: "If the clock is behind, correct it. If it was ahead earlier, wait until that time or "
                    + "restore a backup from before the jump. See the runbook for LaurelClockWrong.")
        case .differsFromPeers(let lead):
            Fault(
                .clocks, "The clock is \(Self.text(abs(lead))) \(lead > 0 ? "ahead of" : "behind") the other nodes.",
                advice: "Run timedatectl set-ntp true on every machine.")
        }
    }

    private static func text(_ milliseconds: Int64) -> String {
        let units: [(size: Int64, name: String)] = [(86_400_000, "days"), (3_600_000, "hours"), (60_000, "minutes")]
        let unit = units.first { milliseconds >= 2 * $0.size } ?? (size: 1000, name: "seconds")
        return "\((milliseconds + unit.size / 2) / unit.size) \(unit.name)"
    }
}
