internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOCore
internal import NIOPosix
import NodeCalls
internal import Randomness
internal import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Synchronization
internal import Telemetry

/// A shard at work: it takes commands one at a time, lets the log make them durable, and then answers.
///
/// The shard runs on an event loop. A command is evaluated and applied in memory in one step without suspension, and
/// joins the open record (`CommitQueue`). That record is appended, by `run` or by the `Committer`, while the next one
/// fills, so that one sync serves all commands that came in the meantime. No answer is given before the record that it
/// depends on is durable, unless durability is relaxed.
actor ShardActor {
    nonisolated let id: ShardID
    nonisolated let eventLoop: any EventLoop
    nonisolated let unownedExecutor: UnownedSerialExecutor

    let environment: ShardEnvironment
    var shard: Shard
    private(set) var state: ShardLifecycle
    var role: ShardRole { state.role }
    /// When reads may be answered from memory. Nil if no other node shares the shard: then they always may.
    var lease: OwnerLease?
    nonisolated let isShared: Bool
    nonisolated let diskReserve: DiskReserve?
    var divisionAttempts: UInt64 = 0
    /// Attempts at the current division whose changes couldn't be relayed.
    var relayFailures = 0
    var lentWaiters: [CheckedContinuation<Void, Never>] = []
    /// The reads among them, by project.
    var lentShares = FairShare<String>(capacity: 0)
    /// The owner, if it is another node and known.
    var ownerNumber: UInt64? { didSet { noteOwner() } }
    /// The same for code that doesn't run on the shard's event loop; 0 for none.
    nonisolated let otherOwner = Atomic<UInt64>(0)
    /// Reads of this node's clients that `freshReads` hasn't counted yet, and whether it takes them.
    nonisolated let readCount = Atomic(0)
    nonisolated let answersReads = Atomic(false)
    var freshReads: FreshReads
    var recent = RecentRecords()
    /// The target of a handover, and the caller that waits for its end.
    var handOverCall: (heir: NodeID?, whenDone: CheckedContinuation<Bool, Never>)?
    /// Damage of the log that the keeper hasn't been told yet.
    var damage: String?
    /// See `Node.setLogMissing`.
    var isLogMissing = false
    /// Until when a follower applies no records, by `NodeClock.uptime`, because its content is being compared.
    var heldUntil: Duration = .zero
    /// Waiting for the shard's fingerprint: at the next record, and at the one on its way.
    var fingerprintWaiters: [FingerprintWaiter] = []
    var fingerprintsOnTheWay: [FingerprintWaiter] = []

    /// Commands on their way to the log, and the answers that wait for them.
    var commits: CommitQueue
    /// No new record has an earlier time. A clear raises it if the clock is behind the shard's time.
    var recordTimeMin = Timestamp(milliseconds: .min)
    var logShares = WaiterShares()
    var bulk = BulkState()
    var backlog: WriteBacklog?
    /// Set while the open record may enter the log only together with records of other shards.
    var tie: RecordTie?
    /// The first record that wasn't durable when metrics were taken last, and since when that is known.
    var awaited: (record: UInt64, since: Duration)?
    /// The last record in the log.
    var tail: ShardTail { commits.tail }
    /// Projects and commands that wait for their turn.
    var turns: FairQueue
    var arrivals: [FairQueue.Ticket: Arrival] = [:]
    var isTurnScheduled = false
    /// Blocked clients, which wait for entries.
    let waiting = WaitingList()
    /// Wakes `run` when it waits for something to do.
    var idle: UnsafeContinuation<Void, Never>?
    nonisolated let committer: Committer
    nonisolated let bulkQueue: BulkQueue
    /// The log, if it can be called and belongs to this node alone.
    nonisolated let callableLog: (any CallableLog)?
    let isLogCallable: Bool
    /// Whether the committer is going to call `endGathering`.
    var isGathering = false
    /// Whether the committer is about to append a record, or is appending one. `run` sleeps meanwhile.
    var isCalling = false
    /// The record that the committer is appending.
    var recordOnItsWay: SealedRecord?
    /// Why that failed, for `run` to deal with.
    var failedAppend: AppendError?
    private var seeds: SplitMix64
    var loading: [MissingPiece: [CheckedContinuation<Void, Never>]] = [:]
    /// The first pieces of each long `load` that is under way.
    var longLoads: [[MissingPiece]] = []
    /// How many requests wait for transactions, by leaderboard.
    var holdWaiters: [UInt32: Int] = [:]
    var parking = Parking()
    /// By project.
    var leaderSearches: [String: LeaderSearch] = [:]
    var checkpoint: CheckpointProgress
    var isTakingCheckpoint = false
    var keeping = CheckpointKeeping()
    /// Counts steps. A checkpoint sees by it whether commands come.
    var stepCount: UInt64 = 0
    /// A checkpoint that waits until `run` reaches a point at which memory equals the log.
    var checkpointStart: CheckedContinuation<LogPosition?, Never>?
    /// Pieces of removed checkpoints, still to be deleted.
    var unusedPieces: [StoredPiece] = []
    /// Wakes `run` when it waits for the end of a checkpoint.
    var checkpointEnd: CheckedContinuation<Void, Never>?
    var reloadWaiters: [CheckedContinuation<Void, Never>] = []
    var reloadShares = WaiterShares()
    /// The newest checkpoint, if it is damaged: `run` then goes back to the one before.
    var damagedGeneration: UInt64?
    /// The error of a step that overflowed its record. Memory still has its changes, so `run` reads the shard again.
    var overflow: ServiceError?

    init(_ recovered: RecoveredShard, on eventLoop: any EventLoop, environment: ShardEnvironment) {
        id = recovered.shard.id
        self.eventLoop = eventLoop
        self.environment = environment
        isShared = environment.ownership != nil
        diskReserve = environment.configuration.diskReserve
        freshReads = FreshReads(heat: ReadHeat(threshold: environment.configuration.hotReads))
        unownedExecutor = eventLoop.executor.asUnownedSerialExecutor()
        committer = environment.committers[eventLoop]
        bulkQueue = committer.bulkQueue(for: environment)
        callableLog = isShared ? nil : environment.log as? any CallableLog
        isLogCallable = callableLog != nil
        seeds = SplitMix64(seed: environment.clock.randomNumber())
        turns = FairQueue(environment.configuration.turns)
        shard = recovered.shard
        commits = CommitQueue(behind: recovered.tail)
        state = ShardLifecycle(isShared: isShared)
        lease = environment.ownership.map { OwnerLease(terms: $0.terms) }
        checkpoint = recovered.checkpoint
        shard.recordInTheMaking = commits.open
        environment.limit(shard)
        shard.transactions.holdInterruptedProjects()
    }

    /// Returns false if the event isn't legal now.
    @discardableResult
    func transition(_ event: ShardLifecycle.Event) -> Bool {
        let before = role
        defer { if role != before { noteOwner() } }
        return state.apply(event)
    }

    /// A random number. Asking the kernel for each would take as long as a command.
    func nextSeed() -> UInt64 { seeds.next() }

    // MARK: Durability

    /// Waits until an answer that depends on a record may be given. Returns the position up to which everything is
    /// durable.
    /// - Parameter patience: how long to wait at most; nil for as long as it takes
    func durable(_ record: UInt64, _ patience: Duration? = nil) async throws(ServiceError) -> LogPosition {
        assert(withUnsafeCurrentTask { $0?.unownedTaskExecutor == nil }, "see DedicatedThread")
        if role != .owner { throw moved }
        if mayAnswer(after: record) { return tail.position ?? .start }
        if let error = state.failure { throw error }
        if let error = state.reloading { throw error }
        return try await withCheckedContinuation { continuation in
            guard let patience else { return answer(.task(continuation), after: record) }
            let reader = ImpatientReader(continuation)
            answer(.reader(reader), after: record)
            endPatience(of: reader, after: patience)
        }.get()
    }

    /// Whether an answer that depends on a record may be given: the record is durable, or durability is relaxed and the
    /// log is not far behind.
    func mayAnswer(after record: UInt64) -> Bool {
        if record <= commits.durable { return true }
        guard environment.configuration.durability == .relaxed, state.isSteady else {
            return false
        }
        return commits.openByteCount < environment.configuration.relaxedBytesMax
    }

    /// Throws if the shard can't take a write now.
    func admitWrite(evenIfFrozen: Bool = false, isDeletion: Bool = false) throws(ServiceError) {
        resumeWrites()
        if let error = state.reloading { throw error }
        if role != .owner || state.tenure == .draining { throw moved }
        if state.isFrozen, !evenIfFrozen { throw .moved(to: nil) }
        if isShared ? isLogFull : diskReserve?.isInUse == true, !isDeletion { throw .noSpace }
        if isShared ? isLogSilent : isLogMissing { throw silence }
        switch state.admission {
        case .serving: break
        case .refusingWrites: throw .noSpace
        case .stopping: throw .stopping
        case .failed(let error): throw error
        }
        if commits.waiters.count >= environment.configuration.waitersMax
            || commits.openByteCount >= environment.configuration.pendingBytesMax
        {
            throw .overloaded(retryAfter: 1)
        }
    }

    /// Ends the refusal of writes when its time is over: the disk may have space again.
    func resumeWrites() {
        if case .refusingWrites(let until) = state.admission, until <= environment.clock.now() {
            transition(.resumeWrites)
        }
    }

    /// Waits until the shard isn't reloading. Throws if it can't be read.
    /// - Parameter project: empty for a question about the whole shard
    func admitRead(of project: String = "") async throws(ServiceError) {
        while state.isReloading {
            let free = environment.configuration.waitersMax - reloadWaiters.count
            if free <= reloadWaiters.count { try reloadShares.take(for: project, free: free) }
            await withCheckedContinuation { reloadWaiters.append($0) }
        }
        try admitReadNow()
    }

    func admitReadNow() throws(ServiceError) {
        if role != .owner { throw moved }
        if let error = state.failure { throw error }
    }

    /// Carries out a command: `body` evaluates it into the open record.
    /// - Parameter name: for the slow log
    func write<Value: Sendable>(
        _ name: String = "write", project: String = "",
        _ body: (Shard, inout RecordBuilder) throws(Refusal) -> Value
    ) async throws(ServiceError) -> Positioned<Value> {
        var result: Result<Value, Refusal>?
        var operations = 0..<0
        let number = step(name, project: project) { record in
            let first = record.operationCount
            do throws(Refusal) { result = .success(try body(shard, &record)) } catch { result = .failure(error) }
            operations = first..<record.operationCount
        }
        if let overflow { throw overflow }
        let position = try await durable(number, tracing: operations)
        do {
            return Positioned(try result!.get(), at: position)
        } catch {
            throw .refused(error)
        }
    }

    /// A step with a name for the slow log.
    func step(_ name: String, project: String = "", _ body: (inout RecordBuilder) -> Void) -> UInt64 {
        SlowLog.measure(name, project: project) { step(body) }
    }

    /// Lets `body` evaluate commands into the open record. Returns the number of the record that its answers depend on.
    ///
    /// - Parameter slice: if `body` pauses it, the caller must `wake` the shard
    func step(in slice: TimeSlice? = nil, _ body: (inout RecordBuilder) -> Void) -> UInt64 {
        stepCount &+= 1
        shard.beginStep()
        let wasOpen = commits.hasRecord
        var builder = commits.take() ?? makeRecord()
        let (start, wasTied) = (builder.beginStep(), tie != nil)
        body(&builder)
        if !waiting.isEmpty { waiting.serve(shard, into: &builder) }
        if builder.hasOverflowed || overflow != nil {
            return abandonStep(from: start, in: builder, wasOpen: wasOpen, wasTied: wasTied)
        }
        // A refused command may depend on one that is still on its way, such as the one that made its leaderboard.
        guard !builder.isEmpty || (isShared && !useLease()) else {
            // An open record without commands is a lease. Others wait for it.
            if wasOpen { commits.put(builder) } else { committer.memory.keep(builder) }
            if waiting.hasServed { answerServed(after: commits.open - 1) }
            return commits.open - 1
        }
        commits.put(builder)
        if waiting.hasServed { answerServed(after: commits.open) }
        if slice?.isPaused != true { wake() }
        return commits.open
    }
}

/// The parts of a node that all its shards share.
struct ShardEnvironment: Sendable {
    let configuration: NodeConfiguration
    let table: ShardTable
    let homes = MovedHomes()
    let committers = PerEventLoop { Committer(on: $0) }
    let replays = RunningReplays()
    let shipping = ShippingHold()
    let rounds = NodeRounds()
    let overdue = Overdue<OverduePromise>()
    let overdueCrossings = Overdue<[UInt8]>()
    let clock: any NodeClock
    let log: any CommitLog
    /// How shards are shared with other nodes; nil if all are this node's own.
    var ownership: SharedOwnership?
    let store: any CheckpointStore
    /// Threads for work that blocks.
    let threads: NIOThreadPool
    /// Threads for large leaderboards, behind which all other loads and checkpoints would wait for seconds.
    let loadingThreads = NIOThreadPool(numberOfThreads: 2)
    let quotas: QuotaUsage
    let standing: NodeStanding
    let logger: Logger
    /// Called when a shard can't go on. Ends the node.
    let fail: @Sendable (String) -> Void
    /// Runs a job in one of the node's tasks. False if the node has stopped.
    let inBackground: @Sendable (@escaping @Sendable () async -> Void) -> Bool
}
