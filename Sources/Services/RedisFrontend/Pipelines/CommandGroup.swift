internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import Synchronization
internal import Telemetry

/// Consecutive commands of one client that run together, each on the shard of its keys.
///
/// A run has one or more *rounds*. When a round has ended, the connection takes its replies; the next round continues
/// with commands for whose replies there was no room. Used on its connection's event loop, which makes it Sendable.
///
/// A connection has one run at a time and reuses one object for all of them: with a single command per run, allocations
/// would be a significant part of its cost.
final class CommandGroup: Deliverable, @unchecked Sendable {
    private var project = ""
    private var version = ProtocolVersion.v2
    private var ageMax: Duration?
    private let batch: CommandBatch
    private let replyByteCountMax: Int
    private let forwarder: CommandForwarder?
    private var parts: [ShardBatch] = []
    /// Those of the parts.
    private var places: [ShardPlace] = []
    private var spare: ShardBatch?
    /// While a short pipeline has only direct commands on values, they wait here, and there are no parts.
    private var values: [(command: PipelineCommand, place: ShardPlace, key: UnsafeRawPointer?)] = []
    /// Likewise while a long pipeline may share its requests with others.
    private var coalesced = CoalescedPipeline()
    private var mayCoalesce = false
    private var coalescedErrorCount = 0
    /// The size of the session's replies that wait for their turn among the commands.
    private(set) var answeredByteCount = 0
    /// For each part, what takes it to its shards if it has several. Empty if none has.
    private var spanning: [MultiShardBatch?] = []
    /// Has lent those, and all parts but the first.
    private var lender: KeyCache?
    /// With several parts: the part of each command in order, and the number of commands whose replies were taken.
    private var order: [Int32] = []
    private var takenCount = 0
    private var current = 0
    private(set) var hasScripts = false
    private var lastKey = UnsafeRawBufferPointer(start: nil, count: 0)
    /// Number of parts that the round is waiting for.
    private let pendingCount = Atomic(0)
    private var connection: RedisConnection?
    private var eventLoop: (any EventLoop)?

    /// - Parameter batch: the batch that contains the commands of every run
    init(_ batch: CommandBatch, replyByteCountMax: Int, _ forwarder: CommandForwarder? = nil) {
        self.batch = batch
        self.forwarder = forwarder
        self.replyByteCountMax = replyByteCountMax
    }

    /// Starts another run. Precondition: the previous one has ended.
    func begin(project: String, version: ProtocolVersion, ageMax: Duration? = nil) {
        self.project = project
        self.version = version
        self.ageMax = ageMax
        answeredByteCount = 0
        mayCoalesce =
            batch.count >= CoalescedPipeline.commandCountMin && ageMax == nil
            && forwarder != nil
            && batch.bytes.count <= ForwardedCommands.byteCountMax
    }

    /// Disables stale reads for the whole run.
    func disallowStaleReads() {
        guard ageMax != nil else { return }
        ageMax = nil
        for part in parts { part.ageMax = nil }
    }

    /// Releases everything except a little memory for the next run.
    func end() {
        connection = nil
        if mayCoalesce { (coalesced, coalescedErrorCount) = (CoalescedPipeline(), 0) }
        if let lender = lender.take() {
            for case let multiShard? in spanning where lender.spareMultiShard.count < MultiShardBatch.spareCountMax {
                multiShard.reset()
                lender.spareMultiShard.append(multiShard)
            }
            if !spanning.isEmpty { spanning.removeAll(keepingCapacity: true) }
            while parts.count > 1 { lender.spareParts.put(parts.removeLast()) }
            order.removeAll(keepingCapacity: order.capacity <= 256)
        }
        if let part = parts.popLast() {
            part.reset()
            spare = part
            places.removeAll(keepingCapacity: places.capacity <= 64)
        }
        (takenCount, current, hasScripts) = (0, 0, false)
        lastKey = UnsafeRawBufferPointer(start: nil, count: 0)
    }

    var isEmpty: Bool { parts.isEmpty && values.isEmpty && coalesced.entries.isEmpty }

    // MARK: Filling

    /// Adds a direct command. False if its key is invalid, or it must wait for the next run. `key` must stay valid while the run is being filled.
    ///
    /// - Parameter index: the command's index in the batch
    func add(_ command: PipelineCommand, at index: Int, key: UnsafeRawBufferPointer, _ cache: KeyCache) -> Bool {
        var command = command
        command.index = Int32(truncatingIfNeeded: index)
        if command.kind == .value {
            let place = cache.place(of: key, project: project)
            if parts.isEmpty, maySpanShards, cache.spreadsValues {
                if values.isEmpty { lender = cache }
                values.append((command, place, key.baseAddress))
                return true
            }
            guard let part = part(at: place, cache) else { return false }
            lastKey = UnsafeRawBufferPointer(start: nil, count: 0)
            parts[part].keyAddress = key.baseAddress
            add(to: part).add(command, nil)
            return true
        }
        if mayCoalesce, let reference = cache.reference(key, project: project), !cache.hasMixedPlaces,
            coalesced.add(command, on: reference, of: batch)
        {
            if lender == nil { lender = cache }
            return true
        }
        if key.count > 0, key.hasBytes(of: lastKey) {
            add(to: current).add(command, nil)
            return true
        }
        guard let reference = cache.reference(key, project: project), let part = part(at: reference.place, cache) else {
            return false
        }
        lastKey = key
        add(to: part).add(command, reference)
        return true
    }

