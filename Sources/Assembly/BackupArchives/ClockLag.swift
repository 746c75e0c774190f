import Leaderboards

/// A period in which writes got earlier times than they had, because the node's clock awaited confirmation.
struct ClockLag: Sendable, Codable {
    /// By the node's time.
    var start: Int64
    /// By the machine's time.
    var end: Int64
    var isOver = false

    /// Why a restore to that time would be inexact. If the end has yet to come, the machine was wrong instead.
    func doubt(at time: Timestamp) -> String? {
        guard start < time.milliseconds, time.milliseconds < end, !MachineTime.isAhead(end) else { return nil }
        return "the node's time lagged behind its clock, so a restore to \(time) may include later writes: "
            + "use --at \(Timestamp(milliseconds: start)) or earlier, or \(Timestamp(milliseconds: end)) or later"
    }
}

extension TimelineState {
    private static let lagCountMax = 8

    /// Call it before `until` advances. Returns whether a segment must record the change.
    ///
    /// - Parameter machineTime: read before `now`, so that a pause can't look like a lag
    mutating func noteLag(of now: Int64, behind machineTime: Int64) -> Bool {
        var all = lags ?? []
        let open = all.last?.isOver == false ? all.popLast() : nil
        if machineTime > now + MachineTime.tolerance {
            // A node serves for some seconds before its first round.
            all.append(ClockLag(start: open?.start ?? min(until, now - MachineTime.tolerance), end: machineTime))
        } else if let open {
            // If the clock was corrected instead, the node's time was right all along.
            if now >= open.end - MachineTime.tolerance {
                all.append(ClockLag(start: open.start, end: now, isOver: true))
            }
        } else {
            return false
        }
        lags = Array(all.suffix(Self.lagCountMax))
        return true
    }
}
