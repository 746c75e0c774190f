internal import Leaderboards
internal import NIOCore
internal import NIOPosix
import NodeCalls
internal import StoragePorts
internal import Synchronization

/// The joint work of a standalone node that waits for a round (docs/internals/transactions.md).
///
/// Rounds run one at a time. Work that changes several shards also waits until the log has the previous tie, so
/// everything that arrives during one sync shares the next, and no record is in two ties.
final class JointQueue: Sendable {
    struct Entry: Sendable {
        let work: any JointWork
        let parts: [any JointPart]
        let needsTie: Bool
        var delayCount = 0
    }

    private struct State {
        var entries: [Entry] = []
        var isRoundRunning = false
        var isTiePending = false

        func isDue(_ entry: Entry) -> Bool { !(entry.needsTie && isTiePending) }
    }

    /// What a round takes: a record that admits writes has room for 2 MiB more, and one project leaves room for others.
    private static let weightMax = 1792
    private static let projectWeightMax = 512

    let log: any CallableLog
    private let table: ShardTable
    private let eventLoops: any EventLoopGroup
    /// Each connection has at most one entry.
    private let state = Mutex(State())

    /// Nil unless all shards share a local log, and replies wait for it.
    init?(_ environment: ShardEnvironment, eventLoops: any EventLoopGroup) {
        guard environment.ownership == nil, environment.configuration.durability != .relaxed,
            let log = environment.log as? any CallableLog
        else { return nil }
        self.log = log
        self.eventLoops = eventLoops
        table = environment.table
    }

    func add(_ work: any JointWork) {
        let parts = work.jointParts
        add(Entry(work: work, parts: parts, needsTie: parts.count { $0.isChanging } > 1))
    }

    func add(_ entry: Entry) {
        let starts = state.withLock { state in
            state.entries.append(entry)
            return state.isDue(entry) && !exchange(&state.isRoundRunning, with: true)
        }
        if starts { scheduleRound() }
    }

    func tieBegan() { state.withLock { $0.isTiePending = true } }
    func tieEnded() { proceed { $0.isTiePending = false } }
    func roundEnded() { proceed { $0.isRoundRunning = false } }

    private func proceed(after change: (inout State) -> Void) {
        let starts = state.withLock { state in
            change(&state)
            return state.entries.contains(where: state.isDue) && !exchange(&state.isRoundRunning, with: true)
        }
        if starts { scheduleRound() }
    }

    /// The round starts after the event loop has read everything that is ready.
    private func scheduleRound() {
        (MultiThreadedEventLoopGroup.currentEventLoop ?? eventLoops.next()).execute { [self] in
            let (entries, shards) = (takeDueEntries(), table.all)
            guard shards.isEmpty else { return JointRound(entries, among: shards, of: self).start() }
            for entry in entries { entry.work.decline() }
            roundEnded()
        }
    }

    private func takeDueEntries() -> [Entry] {
        state.withLock { state in
            var (due, rest) = ([Entry](), [Entry]())
            var (total, weights) = (0, [String: Int]())
            for entry in state.entries {
                let project = entry.parts[0].project
                let held = weights[project] ?? 0
                guard state.isDue(entry), held < Self.projectWeightMax,
                    FairShare<String>.admits(held: held, free: Self.weightMax - total)
                else {
                    rest.append(entry)
                    continue
                }
                due.append(entry)
                total += entry.work.weight
                weights[project, default: 0] += entry.work.weight
            }
            state.entries = rest
            return due
        }
    }
}
