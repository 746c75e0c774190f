import AsyncIO
import HostProcess
import NodeCalls
import ShardModel

/// Lets the nodes of a cluster read each other's clocks. The request is empty.
struct ClockExchange: PeerHandler {
    private static let operation: PeerOperation = "clock"
    private static let peerCountMax = 8

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        operation == Self.operation ? PeerAnswer<Reading>(.success(Reading())).encoded : nil
    }

    /// Leaves out nodes that don't respond, such as those of an earlier release.
    static func witnesses(among nodes: [UInt64], through links: any PeerLinks) async -> [ClockGuard.Witness] {
        let asked = Array(nodes.prefix(peerCountMax))
        let results = await asked.concurrentResults { node throws(ServiceError) -> ClockGuard.Witness? in
            let sentAt = WallClock.uptime
            let reading: Reading = try decodeAnswer(try await links.call(operation, [], to: node, within: .seconds(1)))
            // This process may have been paused.
            guard WallClock.uptime - sentAt < 2000 else { return nil }
            guard reading.isConfirmed || reading.boot != HostClock.bootID else { return nil }
            return ClockGuard.Witness(reading.isConfirmed ? .peer : .waitingPeer, offset: reading.time - sentAt)
        }
        return results.compactMap { try? $0.get() }
    }

    /// A machine's clock:
    ///
    ///   varint  time in milliseconds
    ///   u8      1 if the node trusts it
    ///   run     boot ID, which is the same for nodes that share a clock
    private struct Reading: PeerMessage {
        let time: Int64
        let isConfirmed: Bool
        let boot: String

        init() {
            var lead: Int64 = 0
            let now = WallClock.update { lead = $0?.lead ?? 0 }
            (time, isConfirmed, boot) = (now + lead, lead == 0, HostClock.bootID)
        }

        func write(to writer: inout ByteWriter) {
            writer.writeVarint(UInt64(clamping: time))
            writer.write(flag: isConfirmed)
            writer.writeRun(boot)
        }

        init(from reader: inout ByteReader) throws(ByteReader.Problem) {
            time = Int64(min(try reader.readVarint(), 1 << 50))
            isConfirmed = try reader.readFlag()
            boot = try reader.readString()
        }
    }
}
