internal import AsyncIO
internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls

// Planned hand-overs of shards: from this node when the heir has nearly everything (`HeirWatch`), and to this node.
extension ShardKeeper {
    // MARK: To others

    /// Hands over shards whose heirs are ready, and asks the other heirs what they have.
    func handOver(_ wishes: [ShardID: HeirWatch.Wish], _ group: inout DiscardingTaskGroup) {
        let now = now
        heirs.want(wishes, at: now)
        for (id, heir) in heirs.due(at: now) where handingOver.count < HeirWatch.handOversAtOnce {
            let shard = shards[Int(id.number)]
            busy.insert(id)
            handingOver.insert(id)
            group.addTask { await self.perform(.proceed(.handOver(to: heir)), shard) }
        }
        for (heir, ids) in heirs.takeQuestions(at: now) {
            group.addTask { await self.ask(heir, about: ids) }
        }
        for (heir, lacks) in heirs.takeNews(at: now) { tell(of: lacks, of: heir) }
    }

    private func ask(_ heir: NodeID, about ids: [ShardID]) async {
        let applied = await applied(by: heir, of: ids, within: Self.answerTime)
        heirs.answer(of: heir, applied, at: now)
    }

    private static let answerTime: Duration = .seconds(2)

    /// The last record of each shard that a node follows; nil if the node doesn't answer.
    private func applied(by node: NodeID, of ids: [ShardID], within time: Duration) async -> [ShardID: UInt64]? {
        guard let report = await environment.ownership?.exchange.report(of: node, on: ids, within: time) else {
            return nil
        }
        var applied: [ShardID: UInt64] = [:]
        for sight in report.shards where sight.role == .follower && sight.problem == nil && sight.log.quarantine == nil
        {
            applied[sight.shard] = sight.number
        }
        return applied
    }

    private func tell(of lacks: [ShardID: HeirWatch.Lack], of heir: NodeID) {
        let shards = lacks.keys.sorted().map { "\($0)" }.joined(separator: " ")
        let isSilent = lacks.values.allSatisfy { $0 == .unknown }
        let reason = isSilent ? "doesn't answer" : "hasn't caught up with them yet"
        environment.logger.warning(
            "\(lacks.count) shards stay on this node for now: node \(cluster.membership.title(of: heir)), which should own them, \(reason)",
            metadata: ["shards": "\(shards)"])
    }

    // MARK: At the end

    /// Hands all shards over before the node stops, each to a node that has nearly all of it if possible.
    func handOverAll() async {
        let view = currentView()
        updateTable(view, cluster.orders?.current().placement ?? .none)
        var numbers: [ShardID: UInt64] = [:]
        for shard in shards { if let word = await shard.lastWord() { numbers[shard.id] = word.number } }
        let applied = await appliedByOthers(of: numbers.keys.sorted(), view)
        await withDiscardingTaskGroup { group in
            for shard in shards {
                let heir = heir(of: shard.id, number: numbers[shard.id] ?? 0, applied, view)
                group.addTask { _ = await shard.handOver(to: heir) }
            }
        }
    }

    private func heir(
        of id: ShardID, number: UInt64, _ applied: [NodeID: [ShardID: UInt64]], _ view: ClusterView
    ) -> NodeID? {
        let target = table.owner(of: id)
        let preference = (target.map { [$0] } ?? []) + table.followers(of: id, owner: me, count: table.nodes.count)
        if let heir = HeirWatch.heir(among: preference, applied: applied.compactMapValues { $0[id] }, number: number) {
            return heir
        }
        return target.flatMap { $0 != me && view.standing(of: $0) == .alive ? $0 : nil }
    }

    private func appliedByOthers(of ids: [ShardID], _ view: ClusterView) async -> [NodeID: [ShardID: UInt64]] {
        if ids.isEmpty { return [:] }
        let others = view.profiles.map(\.id).filter { $0 != me && view.standing(of: $0) == .alive }
        let found = await others.concurrentMap { node in
            await self.applied(by: node, of: ids, within: Self.lastAnswerTime) ?? [:]
        }
        return Dictionary(zip(others, found)) { _, last in last }
    }

    /// Short, since clients wait meanwhile.
    private static let lastAnswerTime: Duration = .milliseconds(500)

    // MARK: To this node

    /// Notes a shard that was handed to this node, so that it is claimed at once instead of in its turn.
    func noteIfReceived(_ id: ShardID) {
        guard let last = kept[id].watch.last, last.isRelease, last.heir == me else { return }
        noteReceived.yield(id)
    }

    func claimReceived() async {
        await withDiscardingTaskGroup { group in
            for await id in received
            where !busy.contains(id) && kept[id].quarantine == nil && !kept[id].remembersLoss && !isDraining {
                let shard = shards[Int(id.number)]
                busy.insert(id)
                group.addTask { await self.claimIfReceived(shard) }
            }
        }
    }

    private func claimIfReceived(_ shard: ShardActor) async {
        let id = shard.id
        await proceed(.catchUp, shard)
        var step = ShardWatch.Step.wait
        if let last = kept[id].watch.last, await shard.hasApplied(last.number) {
            step = nextStep(of: id, in: .init(role: .follower, isBehind: false), currentView())
        }
        await perform(step.isClaim ? .proceed(step) : .wait, shard)
    }
}

extension ShardActor {
    fileprivate func hasApplied(_ number: UInt64) -> Bool {
        role == .follower && !state.isLent && tail.number >= number
    }
}
