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

    /// The callers of one project that may wait on one node.
    package static let waitCountMax = 16
    private static let operation: PeerOperation = "catch-up-project"
    /// How long the first call to each node may take. Calls are repeated, so that a node that hangs can leave the cluster.
    private static let firstTurn = Duration.seconds(2)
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
        try await take(CatchUpStep.ofOperator.filter { kinds.contains($0.kind) }, for: nil, within: time)
    }

    /// Moves a leaderboard's clock, and then waits for its project's work without starting any. Throws `NotCaughtUp`
    /// before or after the change, and `ServiceError.overloaded` before it.
    package func wait<Value>(
        for key: LeaderboardKey, seconds: Int, after change: () async throws -> Value
    ) async throws -> Value {
        try waits.begin(key.project)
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
        let left = max(deadline - .now, .zero)
        let question = Question(
            project: key.project, isBeforeChange: isBeforeChange, milliseconds: Int(left / .milliseconds(1)))
        guard let (region, links) = homes(key) else { return try await take(question) }
        let answer: PeerList<NotCaughtUp>
        do throws(ServiceError) {
            answer = try decodeAnswer(
                await links.call(Self.operation, question.encoded, to: region, within: left + .seconds(2)))
        } catch {
            throw NotCaughtUp(kind: .placement, pending: ["region \(region): \(error.text)"])
        }
        if let failure = answer.elements.first { throw failure }
    }

    /// The same wait, for another region's caller.
    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation else { return nil }
        return await carryOut(request) { (question: Question) throws(ServiceError) -> PeerList<NotCaughtUp> in
            try waits.begin(question.project)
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
            var (turn, earlier) = (Self.firstTurn, [String]())
            while true {
                let (begun, left) = (ContinuousClock.now, max(deadline - .now, Duration.milliseconds(1)))
                let pending = await attempt(step, for: project, within: peers == nil ? left : min(turn, left))
                if pending.isEmpty { break }
                // The last call may have been too short to find a reason.
                if earlier.isEmpty || left >= turn { earlier = pending }
                guard ContinuousClock.now + Self.retryPause < deadline,
                    (try? await Task.sleep(for: Self.retryPause)) != nil
                else {
                    throw NotCaughtUp(kind: step.kind, pending: earlier)
                }
                if begun.duration(to: .now) >= turn { turn *= 2 }
            }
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