    /// False if it must wait for the next run.
    func add(_ command: PreparedCommand, at place: ShardPlace, _ cache: KeyCache) -> Bool {
        guard let part = part(at: place, cache) else { return false }
        add(to: part).add(command)
        if command.isScript { hasScripts = true }
        lastKey = UnsafeRawBufferPointer(start: nil, count: 0)
        return true
    }

    /// Precondition: the run isn't empty.
    func add(answer: ByteBuffer) {
        if !values.isEmpty { distributeValues(among: nil) }
        if mayCoalesce { distributeCoalesced() }
        answeredByteCount += answer.readableBytes
        add(to: current).add(answer: answer)
    }

    private func add(to part: Int) -> ShardBatch {
        current = part
        if parts.count > 1 { order.append(Int32(part)) }
        return parts[part]
    }

    private func part(at place: ShardPlace, _ cache: KeyCache) -> Int? {
        if !values.isEmpty { distributeValues(among: nil) }
        if mayCoalesce { distributeCoalesced() }
        if let part = existingPart(at: place) { return part }
        // A key with two places would be in two parts, and its commands could overtake each other.
        return !parts.isEmpty && cache.isStale ? nil : addPart(at: place, cache)
    }

    private func existingPart(at place: ShardPlace) -> Int? {
        places.firstIndex { $0.index == place.index && $0 == place }
    }

    private func addPart(at place: ShardPlace, _ cache: KeyCache) -> Int {
        if parts.count == 1 {
            lender = cache
            order += repeatElement(0, count: parts[0].commands.count)
            parts[0].keepsEnds = true
        }
        let part = makePart(at: place, cache)
        part.ageMax = ageMax
        part.keepsEnds = !parts.isEmpty
        parts.append(part)
        places.append(place)
        return parts.count - 1
    }

    private func makePart(at place: ShardPlace, _ cache: KeyCache) -> ShardBatch {
        guard let part = parts.isEmpty ? spare.take() : cache.spareParts.take() else {
            return ShardBatch(
                at: place, project: project, batch, replies: ReplyWriter(version: version),
                replyByteCountMax: replyByteCountMax, forwarder)
        }
        if part.batch == nil { part.batch = batch }
        part.prepare(at: place, project: project, version: version)
        return part
    }

    // MARK: Multi-shard batches

    /// In a longer pipeline, most shards get several commands.
    private var maySpanShards: Bool {
        MultiShardBatch.commandCountMin...128 ~= batch.count && forwarder == nil && ageMax == nil
    }

    /// Moves `values` into parts. A command that is alone in its shard joins the batch of that shard's event loop.
    private func distributeValues(among shards: LocalShards?) {
        guard let cache = lender else { preconditionFailure("values have a lender") }
        // Shards with the same counter only get parts of their own.
        var counts = InlineArray<1024, UInt8>(repeating: 0)
        for value in values { counts[value.place.index & 1023] += 1 }
        let singleCount = values.count { counts[$0.place.index & 1023] == 1 }
        let shards = shards.flatMap { singleCount >= MultiShardBatch.commandCountMin * $0.eventLoops.count ? $0 : nil }
        for (command, place, key) in values {
            let loop = counts[place.index & 1023] == 1 ? shards?.loopIndices[place.index] : nil
            // A multi-shard part has a place that no shard has.
            let partPlace = loop.map { ShardPlace(index: -1 - $0) } ?? place
            let index = existingPart(at: partPlace) ?? addPart(at: partPlace, cache)
            let part = add(to: index)
            part.keyAddress = key
            part.add(command, nil)
            if index == spanning.count, let shards {
                spanning.append(loop == nil ? nil : cache.spareMultiShard.popLast() ?? MultiShardBatch())
                spanning[index]?.prepare(part, among: shards)
            }
            if loop != nil { spanning[index]?.add(place) }
        }
        values.removeAll(keepingCapacity: values.count <= 32)
    }

    // MARK: Coalesced requests

