import Leaderboards
internal import Logging
internal import Synchronization

/// Keeps the part of a node's own log that a feed's reader still needs, up to a limit.
///
/// A reader that is away for longer loses score events instead of filling the disk: scores must go on, and a backup has the
/// records, too.
final class LogHold: Sendable {
    let byteCountMax: Int
    private let isDiskNearlyFull: @Sendable () -> Bool
    private let logger: Logger
    private let state = Mutex(State())

    private struct State {
        /// The reader has taken everything before. Nil until that is known.
        var floor: LogPosition?
        /// The same, apart from backlogs.
        var place: LogPosition?
        /// The stage that was logged last, so that each is logged once.
        var said = Stage.held
        /// Whether more could have been cut without the reader.
        var isHolding = false
    }

    private enum Stage: Comparable {
        case held, warned, letGo
    }

    init(byteCountMax: Int, isDiskNearlyFull: @escaping @Sendable () -> Bool, logger: Logger) {
        self.byteCountMax = byteCountMax
        self.isDiskNearlyFull = isDiskNearlyFull
        self.logger = logger
    }

    /// - Parameter backlog: where the oldest backlog continues
    func move(to place: LogPosition, backlog: LogPosition?) {
        state.withLock { ($0.place, $0.floor) = (place, min(place, backlog ?? place)) }
    }

    var place: LogPosition? { state.withLock { $0.place } }

    /// Whether the log is to be cut once the reader has gone on.
    var isHolding: Bool { state.withLock { $0.isHolding } }

    /// Size of the records that the reader hasn't taken.
    func waitingBytes(end: LogPosition) -> UInt64 {
        state.withLock { state in state.floor.map { end.value > $0.value ? end.value - $0.value : 0 } ?? 0 }
    }

    /// The position below which the log may be cut, if nothing else needs what is below `wanted`.
    ///
    /// - Parameters:
    ///   - first: the log's first position
    ///   - end: its end
    func cut(below wanted: LogPosition, first: LogPosition, end: LogPosition) -> LogPosition {
        let isFull = isDiskNearlyFull()
        return state.withLock { state in
            let floor = state.floor ?? first
            state.isHolding = floor < wanted
            guard floor < wanted else {
                say(.held, &state, 0)
                return wanted
            }
            let held = end.value - min(end.value, floor.value)
            if held > UInt64(byteCountMax) || isFull {
                say(.letGo, &state, held)
                if isFull { return wanted }
                // Only the oldest part goes, so that shorter backlogs lose nothing.
                let step = UInt64(max(byteCountMax / 16, 1))
                return min(wanted, LogPosition(((end.value - UInt64(byteCountMax)) / step + 1) * step))
            }
            say(held > UInt64(byteCountMax) / 2 ? .warned : .held, &state, held)
            return floor
        }
    }

    private func say(_ stage: Stage, _ state: inout State, _ held: UInt64) {
        defer { state.said = stage }
        guard stage > state.said else { return }
        let size = "\(held >> 20) MiB of the log (limit: \(byteCountMax >> 20) MiB)"
        switch stage {
        case .held: break
        case .warned: logger.warning("the history is behind and retains \(size); past that, it will drop score events")
        case .letGo: logger.error("the history is too far behind and is dropping score events: it retained \(size)")
        }
    }
}
