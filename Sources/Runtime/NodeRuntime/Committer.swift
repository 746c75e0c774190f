internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import StoragePorts
internal import Synchronization
internal import Telemetry

/// A shard, as its event loop's `Committer` calls it.
protocol CommittingShard: AnyObject, Sendable {
    /// The same for all shards of a committer.
    var callableLog: (any CallableLog)? { get }
    /// Seals the open record. Nil if there is nothing for the committer to append.
    func beginAppend() -> LogAppend?
    func appendEnded(_ result: Result<LogPosition, AppendError>)
    /// With relaxed durability: the open record has gathered commands for long enough.
    func endGathering()
}

/// Appends the records of all shards of one event loop together, and brings their results back together.
///
/// Load is usually spread over many shards, so that nearly every request has a record of its own. Together, the records
/// wake the log's thread once and share a sync, and their results wake the event loop once.
///
/// Only `post` and `bulkQueue(for:)` are called outside its event loop, hence `@unchecked Sendable`.
final class Committer: @unchecked Sendable {
    private typealias Ended = (shard: any CommittingShard, result: Result<LogPosition, AppendError>)

    var memory = RecordMemory()
    /// Shared by the shards of the event loop.
    var pause: LoopPause?

    private let eventLoop: any EventLoop
    private var ready: [any CommittingShard] = []
    private var gathering: [any CommittingShard] = []
    private var isAppendScheduled = false
    private let bulkQueue = Mutex<BulkQueue?>(nil)
    private let posted = Mutex<[Ended]>([])
    // Empty between calls, and kept for their capacity.
    private var appends: [LogAppend] = []
    private var ended: [Ended] = []

    init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// The same for all its shards.
    func bulkQueue(for environment: ShardEnvironment) -> BulkQueue {
        let slice = TimeSlice(of: environment.configuration.timeSlice, by: environment.clock)
        let new = BulkQueue(on: eventLoop, slice: slice)
        return bulkQueue.withLock { queue in
            if queue == nil { queue = new }
            return queue ?? new
        }
    }

    /// Calls `beginAppend` after everything else that is ready, so that one sync serves all of it.
    func appendSoon(_ shard: any CommittingShard) {
        ready.append(shard)
        if isAppendScheduled { return }
        isAppendScheduled = true
        eventLoop.execute {
            self.isAppendScheduled = false
            self.append()
        }
    }

    /// Calls `endGathering` after `delay` at the latest. All shards share one timer, and therefore one sync.
    func gather(_ shard: any CommittingShard, for delay: Duration) {
        gathering.append(shard)
        guard gathering.count == 1 else { return }
        eventLoop.scheduleTask(in: TimeAmount(delay)) {
            for shard in exchange(&self.gathering, with: []) { shard.endGathering() }
        }
    }

    /// Takes the result of an append, on any thread.
    func post(_ result: Result<LogPosition, AppendError>, to shard: any CommittingShard) {
        let isFirst = posted.withLock { posted in
            posted.append((shard, result))
            return posted.count == 1
        }
        if isFirst { eventLoop.execute { self.deliver() } }
    }

    private func append() {
        let timer = OperationTimer()
        defer { timer.end("seal log records") }
        var index = 0
        while index < ready.count {
            if let append = ready[index].beginAppend() { appends.append(append) }
            index += 1
        }
        if !appends.isEmpty { ready[0].callableLog?.enqueue(each: appends) }
        ready.removeAll(keepingCapacity: true)
        appends.removeAll(keepingCapacity: true)
    }

    private func deliver() {
        let timer = OperationTimer()
        defer { timer.end("send responses") }
        posted.withLock { swap(&$0, &ended) }
        for (shard, result) in ended { shard.appendEnded(result) }
        ended.removeAll(keepingCapacity: true)
    }
}