    /// Moves the commands of `coalesced` into parts. If they were sent, adds their replies, and returns each part's request.
    @discardableResult
    private func distributeCoalesced() -> [CoalescedRequest] {
        let coalesced = exchange(&coalesced, with: CoalescedPipeline())
        mayCoalesce = false
        guard let cache = lender else { return [] }
        var lastKey: KeyReference?
        for entry in coalesced.entries {
            let index = existingPart(at: entry.key.place) ?? addPart(at: entry.key.place, cache)
            add(to: index).add(entry.command, entry.key === lastKey ? nil : entry.key)
            lastKey = entry.key
        }
        var requests: [CoalescedRequest] = []
        for (entry, part) in zip(coalesced.entries, order) where !coalesced.requests.isEmpty {
            let (request, reply) = (coalesced.requests[Int(entry.request)], Int(entry.reply))
            if part == requests.count { requests.append(request) }
            if reply < request.replies.count { parts[Int(part)].add(request.replies, reply..<reply + 1) }
        }
        return requests
    }

    private func sendCoalesced(_ forwarder: CommandForwarder, _ cache: KeyCache, on eventLoop: any EventLoop) {
        let (open, project, version) = (forwarder.coalescers[eventLoop], project, version)
        coalesced.send(for: self, from: batch.bytes, in: open) {
            open.request(to: CoalescedRequest.Target(place: $0, project: project, version: version), forwarder, cache)
        }
        pendingCount.store(coalesced.requests.count, ordering: .relaxed)
    }

    // MARK: Rounds

    func start(_ service: any SortedSetService, for connection: RedisConnection, on eventLoop: any EventLoop) {
        self.connection = connection
        self.eventLoop = eventLoop
        if !values.isEmpty { distributeValues(among: service.localShards) }
        if coalesced.isWorthSending, let forwarder, let lender {
            return sendCoalesced(forwarder, lender, on: eventLoop)
        }
        if mayCoalesce { distributeCoalesced() }
        startRound(service)
    }

    /// Starts another round. Precondition: the previous one has ended, and its replies were taken.
    ///
    /// - Parameter requests: the coalesced requests in which the parts' commands were sent before
    func startRound(_ service: any SortedSetService, after requests: [CoalescedRequest] = []) {
        // Keeps the round open until every part has been handed over.
        pendingCount.store(1, ordering: .relaxed)
        let mayForward = forwarder != nil
        for (index, part) in parts.enumerated() where !part.isDone && part.isTaken {
            pendingCount.add(1, ordering: .relaxed)
            part.owner = self
            if index < spanning.count, let multiShard = spanning[index] {
                multiShard.start()
            } else if index < requests.count, part.isChanging, let error = requests[index].failure {
                // Reads start afresh instead, since the error may concern only writes.
                if let owner = requests[index].owner {
                    part.retry(after: error, from: owner)
                } else {
                    part.finish(.failure(error))
                }
            } else if !mayForward || !part.forwardIfOwnedElsewhere() {
                if hasScripts { part.startRound(as: part, service) } else { service.enqueue(part, at: part.place) }
            }
        }
        finished()
    }

    /// Called by a part or a coalesced request, on any event loop.
    func finished() {
        guard pendingCount.subtract(1, ordering: .acquiringAndReleasing).newValue == 0, let eventLoop else { return }
        if eventLoop.inEventLoop { return deliver() }
        Courier.send(self, to: eventLoop)
    }

    /// Ends the round, on the connection's event loop.
    func deliver() {
        if mayCoalesce, coalesced.lacksReplies, let forwarder {
            return startRound(forwarder.execution.service, after: distributeCoalesced())
        }
        connection?.roundEnded()
    }

    var isDone: Bool { parts.count == 1 ? parts[0].isDone : takenCount == order.count }

    /// Number of errors among the replies, except those that were ready before the run.
    var errorCount: Int { parts.reduce(coalescedErrorCount) { $0 + $1.errorCount } }

    /// Counts a run that is done.
    func measure() {
        guard Instrument.areOn else { return }
        Instrument.redisBatches.add(1)
        if parts.contains(where: \.hasFailed) { Instrument.redisFailures.add(1) }
    }

    /// Of the scripts whose replies were taken.
    func takeReceipt() -> ScriptReceipt {
        parts.compactMap(\.scripts).reduce(into: ScriptReceipt()) {
            $0.add(exchange(&$1.receipt, with: ScriptReceipt()))
        }
    }

    /// Takes the available replies in order, up to the first one that is missing.
    func takeReplies(into output: inout ByteBuffer) {
        if parts.count == 1 {
            parts[0].takeAllReplies(into: &output)
        } else if mayCoalesce {
            coalescedErrorCount = coalesced.takeReplies(into: &output)
        } else {
            for index in parts.indices { ShardBatch.prefetch(ObjectIdentifier(parts[index])) }
            for part in parts { part.prefetch() }
            while takenCount < order.count, parts[Int(order[takenCount])].takeReply(into: &output) { takenCount += 1 }
        }
    }
}
