package import NodeCalls
internal import Sharding

/// Finishes Redis transactions with keys in several shards, if the node that began them died or lost a shard.
package struct CrossingFinisher: Sendable {
    private let courier: CrossingCourier

    package init(_ service: any SortedSetService, configuration: RedisConfiguration) {
        courier = CrossingCourier(service, configuration)
    }

    /// Throws the first error after it has tried all. Their shards report those again that are left.
    ///
    /// - Parameter intents: from `Node.takeOverdueCrossings`
    package func finish(_ intents: [[UInt8]]) async throws(ServiceError) {
        let problem = await withTaskGroup(of: ServiceError?.self) { group in
            for bytes in Set(intents) {
                group.addTask {
                    do throws(ServiceError) { try await finish(try decodeRequest(bytes)) } catch { return error }
                    return nil
                }
            }
            return await group.reduce(nil) { $0 ?? $1 }
        }
        if let problem { throw problem }
    }

    private func finish(_ intent: CrossingIntent) async throws(ServiceError) {
        let commands = try intent.commands.prepared(courier.configuration)
        guard !commands.isEmpty else { throw .corrupted("a transaction has no commands") }
        try await Crossing(commands, version: intent.commands.version, id: intent.crossing, by: courier).finish()
    }
}

/// What another attempt needs to know of a crossing. Stored: u64 the crossing, then its commands.
struct CrossingIntent: Hashable {
    let crossing: UInt64
    let commands: CommandsRequest
}

extension CrossingIntent: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(crossing)
        commands.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        crossing = try reader.read()
        commands = try reader.readValue()
    }
}
