internal import Admission
internal import Leaderboards
internal import Synchronization

/// This node's part of a project's `TrafficReport`. It is in memory only, so that no address is ever stored.
final class RecentTraffic: Sendable {
    private struct Period {
        var players = HeavyCallers()
        var addresses = HeavyCallers()
        var refusals: [TrafficReport.Reason] = []

        var report: TrafficReport {
            TrafficReport(players: players.rows, addresses: addresses.rows, refusals: refusals)
        }
    }

    private struct State {
        var current = Period()
        var previous = TrafficReport()
        var endsAt: Timestamp?
    }

    /// `expire` may be a minute late, and two periods must fit into an hour.
    private static let period = Duration.seconds(29 * 60)
    private static let reasonCountMax = 50

    private let state = Mutex(State())

    var report: TrafficReport { TrafficReport(merging: state.withLock { [$0.current.report, $0.previous] }) }

    func add(_ counts: TrafficReport.Counts, player: [UInt8]?, address: IPAddress?, at now: Timestamp) {
        state.withLock { state in
            if let player { state.current.players.add(counts, for: .player(player), at: now) }
            guard let address else { return }
            let site = address.isV4 ? address : IPAddress(high: address.high & ~0xFFFF, low: 0)
            state.current.addresses.add(counts, for: .address(site), at: now)
        }
    }

    /// When the list is full, the rarest reason makes room.
    func add(_ reason: TrafficReport.Reason) {
        func add(to reasons: inout [TrafficReport.Reason]) {
            if let index = reasons.firstIndex(where: { $0.code == reason.code && $0.detail == reason.detail }) {
                reasons[index].count += reason.count
                reasons[index].lastAt = reason.lastAt
            } else if reasons.count < Self.reasonCountMax {
                reasons.append(reason)
            } else if let rarest = reasons.indices.min(by: { reasons[$0].count < reasons[$1].count }) {
                reasons[rarest] = reason
            }
        }
        state.withLock { add(to: &$0.current.refusals) }
    }

    /// Call it every minute.
    func expire(at now: Timestamp) {
        state.withLock { state in
            if let end = state.endsAt {
                guard end <= now else { return }
                state = State(previous: state.current.report)
            }
            state.endsAt = now.advanced(by: Self.period)
        }
    }
}
