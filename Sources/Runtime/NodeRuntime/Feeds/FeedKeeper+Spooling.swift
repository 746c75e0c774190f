internal import ClusterTopology
internal import EventHistories
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

/// Asks another node about its spool: u16 shard, then u8 0 and a varint record, or u8 1 and two varint positions.
enum SpoolRequest: PeerMessage {
    /// Returns 1 if the spool has the record.
    case find(ShardID, record: UInt64)
    /// Returns the position below which the records are saved.
    case save(ShardID, from: LogPosition, below: LogPosition)

    func write(to writer: inout ByteWriter) {
        switch self {
        case .find(let id, let record):
            writer.write(UInt16(id.number))
            writer.write(UInt8(0))
            writer.writeVarint(record)
        case .save(let id, let start, let cut):
            writer.write(UInt16(id.number))
            writer.write(UInt8(1))
            writer.writeVarint(start.value)
            writer.writeVarint(cut.value)
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let id = ShardID(try reader.read(UInt16.self))
        switch try reader.read(UInt8.self) {
        case 0: self = .find(id, record: try reader.readVarint())
        case 1:
            self = .save(id, from: LogPosition(try reader.readVarint()), below: LogPosition(try reader.readVarint()))
        default: throw .invalid("spool request")
        }
    }
}

// The log is cut past the reader's place only after its rare events are in the spool.
extension FeedKeeper {
    private static let savingTime = Duration.seconds(10)

    /// The position below which a node's own log may be cut, if nothing else needs what is below `wanted`.
    func releaseLog(below wanted: LogPosition) async -> LogPosition {
        let first = await environment.log.firstPosition()
        let cut = hold.cut(below: wanted, first: first, end: await environment.log.end)
        // Checkpoints wait meanwhile.
        let start = hold.place ?? first
        return await save(ShardID(0), from: start, below: cut, within: .milliseconds(500)) ?? start
    }

    /// Saves the rare events of a shared log that is about to be cut, on two nodes if possible. Returns false if the cut
    /// must wait.
    func prepareCut(of id: ShardID, below cut: LogPosition) async -> Bool {
        let start = storedShards[id].map { LogPosition($0.place.position.value + 1) } ?? .start
        guard spool != nil, start < cut, let exchange = environment.ownership?.exchange else { return true }
        let own = await save(id, from: start, below: cut, within: Self.savingTime)
        if let own, own < cut { return false }
        for peer in exchange.peers {
            do throws(ServiceError) {
                let reached: PeerNumber = try await exchange.ask(
                    peer, .spool, SpoolRequest.save(id, from: start, below: cut), within: Self.savingTime * 2)
                return reached.number == cut.value
            } catch {
                environment.logger.debug("node \(peer) couldn't store a copy of shard \(id)'s events: \(error)")
            }
        }
        return own != nil
    }

    /// Whether any node's spool has a record. Nil if a node that may have it can't be asked.
    func isSpooled(record: UInt64, of id: ShardID) async -> Bool? {
        if await spool?.has(record: record, of: id) == true { return true }
        guard let exchange = environment.ownership?.exchange else { return false }
        var isCertain = true
        for member in exchange.members where member.id != exchange.me {
            guard member.state == .alive else {
                isCertain = false
                continue
            }
            do throws(ServiceError) {
                let found: PeerNumber = try await exchange.ask(
                    member.id, .spool, SpoolRequest.find(id, record: record), within: .seconds(1))
                if found.number == 1 { return true }
            } catch {
                if error != .unknownOperation { isCertain = false }
            }
        }
        return isCertain ? false : nil
    }

    func answer(_ request: SpoolRequest) async throws(ServiceError) -> PeerNumber {
        guard let spool else { throw .unknownOperation }
        switch request {
        case .find(let id, let record):
            return PeerNumber(await spool.has(record: record, of: id) ? 1 : 0)
        case .save(let id, let start, let cut):
            // Without the shard's checkpoints, it would have to keep every record.
            guard let shard = environment.table.all.first(where: { $0.id == id }), await shard.role != .vacant,
                let reached = await save(id, from: start, below: cut, within: Self.savingTime)
            else { throw .unavailable("this node can't save the shard's events", retryAfter: 5) }
            return PeerNumber(reached.value)
        }
    }

    /// Returns the position below which the log is saved, or nil after a failure.
    private func save(_ id: ShardID, from start: LogPosition, below cut: LogPosition, within time: Duration) async
        -> LogPosition?
    {
        guard let spool, start < cut else { return cut }
        let deadline = environment.clock.uptime() + time
        var reached: LogPosition?
        while let next = await spool.save((reached ?? start)..<cut, of: id, for: self) {
            reached = next
            if next == cut || environment.clock.uptime() >= deadline { break }
        }
        return reached
    }
}
