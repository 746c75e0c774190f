import AsyncIO
package import ClusterTopology
package import Leaderboards
package import NodeCalls
import ShardEngine
package import ShardModel
package import StoragePorts

/// Asks a node and, through it, the others of its cluster. Each has a deadline of its own, and one that misses it is
/// reported as such.
package struct ClusterInspector: ClusterInspection {
    private let node: Node
    private let routed: (any ShardRouting)?
    package let clusterName: String?
    package var resizableLogs: [any ResizableLog] = []

    /// - Parameter routed: the way to other nodes; nil for a standalone node
    package init(_ node: Node, routed: (any ShardRouting)?, clusterName: String?) {
        self.node = node
        self.routed = routed
        self.clusterName = clusterName
    }

    package var layout: ShardLayout { node.places.layout }
    private var me: UInt64 { node.configuration.node }
    private var membership: (any ClusterMembership)? { node.cluster?.membership }

    /// Timeout for what a node knows without reading.
    private static var shortWait: Duration { .seconds(3) }
    /// Timeout for what it must read.
    private static var longWait: Duration { .seconds(120) }

    private var members: [ClusterMember] {
        membership?.members() ?? [ClusterMember(id: NodeID(me), state: .alive)]
    }

    package func nodes(shards: [Int]) async -> [NodeSight] {
        let members = members
        let reports: [UInt64: Result<NodeReport, ServiceError>] = await askAll(
            .nodeReport, ShardQuestion(shards: shards), within: Self.shortWait)
        return members.map { NodeSight($0, reports[$0.id.number]) }
    }

    package func plan(_ orders: PlacementOrders) async -> [PlacementPlan.Move] {
        await node.keeper?.plan(orders) ?? []
    }

    package func checkpoints(of shards: [Int], verifying: Bool) async -> [NodeCheckpoints] {
        let found: [UInt64: Result<PeerList<CheckpointSight>, ServiceError>] = await askAll(
            .checkpointReport, CheckpointQuestion(shards, verifies: verifying),
            within: verifying ? Self.longWait : Self.shortWait)
        return found.sorted { $0.key < $1.key }.map { NodeCheckpoints($0.key, $0.value.map(\.elements)) }
    }

    package func inspectLog(
        of shard: Int, from position: LogPosition?, limit: Int
    ) async throws(ServiceError) -> LogInspection {
        try await node.inspectLog(of: shard, from: position, limit: limit)
    }

    package func survey(shard: Int, removed: Set<UInt64>) async throws(ServiceError) -> LossSurvey {
        var survey = LossSurvey(shard: try node.inspectedShard(shard).id)
        // First the nodes that have let go of the shard, since nothing changes after that.
        survey.take(await nodes(shards: [shard])) { removed.contains($0) }
        let records = survey.take(await checkpoints(of: [shard], verifying: true))
        await node.surveyLog(&survey, records, removed: removed)
        return survey
    }

    package func bridge(_ order: BridgeOrder, on node: UInt64) async throws(ServiceError) -> ShardPoint {
        let sight: CheckpointSight = try await ask(node, .bridge, order, within: Self.longWait)
        return ShardPoint(position: sight.position, number: sight.number, hash: sight.hash, epoch: sight.epoch)
    }

    package func newestLayout() async -> ShardLayout {
        await DivisionPost(environment: node.environment).refreshLayout()
        return layout
    }

    package func divide(_ layout: ShardLayout) async throws(ServiceError) { try await node.divide(layout) }

    package func logGroups() async -> [LogCondition] {
        guard let logs = node.cluster?.logs else { return [] }
        return await logs.concurrentMap { await $0.condition() }
    }

    package func removeConsumer(_ name: String, ofGroup group: Int) async throws(AppendError) -> Bool {
        guard let logs = node.cluster?.logs, logs.indices.contains(group) else { return false }
        return try await logs[group].removeConsumer(name)
    }

    package func ordersChanged(released: [ShardID]) async {
        let message = PeerList(released.map { PeerNumber(UInt64($0.number)) })
        let _: [UInt64: Result<PeerNothing, ServiceError>] = await askAll(
            .ordersChanged, message, within: Self.shortWait)
    }

    // MARK: Comparing

    package func compare(shard: Int) async throws(ServiceError) -> ShardComparison {
        for _ in 1..<Self.comparisonsMax {
            let comparison = try await compareOnce(shard)
            if await !isOvertaken(comparison) { return comparison }
        }
        return try await compareOnce(shard)
    }

    private static let comparisonsMax = 3

    /// Whether a follower that couldn't be compared has already passed the record in question, because its hold ended or
    /// another comparison moved it on. Then a new comparison can succeed.
    private func isOvertaken(_ comparison: ShardComparison) async -> Bool {
        let unknown = comparison.followers.filter { if case .unknown = $0.finding { true } else { false } }
        guard !unknown.isEmpty else { return false }
        let reports: [UInt64: Result<NodeReport, ServiceError>] = await askAll(
            .nodeReport, ShardQuestion(shards: [comparison.shard]), of: unknown.map(\.node), within: Self.shortWait)
        return reports.values.contains { report in
            guard let shard = try? report.get().shards.first, shard.role == .follower else { return false }
            return shard.number > comparison.number
        }
    }

    private func compareOnce(_ shard: Int) async throws(ServiceError) -> ShardComparison {
        let reports: [UInt64: Result<NodeReport, ServiceError>] = await askAll(
            .nodeReport, ShardQuestion(shards: [shard]), within: Self.shortWait)
        var owner: UInt64?
        var followers: [UInt64] = []
        var unknown: [(node: UInt64, finding: ShardComparison.Finding)] = []
        for (node, report) in reports.sorted(by: { $0.key < $1.key }) {
            do throws(ServiceError) {
                switch try report.get().shards.first?.role {
                case .owner: owner = node
                case .follower: followers.append(node)
                default: break
                }
            } catch {
                unknown.append((node, .unknown(error.text)))
            }
        }
        guard let owner else { throw .unavailable("no node owns shard \(shard) at the moment", retryAfter: 1) }
        let held: [UInt64: Result<PeerNumber, ServiceError>] = await askAll(
            .holdShard, FingerprintQuestion(shard: shard), of: followers, within: Self.shortWait)
        let own: PlacedFingerprint = try await ask(
            owner, .shardFingerprint, FingerprintQuestion(shard: shard), within: Self.longWait)
        let question = FingerprintQuestion(shard: shard, number: own.number, position: own.position)
        let found: [UInt64: Result<PlacedFingerprint, ServiceError>] = await askAll(
            .shardFingerprint, question, of: followers.filter { (try? held[$0]?.get()) != nil },
            within: Self.longWait)
        for node in followers {
            do throws(ServiceError) {
                guard let hold = held[node] else { continue }
                _ = try hold.get()
                guard let other = try found[node]?.get() else { continue }
                let differences = other.content.differences(from: own.content)
                unknown.append((node, differences.isEmpty ? .same : .differs(differences)))
            } catch {
                unknown.append((node, .unknown(error.text)))
            }
        }
        return ShardComparison(
            shard: shard, owner: owner, number: own.number, hash: own.content.hash,
            followers: unknown.sorted { $0.node < $1.node })
    }

    // MARK: Asking

    /// Asks nodes at the same time: the named ones, or all that are present.
    private func askAll<Request: PeerMessage, Value: PeerMessage>(
        _ operation: PeerOperation, _ request: Request, of nodes: [UInt64]? = nil, within time: Duration
    ) async -> [UInt64: Result<Value, ServiceError>] {
        let nodes = nodes ?? members.filter(\.isPresent).map(\.id.number)
        let results = await nodes.concurrentResults { node throws(ServiceError) -> Value in
            try await self.ask(node, operation, request, within: time)
        }
        return Dictionary(zip(nodes, results)) { _, last in last }
    }

    private func ask<Request: PeerMessage, Value: PeerMessage>(
        _ other: UInt64, _ operation: PeerOperation, _ request: Request, within time: Duration
    ) async throws(ServiceError) -> Value {
        guard other == me else {
            guard let routed else { throw .unavailable("the node stands alone", retryAfter: 60) }
            return try await routed.ask(other, operation, request, within: time)
        }
        guard let answer = await node.inspect(operation, request.encoded) else {
            throw .unavailable("the node doesn't support this query", retryAfter: 60)
        }
        return try decodeAnswer(answer)
    }
}
