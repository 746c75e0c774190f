internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel

// The owner of a shard divides it:
//
// 1. It fills the children from a checkpoint, and relays its later operations to them, while it serves.
// 2. It *freezes*: writes wait, reads go on. The children get the last operations or, if those can't be relayed,
//    another copy of each leaderboard that has changed.
// 3. It drops their leaderboards, if nothing has changed since it froze. That record decides.
// 4. It opens the children, and notes that it has.
//
// Only memory knows of the frost. An owner that fails before step 3 leaves the shard as it was, and the next attempt
// empties the children.
extension ShardActor {
    /// Does nothing unless this node owns the shard. Precondition: it is the next one of the layout.
    func divide(_ layout: ShardLayout, _ post: DivisionPost) async throws(ServiceError) {
        guard role == .owner, shard.moves.leaving.isEmpty else { return }
        let children = layout.children(of: Int(id.number))
        if !hasDivided(layout) {
            try await reservingCheckpoints { () async throws(ServiceError) in
                try await handOut(to: children, layout, post)
            }
        }
        // It changes nothing, and returns when step 3 is durable.
        let number = try await move(.divide(Division(layout, .divided))) { actor throws(ServiceError) in
            guard actor.hasDivided(layout) else { throw Self.outOfTurn }
        }
        try await post.send(.divide(Division(layout, .opened, mark: number)), toAll: children)
        try await move(.divide(Division(layout, .done)))
        await post.announceLayout()
    }

    private func hasDivided(_ layout: ShardLayout) -> Bool {
        shard.moves.division?.hasReached(Division(layout, .divided)) == true
    }

    private static var relayFailuresMax: Int { 2 }

    private func handOut(to children: [Int], _ layout: ShardLayout, _ post: DivisionPost) async throws(ServiceError) {
        divisionAttempts += 1
        let (attempt, epoch, memory) = (tail.epoch << 32 | divisionAttempts, tail.epoch, shard)
        let isRelayed = relayFailures < Self.relayFailuresMax
        try await post.send(.divide(Division(layout, .filling, mark: attempt, isRelayed: isRelayed)), toAll: children)
        try expectOwnership(of: memory)
        if isRelayed { beginJournal() }
        defer {
            memory.journal = nil
            transition(.thaw)
        }
        var last = Division(layout, .divided)
        last.isByKind = true
        let first = try await belongings(layout, last)
        let sent = try await post.fill(
            children.map(Consignment.init), from: first, with: isRelayed ? .all : [], of: self, attempt)
        if isRelayed {
            try await relay(from: memory, RelaySorter(after: first, of: Int(id.number), layout), post, attempt)
        } else {
            transition(.freeze)
            _ = try await post.hurried.fill(
                sent, from: try await belongings(layout, last), with: .all, of: self, attempt)
        }

        try expectOwnership(of: memory)
        try await move(.divide(last)) { actor throws(ServiceError) in
            let isUnchanged = isRelayed ? actor.isSealed && actor.shard.journal?.byteCount == 0 : !actor.shard.isDirty
            guard actor.tail.epoch == epoch, isUnchanged, actor.shard.moves.leaving.isEmpty else {
                throw Self.outOfTurn
            }
        }
        relayFailures = 0
        endWaiting(.moved(to: nil))
    }

    private func belongings(_ layout: ShardLayout, _ last: Division) async throws(ServiceError) -> MigrationSet {
        let manifest = try await currentCheckpoint()
        let (settings, own, loader) = (environment.configuration.shard, Int(id.number), environment.loader(of: id))
        return try await blocking { () throws(LoadError) in
            try MigrationSet(manifest, settings: settings, of: own, layout, division: (last, loader))
        }
    }

    private func expectOwnership(of memory: Shard) throws(ServiceError) {
        guard role == .owner, shard === memory else { throw moved }
    }

    private func beginJournal() {
        shard.journal = RelayJournal()
        guard var open = commits.take() else { return }
        open.trackOperations()
        commits.put(open)
    }

    /// Whether all operations are in sealed records.
    private var isSealed: Bool {
        guard let open = commits.take() else { return true }
        let isEmpty = open.isEmpty
        commits.put(open)
        return isEmpty
    }

    /// Freezes the shard when the children have nearly caught up. Returns when they have everything.
    private func relay(from memory: Shard, _ sorter: RelaySorter, _ post: DivisionPost, _ attempt: UInt64)
        async throws(ServiceError)
    {
        var sorter = sorter
        let deadline = environment.clock.uptime() + Self.catchUpTimeMax
        while true {
            if state.isFrozen, !isSealed { _ = try await durable(commits.open) }
            try expectOwnership(of: memory)
            let isFinal = state.isFrozen && isSealed
            let relays: [Int: Relay]
            do { relays = try sorter.next(from: shard, isSealed: isFinal) } catch {
                relayFailures += 1
                throw .unavailable(error.reason, retryAfter: 1)
            }
            let isAll = shard.journal?.byteCount == 0
            do { try await (state.isFrozen ? post.hurried : post).send(relays, attempt) } catch {
                if error == Self.outOfTurn { relayFailures += 1 }
                throw error
            }
            if isAll, isFinal { return }
            if isAll || environment.clock.uptime() >= deadline { transition(.freeze) }
        }
    }

    /// After this time, writes pause although the children are still behind.
    private static var catchUpTimeMax: Duration { .seconds(60) }
}
