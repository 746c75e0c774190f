package import Logging
package import NodeCalls
internal import ServiceLifecycle
internal import ShardModel
internal import Synchronization

/// Finishes Redis transactions with keys in several shards, if the node that began them died or lost a shard.
package final class CrossingFinisher: Service {
    private static let busyCountMax = 1000
    /// The intents that are being finished.
    private let busy = Mutex<Set<[UInt8]>>([])
    private let courier: CrossingCourier
    private let overdue: @Sendable () async -> [[UInt8]]
    private let logger: Logger

    /// - Parameter overdue: `Node.nextOverdueCrossings`. It returns an intent again if that is left
    package init(
        _ service: any SortedSetService, configuration: RedisConfiguration, logger: Logger,
        overdue: @escaping @Sendable () async -> [[UInt8]]
    ) {
        courier = CrossingCourier(service, configuration)
        self.overdue = overdue
        self.logger = logger
    }

    /// None waits for another, since one may wait for a long RENAME that is still under way.
    package func run() async {
        await cancelWhenGracefulShutdown { [self] in
            await withDiscardingTaskGroup { group in
                while (try? await SystemClock().sleep(atMost: .milliseconds(250))) != nil {
                    for intent in await self.overdue() where self.claim(intent) {
                        group.addTask { await self.finish(intent) }
                    }
                }
            }
        }
    }

    private func claim(_ intent: [UInt8]) -> Bool {
        busy.withLock { $0.count < Self.busyCountMax && $0.insert(intent).inserted }
    }

    private func finish(_ intent: [UInt8]) async {
        defer { busy.withLock { _ = $0.remove(intent) } }
        do throws(ServiceError) {
            try await courier.finish(intent)
        } catch {
            logger.warning("can't finish a Redis transaction yet; will retry: \(error.text)")
        }
    }
}

extension CrossingCourier {
    /// Makes another attempt at the crossing of a stored intent.
    func finish(_ bytes: [UInt8]) async throws(ServiceError) {
        let intent: CrossingIntent = try decodeRequest(bytes)
        let commands = try intent.commands.prepared(configuration)
        guard !commands.isEmpty else { throw .corrupted("a transaction has no commands") }
        let crossing = Crossing(commands, version: intent.commands.version, id: intent.crossing, by: self)
        crossing.terms = intent.terms
        try await crossing.finish()
    }
}

/// What another attempt needs to know of a crossing. Stored: u64 the crossing, its commands, and its terms
/// unless they are the default.
struct CrossingIntent: Hashable {
    let crossing: UInt64
    let commands: CommandsRequest
    var terms = CrossingTerms()
}

/// What was settled before a crossing began. Stored: the flag, a varint count, and each number as u32.
struct CrossingTerms: Hashable {
    /// Its commands are the writes of a script: the plan has admitted them all, and their keys get locks.
    var isScripted = false
    /// The steps of large ZADDs, for which room was reserved.
    var admitted: Set<CrossingStep.Number> = []
}

extension CrossingIntent: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(crossing)
        commands.write(to: &writer)
        if terms == CrossingTerms() { return }
        writer.write(flag: terms.isScripted)
        writer.writeCount(terms.admitted.count)
        for number in terms.admitted.sorted() { writer.write(number) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        crossing = try reader.read()
        commands = try reader.readValue()
        if reader.isAtEnd { return }
        terms.isScripted = try reader.readFlag()
        for _ in 0..<(try reader.readCount()) { terms.admitted.insert(try reader.read()) }
    }
}
