internal import Foundation
internal import Synchronization

/// A busy project with every feature on, next to a quiet one. Probes measure what users of both would notice.
///
/// Each sender, watcher and probe has a thread and a blocking connection. A score is retried with its idempotency key
/// until it is acknowledged, so none is in doubt and the totals must match exactly.
package final class LaunchDay: Sendable {
    struct State {
        /// The busy project's acknowledged scores.
        var totals: ScoreTotals
        var latencies = LatencyHistogram()
        var minutes = MinuteLatencies()
        var samples: [ProbeSample] = []
        /// The number of pages that each watcher has received.
        var pages: [Int]
        var failures: Set<String> = []
        /// The first error of any thread, which ends the run.
        var error: (any Error)?
    }

    let plan: LaunchPlan
    let fleet: Fleet
    let receiver: WebhookReceiver
    let busy: Studio
    let quiet: Studio
    let state: Mutex<State>
    private let start: Double

    /// Creates the two tenants. The schedule starts when this returns.
    package init(
        _ plan: LaunchPlan, targets: [Target], admin: Target, token: String, receiverHost: String, waitSeconds: Int
    ) throws {
        for target in targets { _ = try Question(target) }
        self.plan = plan
        fleet = Fleet(targets, waitSeconds: waitSeconds)
        receiver = try WebhookReceiver(host: receiverHost)
        let client = RetryingClient(Fleet([admin], waitSeconds: 0), credential: token)
        busy = try Studio(.busy, admin: client, webhooks: receiver.address)
        quiet = try Studio(.quiet, admin: client, webhooks: receiver.address)
        try busy.open(on: fleet)
        try quiet.open(on: fleet)
        // After the players come those of the retried score, of the last probe, and of each round of probes.
        let totals = ScoreTotals(members: plan.members + 2 + plan.seconds)
        state = Mutex(State(totals: totals, pages: Array(repeating: 0, count: plan.watchers)))
        start = monotonicSeconds()
    }

    package func run(progress: (String) -> Void) throws -> LaunchReport {
        defer { receiver.stop() }
        let first = [(member: plan.members, points: 7)]
        try submit(first, key: "first", client(of: busy))
        progress("loading \(busy.project), next to \(quiet.project)")
        let (senders, probes) = (DispatchGroup(), DispatchGroup())
        for number in 0..<2 * plan.connections { spawn(in: senders) { try $0.send(number) } }
        for number in 0..<plan.watchers { spawn(in: nil) { try $0.watch(number) } }
        for studio in [busy, quiet] {
            spawn(in: probes) { day in try day.eachRound { try day.probeSeason(of: studio, round: $0) } }
            spawn(in: probes) { day in
                try day.eachRound { try day.probeHistory(of: studio, member: day.plan.members + 2 + $0) }
            }
        }
        while senders.wait(timeout: .now() + 10) == .timedOut {
            let count = state.withLock { $0.totals.count }
            progress("\(Int(monotonicSeconds() - start)) s: \(Figures.count(count)) scores")
        }
        let seconds = min(monotonicSeconds() - start, Double(plan.seconds))
        if let error = state.withLock({ $0.error }) { throw error }
        progress("checking totals and events")
        // A leaderboard's events are in order, so the history is complete once it has the probes' scores.
        try probeHistory(of: busy, member: plan.members + 1)
        probes.wait()
        if let error = state.withLock({ $0.error }) { throw error }
        try client(of: busy).send("POST", "/v1/scores/update", Self.body(first), key: "first")
        return try report(after: seconds)
    }

    func client(of studio: Studio, node: Int = 0) -> RetryingClient {
        RetryingClient(fleet, credential: studio.key, node: node)
    }

    /// Submits scores of the busy project, and adds them to the expected totals.
    func submit(_ scores: [(member: Int, points: Int)], key: String, _ client: RetryingClient) throws {
        try client.send("POST", "/v1/scores/update", Self.body(scores), key: key)
        state.withLock { for score in scores { $0.totals.add(score.points, to: score.member) } }
    }

    static func body(_ scores: [(member: Int, points: Int)]) -> String {
        let updates = scores.map { member, points in
            """
            {"leaderboard":"xp","user":"\(ScoreTotals.name(of: member))","score":\(points),\
            "dimensions":{"country":"c\(member % 40)"}}
            """
        }
        return updates.count == 1 ? updates[0] : #"{"updates":[\#(updates.joined(separator: ","))]}"#
    }

    private var isRunning: Bool {
        monotonicSeconds() < start + Double(plan.seconds) && !Interruption.isRequested
            && state.withLock { $0.error == nil }
    }

    /// Returns false if the load ends first.
    private func sleep(until due: Double) -> Bool {
        while isRunning {
            let remaining = due - monotonicSeconds()
            if remaining <= 0 { return true }
            Thread.sleep(forTimeInterval: min(remaining, 0.25))
        }
        return false
    }

    private func spawn(in group: DispatchGroup?, _ work: @escaping @Sendable (LaunchDay) throws -> Void) {
        group?.enter()
        Thread.detachNewThread { [self] in
            do { try work(self) } catch { state.withLock { $0.error = $0.error ?? error } }
            group?.leave()
        }
    }

    /// The intervals vary, so that probes don't keep in step with the server's periodic jobs.
    private func eachRound(_ probe: (Int) throws -> Void) throws {
        var numbers = SeededNumbers(seed: 1)
        for round in 0..<plan.seconds {
            let next = monotonicSeconds() + LaunchPlan.probeSeconds + numbers.unit()
            try probe(round)
            guard sleep(until: next) else { return }
        }
    }

    /// The first senders are game servers, and the others devices. Latency counts from the scheduled time.
    private func send(_ number: Int) throws {
        let isDevice = number >= plan.connections
        let (size, share) = isDevice ? (1, LaunchPlan.deviceShare) : (plan.batch, 1 - LaunchPlan.deviceShare)
        let interval = Double(size) / (Double(plan.rate) * share)
        let client = client(of: busy, node: number)
        var numbers = SeededNumbers(seed: UInt64(number))
        var due = start + interval * Double(number % plan.connections)
        while sleep(until: due) {
            let scores = (0..<size).map { _ in (member: numbers.below(plan.members), points: 1 + numbers.below(100)) }
            if isDevice { client.credential = busy.token(for: scores[0].member) }
            try submit(scores, key: UUID().uuidString, client)
            let now = monotonicSeconds()
            let nanoseconds = Int64((now - due) * 1e9)
            state.withLock {
                $0.latencies.record(nanoseconds)
                $0.minutes.record(nanoseconds, at: min(Int(now - start), plan.seconds - 1))
            }
            due += interval * Double(plan.connections)
        }
    }

    /// Streams the top ten with a player token, and reconnects to the next node when the stream ends.
    private func watch(_ number: Int) throws {
        let headers = [bearer(busy.token(for: number))]
        var node = number
        repeat {
            var refusal: String?
            do throws(HarnessError) {
                let connection = try fleet.connect(node, seconds: 60)
                let status = try connection.request("GET", "/v1/leaderboards/xp/live?limit=10", headers: headers)
                if (400..<500).contains(status) { refusal = try connection.message() }
                if status == 200 {
                    try connection.readMessage { chunk in
                        let isPage = String(decoding: chunk, as: UTF8.self).withCString { strstr($0, "entries") != nil }
                        if isPage { state.withLock { $0.pages[number] += 1 } }
                        return !isPage || isRunning
                    }
                }
            } catch {
                fleet.retries.add(1, ordering: .relaxed)
            }
            if let refusal { throw HarnessError("a watcher was refused: \(refusal)") }
            node += 1
        } while sleep(until: monotonicSeconds() + 0.5)
    }
}
