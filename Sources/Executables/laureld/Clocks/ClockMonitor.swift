import AsyncIO
import ControlDatabase
import HostProcess
import Leaderboards
import Logging
import NIOPosix
import NodeLink
import NodeRuntime
import NodeStorage
import ServiceLifecycle
import Synchronization
import Telemetry

/// Seeks confirmation after a jump of the clock, reports problems, and saves the time for the next start.
final class ClockMonitor: Service {
    private struct Survey {
        var latestRecord: Int64 = 0
        var leadOverPeers: Int64?
    }

    /// Restores rely on the nodes' clocks being this close.
    private static let peerDifferenceMillisecondsMax: Int64 = 10_000
    private static let surveyIntervalMilliseconds: Int64 = 10_000
    private static let saveIntervalMilliseconds: Int64 = 60_000

    private let context: StartContext
    private let node: Node
    private let control: SQLControlStore
    private let peers: PeerTransport?
    private let survey = Mutex(Survey())

    init(_ context: StartContext, _ node: Node, _ control: SQLControlStore, _ peers: PeerTransport?) {
        self.context = context
        self.node = node
        self.control = control
        self.peers = peers
        context.checks.add { [weak self] in self?.problems().map(\.fault) ?? [] }
    }

    func run() async {
        await cancelWhenGracefulShutdown { await self.watch() }
        await save()
    }

    private func watch() async {
        var (nextSurvey, nextSave) = (Int64.min, Int64.min)
        var logged: Set<String> = []
        repeat {
            let hasChanged = log(problems(), after: &logged)
            if hasChanged || WallClock.uptime >= nextSave {
                await save()
                nextSave = WallClock.uptime + Self.saveIntervalMilliseconds
            }
            if !logged.isEmpty || WallClock.uptime >= nextSurvey {
                if await readLog() { nextSurvey = WallClock.uptime + Self.surveyIntervalMilliseconds }
                await consultWitnesses()
            }
        } while (try? await Ticks.sleep(atMost: .milliseconds(nextSurvey == .min ? 100 : 1000))) != nil
    }

    /// Returns false while the node is recovering.
    private func readLog() async -> Bool {
        guard let latest = await node.latestRecordTime()?.milliseconds else { return false }
        survey.withLock { $0.latestRecord = max($0.latestRecord, latest) }
        WallClock.update { $0?.advance(to: latest - WallClock.uptime) }
        return true
    }

    private func consultWitnesses() async {
        var witnesses: [ClockGuard.Witness] = []
        if let peers { witnesses = await ClockExchange.witnesses(among: peers.otherNodes(), through: peers.links) }
        let own = WallClock.now - WallClock.uptime
        let leads = witnesses.filter { $0.source == .peer }.map { own - $0.offset }
        let large = leads.filter { abs($0) > Self.peerDifferenceMillisecondsMax }
        let isUnconfirmed = WallClock.isUnconfirmed
        survey.withLock { $0.leadOverPeers = !isUnconfirmed && large.count * 2 > leads.count ? large.first : nil }
        guard isUnconfirmed else { return }

        witnesses += ClockGuard.Witness.database(at: await control.serverTime())
        witnesses += ClockGuard.Witness.ntp
        // Cancelled calls have returned no objections.
        if Task.isCancelled { return }
        var confirmation: ClockGuard.Confirmation?
        let before = Timestamp(milliseconds: WallClock.now)
        let now = WallClock.update { confirmation = $0?.consult(witnesses, at: WallClock.uptime) }
        guard let source = confirmation?.rawValue else { return }
        context.logger.warning(
            "the time moves from \(before) to \(Timestamp(milliseconds: now)), confirmed by \(source)")
    }

    private func problems() -> [ClockProblem] {
        let survey = survey.withLock { $0 }
        var lead: Int64 = 0
        let now = WallClock.update { lead = $0?.lead ?? 0 }
        var found: [ClockProblem] = lead > 0 ? [.unconfirmed(lead: lead, now: now)] : []
        if survey.latestRecord > now + lead + ClockGuard.toleranceMilliseconds {
            found.append(.dataAhead(latest: survey.latestRecord, now: now + lead))
        }
        if let lead = survey.leadOverPeers { found.append(.differsFromPeers(lead: lead)) }
        return found
    }

    /// Returns whether a problem has begun or ended.
    private func log(_ problems: [ClockProblem], after logged: inout Set<String>) -> Bool {
        let names = Set(problems.map(\.name))
        for problem in problems where !logged.contains(problem.name) {
            context.logger.warning("\(problem.fault.message) \(problem.fault.advice)")
        }
        for name in logged.subtracting(names).sorted() { context.logger.notice("clock problem resolved: \(name)") }
        return exchange(&logged, with: names) != names
    }

    private func save() async {
        var state: ClockGuard?
        let (now, uptime) = (WallClock.update { state = $0 }, WallClock.uptime)
        let waited = state.map { $0.lead > 0 ? uptime - $0.steadySince : 0 } ?? 0
        let saved = SavedClock(time: now, boot: HostClock.bootID, uptime: uptime, waited: waited)
        // A failure, as on a full disk, at worst makes the next start wait for confirmation.
        try? await NIOThreadPool.singleton.runIfActive { [context] in try context.directory.save(saved) }
    }
}
