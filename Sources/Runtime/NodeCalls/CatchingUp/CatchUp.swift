import AsyncIO
package import Leaderboards
package import ShardModel

/// Waits until the background work of a node or cluster has caught up with everything that happened before the call.
///
/// It takes all nodes through one `CatchUpStep` after another. A step counts only if each shard had an owner that took
/// part in it, so a failover or a move can't hide work (docs/internals/control-plane.md).
package struct CatchUp: PeerHandler {
    /// The other nodes of a cluster.
    package struct Peers: Sendable {
        let links: any PeerLinks
        let present: @Sendable () -> [(number: UInt64, name: String)]

        package init(_ links: any PeerLinks, present: @escaping @Sendable () -> [(number: UInt64, name: String)]) {
            (self.links, self.present) = (links, present)
        }
    }

    package typealias Homes = @Sendable (LeaderboardKey) -> (region: String, links: any RegionLinks)?

    private struct Question: FieldCoded {
        var project: String
        var isBeforeChange: Bool
        var milliseconds: Int

        static let layout = ByteLayout(
            Self.init, .text(\.project), .flag(\.isBeforeChange), .count(\.milliseconds, atMost: 3_600_000))
    }

    /// The callers of one project that may wait on one node, including those that have disconnected.
    package static let waitCountMax = 64
    private static let operation: PeerOperation = "catch-up-project"
    /// How long one call to another node waits. Calls are repeated, so that a node that hangs can leave the cluster, and
    /// this one can stop.
    private static let turn = Duration.seconds(4)
    private static let retryPause = Duration.milliseconds(50)

    /// Returns a leaderboard's home, if that is another region.
    package var homes: Homes = { _ in nil }
    private let jobs: NodeJobs
    private let name: String
    private let peers: Peers?
    private let waits = ProjectWaits(countMax: waitCountMax)

    /// - Parameter name: this node's
    package init(_ jobs: NodeJobs, name: String, peers: Peers? = nil) {
        (self.jobs, self.name, self.peers) = (jobs, name, peers)
    }

    /// Runs these kinds of jobs now, for all projects.
    package func run(_ kinds: Set<JobKind>, within time: Duration) async throws(NotCaughtUp) {
        // A node meters only the projects that it knows.
        let kinds = kinds.contains(.meters) ? kinds.union([.access]) : kinds
        try await take(CatchUpStep.ofOperator.filter { kinds.contains($0.kind) }, for: nil, within: time)
    }

    /// Moves a leaderboard's clock, and then waits for its project's work without starting any. Throws `NotCaughtUp`
    /// before or after the change, and `TooManyWaits` before it.
    package func wait<Value>(
        for key: LeaderboardKey, seconds: Int, after change: () async throws -> Value
    ) async throws -> Value {
        guard waits.begin(key.project) else { throw TooManyWaits() }
        defer { waits.end(key.project) }
        let deadline = ContinuousClock.now + .seconds(seconds)
        try await wait(for: key, isBeforeChange: true, until: deadline)
        let value = try await change()
        try await wait(for: key, isBeforeChange: false, until: deadline)
        return value
    }

    private func wait(for key: LeaderboardKey, isBeforeChange: Bool, until deadline: ContinuousClock.Instant)
        async throws(NotCaughtUp)
    {
        func question(within time: Duration) -> Question {
            Question(project: key.project, isBeforeChange: isBeforeChange, milliseconds: Int(time / .milliseconds(1)))
        }
        guard let (region, links) = homes(key) else {
            return try await take(question(within: max(deadline - .now, .zero)))
        }
        try await repeating(until: deadline, inTurnsOf: Self.turn * 2) { time in
            do throws(ServiceError) {
                let request = question(within: time).encoded
                let answer: PeerList<NotCaughtUp> = try decodeAnswer(
                    await links.call(Self.operation, request, to: region, within: time + .seconds(2)))
                return answer.elements.first
            } catch {
                return NotCaughtUp(kind: .placement, pending: ["region \(region): \(error.text)"])
            }
        }
    }

    /// The same wait, for another region's caller.
    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation else { return nil }
        return await carryOut(request) { (question: Question) throws(ServiceError) -> PeerList<NotCaughtUp> in
            guard waits.begin(question.project) else { throw .overloaded(retryAfter: 1) }
            defer { waits.end(question.project) }
            do throws(NotCaughtUp) {
                try await take(question)
                return PeerList([])
            } catch {
                return PeerList([error])
            }
        }
    }

    private func take(_ question: Question) async throws(NotCaughtUp) {
        let steps = question.isBeforeChange ? CatchUpStep.beforeClock : CatchUpStep.afterClock
        try await take(steps, for: question.project, within: .milliseconds(question.milliseconds))
    }

    private func take(_ steps: [CatchUpStep], for project: String?, within time: Duration) async throws(NotCaughtUp) {
        let deadline = ContinuousClock.now + time
        for step in steps {
            try await repeating(until: deadline, inTurnsOf: peers == nil ? time : Self.turn) { time in
                let pending = await attempt(step, for: project, within: time)
                return pending.isEmpty ? nil : NotCaughtUp(kind: step.kind, pending: pending)
            }
        }
    }

    private func repeating(
        until deadline: ContinuousClock.Instant, inTurnsOf turn: Duration, _ attempt: (Duration) async -> NotCaughtUp?
    ) async throws(NotCaughtUp) {
        var earlier: NotCaughtUp?
        while true {
            let left = deadline - .now
            guard var failure = await attempt(max(min(turn, left), .milliseconds(1))) else { return }
            // The last call may have been too short to find a reason.
            if left < turn, let earlier { failure = earlier }
            if jobs.stopping.isRaised { throw NotCaughtUp(kind: failure.kind, pending: ["the node is stopping"]) }
            guard ContinuousClock.now + Self.retryPause < deadline, (try? await Task.sleep(for: Self.retryPause)) != nil
            else { throw failure }
            earlier = failure
        }
    }

    /// Returns what is pending on any node.
    private func attempt(_ step: CatchUpStep, for project: String?, within time: Duration) async -> [String] {
        let question = NodeJobs.Question(step: step, project: project, milliseconds: Int(time / .milliseconds(1)))
        let nodes: [(number: UInt64?, name: String)] = [(nil, name)] + (peers?.present() ?? []).map { ($0, $1) }
        let reports = await nodes.map(\.number).concurrentResults { number throws(ServiceError) -> NodeJobs.Report in
            guard let number, let links = peers?.links else { return try await jobs.perform(question) }
            return try decodeAnswer(
                await links.call(NodeJobs.operation, question.encoded, to: number, within: time + .seconds(1)))
        }
        let layout = jobs.layout()
        var missing = Set(
            (0..<layout.shardCount).filter { number in project.map { layout.shard(number, serves: $0) } ?? true })
        var pending: [String] = []
        for (node, report) in zip(nodes, reports) {
            switch report {
            case .success(let report):
                missing.subtract(report.shards)
                pending += report.pending.map { peers == nil ? $0 : "node \(node.name): \($0)" }
            // A project needs only the owners of its shards.
            case .failure where project != nil: break
            case .failure(.unknownOperation): pending.append("node \(node.name) runs a version that can't catch up")
            case .failure(let error): pending.append("node \(node.name): \(error.text)")
            }
        }
        guard pending.isEmpty, let first = missing.min() else { return pending }
        return ["shard \(first) has no owner that responds"]
    }
}

/// The first kind of work that didn't catch up in time.
package struct NotCaughtUp: Error, Hashable, FieldCoded {
    package var kind: JobKind
    /// For the operator only: it can name hosts and other tenants.
    package var pending: [String]

    package static let layout = ByteLayout(Self.init, .caseName(\.kind), .texts(\.pending))
}
