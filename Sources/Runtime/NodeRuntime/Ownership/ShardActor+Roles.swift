internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardEngine
import ShardModel
internal import StoragePorts

// How a node comes to follow and own a shard that is shared, and how that ends. `ShardWatch` decides what to try, and
// the log whether it succeeds.
//
// A node gives a shard up in one of these ways:
// - `handOver(to:)`: the owner appends a release, and its heir claims the shard at once.
// - `stepDown(with:)`: the owner can't append. It drops memory, and any node may claim the shard after the lease.
// - `stepDownForNewOwner()`: another node has claimed the shard, so the owner drops memory.
// - `vacate()`: a follower drops memory.
extension ShardActor {
    /// Reads the shard's newest checkpoint and the log after it. Then `apply` keeps the shard up to date.
    func follow() async throws(RecoveryError) {
        guard transition(.load) else { return }
        defer { transition(.settle) }
        lease?.forgetComplete()
        let recovered = try await ShardRecovery(environment: environment).recoverShared(id)
        install(recovered)
        transition(.loaded)
    }

    /// Appends a claim after the last applied record. True if this node owns the shard now.
    func claim(after position: LogPosition?) async throws(AppendError) -> Bool {
        guard transition(.claim) else { return false }
        defer { transition(.settle) }
        // A checkpoint under way is of this very state, and goes on.
        await waitUntilReturned()
        // Another node's claim may have been applied since the decision, and that node has a lease now.
        guard state.tenure == .claiming, tail.position == position else { return false }
        let losses = environment.ownership?.losses(of: id) ?? AcceptedLosses()
        guard !losses.voids(number: tail.number, epoch: tail.epoch) else { return false }
        let epoch = max(tail.epoch, losses.epoch) + 1
        do throws(AppendError) {
            try await append(encode(kind: .claim, epoch: epoch, payload: []), epoch: epoch)
        } catch {
            if case .conflict = error { return false }
            throw error
        }
        guard transition(.claimed) else {
            lease?.revoke()
            return false
        }
        commits.tail.isClaimed = true
        shard.recordInTheMaking = commits.open
        environment.limit(shard)
        shard.transactions.holdInterruptedProjects()
        environment.logger.info("this node owns shard \(id)", metadata: ["shard": "\(id)", "epoch": "\(epoch)"])
        return true
    }

    /// Hands the shard over when everything begun is durable. False if that failed, or the shard wasn't this node's.
    func handOver(to heir: NodeID?) async -> Bool {
        guard transition(.handOver) else { return false }
        return await withCheckedContinuation { continuation in
            handOverCall = (heir, continuation)
            wake()
        }
    }

    /// Called by `run` when a record must be appended first. Stops taking commands: under load there would always be a
    /// next record.
    func closeForHandOver() {
        transition(.drain)
        ownerNumber = handOverCall?.heir?.number
    }

    /// Called by `run` when nothing is left to append.
    func appendRelease() async throws(AppendError) {
        guard let handOver = handOverCall, transition(.release) else { return }
        let payload = ReleasePayload.encode(heir: handOver.heir)
        // From here on the shard takes no commands, and clients are sent to the heir. The log's watch may show the
        // release before its append returns; a releasing shard doesn't apply it a second time.
        defer { transition(.settle) }
        // Nobody owns the shard while the release is on its way, however long the log is silent. Until then, only old
        // answers are possible.
        lease?.release(at: environment.clock.uptime())
        ownerNumber = handOver.heir?.number
        endWaiting(moved)
        answerWaiters(upTo: .max, .failure(moved))
        try await append(encode(kind: .release, epoch: tail.epoch, payload: payload), epoch: tail.epoch)
        lease?.revoke()
        commits.tail.isClaimed = false
        shard.recordInTheMaking = 0
        endHandOver(true)
    }

    func endHandOver(_ isDone: Bool) {
        transition(.cancelHandOver)
        handOverCall.take()?.whenDone.resume(returning: isDone)
    }

    /// Leaves the shard to any node that can claim it: the log accepts nothing from this one, and memory may be ahead
    /// of it.
    func stepDown(with error: ServiceError) async {
        environment.logger.error("releasing shard \(id): \(error)", metadata: ["shard": "\(id)"])
        await dropMemory(telling: error)
    }

