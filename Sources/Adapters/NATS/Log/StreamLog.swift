internal import Leaderboards
internal import NIOCore
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// A commit log kept by a NATS JetStream cluster: one stream, with a subject for each shard.
///
/// The log itself refuses a deposed owner: an append names the sequence of the record it follows, and the stream's
/// leader accepts it only if that is the subject's last. `AppendResolution` knows what each reply to an append proves,
/// and `LogPass` which records of a reply can be trusted. Nothing here relies on what this process knows about other
/// shards, or about what other processes did to its own.
///
/// A record's position is its sequence in the stream. The log must be closed.
package final class StreamLog: SharedLog {
    package let group: LogGroup
    let options: StreamLogOptions
    let replicas: ReplicaSet
    let reader: LogReader
    let witness = Witness()
    let gates = ShardGates()
    let signal = AppendSignal()
    let notice: @Sendable (StreamLogNotice) -> Void
    /// The stream's first position, as far as known. Only increases.
    let firstKnown = Mutex(LogPosition.start)
    /// The highest end that a leader has reported. Only increases.
    let lastKnown = Mutex(LogPosition.start)
    /// Consumers for which `StreamLogNotice.held` was reported.
    let heldConsumers = Mutex<Set<String>>([])

    init(
        options: StreamLogOptions, replicas: ReplicaSet, notice: @escaping @Sendable (StreamLogNotice) -> Void
    ) {
        group = options.group
        self.options = options
        self.replicas = replicas
        self.notice = notice
        reader = LogReader(
            group: options.group, replicas: replicas, options: options, witness: witness, notice: notice)
    }

    /// The stream accepts messages of 1 MiB, including headers.
    package static let recordByteCountMax = (1 << 20) - 4096
    package var recordByteCountMax: Int { Self.recordByteCountMax }

    /// Requests without an outcome, and those that listen for late replies. 0 when nothing is under way.
    package func requestCount() async -> Int { await replicas.main.requestCount() }

    /// Ends all appends and requests after this time with what is known by then. For a process that must exit although
    /// the log may not answer. `close` still has to be called.
    package func limit(to time: Duration) {
        let (gates, replicas) = (gates, replicas)
        replicas.main.eventLoop.scheduleTask(in: TimeAmount(time)) {
            gates.close()
            gates.abandon()
            replicas.beginClosing()
        }
    }

    package func close() async {
        gates.close()
        let (gates, replicas) = (gates, replicas)
        let timer = replicas.main.eventLoop.scheduleTask(in: TimeAmount(options.closePatience)) {
            gates.abandon()
            // Appends that haven't sent their record yet may otherwise retry for ever.
            replicas.beginClosing()
        }
        await gates.waitUntilIdle()
        timer.cancel()
        await replicas.close()
    }
}
