internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// Takes one part to many shards of one event loop, with one direct command on a value for each.
///
/// A part for each shard would cost more than its command. Each shard still gets work of its own, a `Visit`, so turns,
/// limits and failures are the same. The batch continues when a command has run, without waiting for its record.
///
/// Sendable because only its current holder accesses it: the connection, or the shards' event loop.
final class MultiShardBatch: Deliverable, @unchecked Sendable {
    private var part: ShardBatch!
    private var shards: LocalShards!
    /// The shard of each command.
    private var places: [ShardPlace] = []
    private var spareVisits: [Visit] = []
    /// Visits that aren't finished, and one more until the round's last command has run.
    private var pendingCount = 0
    /// The visit that its shard couldn't run at once. Later ones wait, so that the replies stay in order.
    private var delayed: Visit?
    private var lostReplies: [(bytes: Range<Int>, error: ServiceError)] = []

    /// With fewer, too few cache misses overlap, and `ScatteredWork` is better.
    static let commandCountMin = 4
    static let spareCountMax = 256

    func prepare(_ part: ShardBatch, among shards: LocalShards) { (self.part, self.shards) = (part, shards) }

    /// Sets the shard of the part's next command.
    func add(_ place: ShardPlace) { places.append(place) }

    func reset() {
        (part, shards) = (nil, nil)
        places.removeAll(keepingCapacity: true)
    }

    /// Starts a round of the part.
    func start() {
        pendingCount = 1
        Courier.send(self, to: shards.eventLoops[shards.loopIndices[places[0].index]])
    }

    // MARK: On the shards' event loop

    func deliver() {
        let (part, receivers) = (part!, shards.receivers)
        var visit = takeVisit()
        var fetchedCount = part.doneCount
        while !part.isDone, part.roundIsOpen {
            let index = part.doneCount
            if index == fetchedCount { fetchedCount += prefetch(from: index, of: part, receivers) }
            visit.prepare(for: part.commands[index])
            receivers[places[index].index].arrive(visit, at: places[index])
            if case .success? = visit.result { continue }
            if visit.result != nil {
                noteFailure(of: visit)
                continue
            }
            visit.batch = self
            pendingCount += 1
            guard visit.reply != nil else { return delayed = visit }
            visit = takeVisit()
        }
        keep(visit)
        countDown()
    }

    /// Returns how many commands it has covered.
    private func prefetch(from first: Int, of part: ShardBatch, _ receivers: [any WorkReceiver]) -> Int {
        let group = first..<min(first + ValueLookahead.groupSize, places.count)
        for index in group { Prefetch.object(ObjectIdentifier(receivers[places[index].index]), byteCount: 192) }
        ValueLookahead.fetch(group) { receivers[places[$0].index].lookAhead(toValueAt: part.commands[$0].scanPlace) }
        return group.count
    }

    private func takeVisit() -> Visit {
        let visit = spareVisits.popLast() ?? Visit()
        visit.part = part
        return visit
    }

    private func keep(_ visit: Visit) {
        visit.part = nil
        if spareVisits.count < ValueLookahead.groupSize { spareVisits.append(visit) }
    }

    private func noteFailure(of visit: Visit) {
        guard case .failure(let error)? = visit.result else { return }
        if let reply = visit.reply { lostReplies.append((reply, error)) } else { part.failNext(CommandError(error)) }
    }

    /// Called for a visit that wasn't finished at once.
    fileprivate func finished(_ visit: Visit) {
        noteFailure(of: visit)
        keep(visit)
        if visit === delayed {
            delayed = nil
            deliver()
        }
        countDown()
    }

    private func countDown() {
        pendingCount -= 1
        guard pendingCount == 0, let part else { return }
        // The last one first, so that the others stay where they are.
        if lostReplies.count > 1 { lostReplies = lostReplies.sorted { $0.bytes.lowerBound < $1.bytes.lowerBound } }
        while let lost = lostReplies.popLast() { part.replaceReply(at: lost.bytes, with: CommandError(lost.error)) }
        part.end()
    }
}

/// The next command of a `MultiShardBatch`, as work for its shard. Used on that event loop only, which makes it Sendable.
private final class Visit: ShardWork, @unchecked Sendable {
    var part: ShardBatch!
    /// Set if the batch waits for the result.
    var batch: MultiShardBatch?
    private var command = PipelineCommand(.value)
    /// The place of the reply in the part's buffer; nil until the command has run.
    private(set) var reply: Range<Int>?
    private(set) var result: Result<LogPosition, ServiceError>?

    func prepare(for command: PipelineCommand) { (self.command, reply, result) = (command, nil, nil) }

    var project: String { part.project }
    var operation: String { CommandName.operation([command].compactMap(\.directName)) }
    var cost: Int { command.cost }
    var isChanging: Bool { command.isDirectWrite }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { isMeant(part.key(of: command)) }

    func missing(in shard: Shard) -> [MissingPiece] {
        shard.hasStored ? shard.missing(for: part.id(ofValue: command), of: project, withLevels: isChanging) : []
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) { reply = part.runNextValue(step, into: &record) }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        self.result = result
        batch.take()?.finished(self)
    }
}