    /// Leaves the shard to the node that has claimed it. Commands that weren't durable aren't in the log and never will
    /// be; clients can repeat them there.
    func stepDownForNewOwner() async {
        environment.logger.notice("another node owns shard \(id) now", metadata: ["shard": "\(id)"])
        transition(.drop)
        // Waiting clients are sent to the new owner.
        do throws(ReadError) {
            if let tail = try await environment.ownership?.log(of: id).tail(of: id) { ownerNumber = tail.node }
        } catch {
            environment.logger.warning("can't read the last record of shard \(id) to find its new owner: \(error)")
        }
        await dropMemory(telling: moved)
    }

    /// Stops following the shard.
    func vacate() async {
        guard state.tenure == .following else { return }
        await dropMemory(telling: moved)
    }

    private func dropMemory(telling error: ServiceError) async {
        commits.dropRecord()
        transition(.drop)
        lease?.revoke()
        endHandOver(false)
        endWaiting(error)
        answerWaiters(upTo: .max, .failure(error))
        endCheckpointStart(nil)
        await waitUntilReturned()
        while isTakingCheckpoint { await withCheckedContinuation { lentWaiters.append($0) } }
        dropMemory()
    }

    func dropMemory() {
        transition(.drop)
        endHandOver(false)
        install(RecoveredShard(shard: Shard(id: id, settings: environment.configuration.shard)))
    }

    private func install(_ recovered: RecoveredShard) {
        shard = recovered.shard
        commits.restart(behind: recovered.tail)
        checkpoint = recovered.checkpoint
        shard.recordInTheMaking = 0
        environment.limit(shard)
    }

    // MARK: Lending

    /// Waits until no thread and no checkpoint uses the shard, and takes it.
    func borrow() async {
        while isTakingCheckpoint || !transition(.lend) { await withCheckedContinuation { lentWaiters.append($0) } }
    }

    func waitUntilReturned() async {
        while state.isLent { await withCheckedContinuation { lentWaiters.append($0) } }
    }

    func endLending() {
        transition(.takeBack)
        for waiter in exchange(&lentWaiters, with: []) { waiter.resume() }
    }
}

// Calls from the keeper.
extension ShardActor {
    /// Renews the lease if it is due, and returns the node's role and, if it owns the shard, the note for other nodes.
    /// All in one call, since it is made for every shard many times a second.
    ///
    /// - Parameters:
    ///   - number: the last record that was seen
    ///   - time: when the log is known to have ended with it, or earlier
    ///   - rumour: what other nodes say about the shard
    func attend(
        upTo number: UInt64, completeAt time: Duration? = nil, rumour: ShardNote? = nil
    ) -> Condition {
        let isSucceeded = role == .owner && rumour.map { $0.point.epoch > tail.epoch } ?? false
        lease?.successor = isSucceeded ? rumour?.owner : nil
        renewLease()
        noteComplete(through: number, at: time)
        endPatience()
        tellMoves()
        defer { damage = nil }
        return Condition(
            role: role, isBehind: role == .follower && (tail.number < number || state.isLent), note: note(),
            damage: damage,
            isHot: measureHeat())
    }

    struct Condition {
        var role: ShardRole
        /// Whether the node follows the shard and hasn't applied every record seen.
        var isBehind: Bool
        /// The note for gossip, if this node owns the shard.
        var note: ShardNote?
        var damage: String?
        /// Whether this node's clients read much of it.
        var isHot = false
    }

    /// A record of the shard was seen in the log.
    func hear(_ word: LastWord) {
        let me = environment.configuration.node
        guard word.node.number == me, word.incarnation == environment.configuration.incarnation else {
            ownerNumber = word.isRelease ? word.heir?.number : word.node.number
            // An owner without commands finds out by appending.
            if role == .owner, word.epoch > tail.epoch { appendLease() }
            return
        }
    }

    private func note() -> ShardNote? {
        guard role == .owner, let point = tail.point else { return nil }
        return ShardNote(shard: id, owner: NodeID(environment.configuration.node), point: point)
    }

    func lastWord() -> LastWord? {
        guard role == .owner, let position = tail.position else { return nil }
        return LastWord(
            position: position, epoch: tail.epoch, number: tail.number, node: NodeID(environment.configuration.node),
            incarnation: environment.configuration.incarnation)
    }
}
