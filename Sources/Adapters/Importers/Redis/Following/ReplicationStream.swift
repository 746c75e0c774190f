import NIOCore
import RedisProtocol

/// The writes that a master sends to a replica (https://redis.io/commands/psync). The snapshot before them is discarded.
///
///     +FULLRESYNC id offset
///     $length, then the snapshot; or $EOF:mark, then the snapshot and the mark again
///     commands
///
/// After a lost connection, the master replies `+CONTINUE` instead if it still has the commands that were missed.
struct ReplicationStream: WriteStream {
    /// The master's replication offset after the last command that was returned.
    private(set) var offset = 0
    private(set) var database: Bytes = []

    private let master: RedisEndpoint
    private var replicationID = "?"
    private var channel: BlockingChannel
    private var preamble = ByteBuffer()
    private var parser = ReplyParser.forRedis
    /// Nil until the snapshot has arrived.
    private var acknowledged: ContinuousClock.Instant?

    /// A master pings its replicas every 10 s by default, but not while it pauses clients.
    private static let silenceMax = Duration.seconds(600)
    private static let malformed = RedisProblem("Its replication stream can't be read.")

    init(of master: RedisEndpoint) throws {
        self.master = master
        channel = try RedisSocket(master).channel
        _ = try ask(words("REPLCONF", "capa", "eof"))
        let reply = try ask(words("PSYNC", "?", "-1")).split(separator: " ")
        guard reply.count == 3, reply[0] == "+FULLRESYNC", let start = Int(reply[2]) else { throw Self.malformed }
        (replicationID, offset) = (String(reply[1]), start)
        try skipSnapshot()
        parser.append(preamble)
        acknowledge()
    }

    mutating func next() throws -> Words? {
        while true {
            guard let reply = try parser.next() else {
                do { parser.append(try receive()) } catch { try resume() }
                continue
            }
            guard let command = reply.elements?.compactMap(\.bytes), !command.isEmpty else { throw Self.malformed }
            offset += command.reduce(String(command.count).count + 3) { $0 + String($1.count).count + $1.count + 5 }
            guard command.count == 2, command[0].text.uppercased() == "SELECT" else { return command }
            database = command[1]
            return nil
        }
    }

    private mutating func resume() throws {
        channel = try RedisSocket.reconnect(to: master).channel
        (preamble, parser, acknowledged) = (ByteBuffer(), .forRedis, nil)
        guard try ask(words("PSYNC", replicationID, String(offset + 1))).hasPrefix("+CONTINUE") else {
            throw RedisProblem(
                "The connection was lost, and the missed writes are no longer in its backlog (repl-backlog-size).")
        }
        parser.append(preamble)
        acknowledge()
    }

    private mutating func ask(_ command: Words) throws -> String {
        channel.send([command])
        let reply = try line()
        guard reply.hasPrefix("-") else { return reply }
        throw RedisProblem("Without --monitor, it must allow PSYNC and REPLCONF, but says: \(reply.dropFirst())")
    }

    private mutating func skipSnapshot() throws {
        let header = try line()
        if header.hasPrefix("$EOF:") {
            // Nothing follows the mark until the replica acknowledges.
            let mark = Array(header.utf8.dropFirst(5))
            while !preamble.readableBytesView.suffix(mark.count).elementsEqual(mark) {
                preamble = ByteBuffer(bytes: preamble.readableBytesView.suffix(mark.count))
                preamble.writeImmutableBuffer(try receive())
            }
            return preamble.clear()
        }
        guard var left = Int(header.dropFirst()), left >= 0 else { throw Self.malformed }
        while left > preamble.readableBytes {
            left -= preamble.readableBytes
            preamble = try receive()
        }
        preamble.moveReaderIndex(forwardBy: left)
    }

    /// Skips the empty lines that keep the connection alive while the master prepares its snapshot.
    private mutating func line() throws -> String {
        var line: Bytes = []
        while line.count < 4096 {
            switch preamble.readInteger(as: UInt8.self) {
            case nil: preamble = try receive()
            case UInt8(ascii: "\n"): if !line.isEmpty { return Bytes(line.dropLast()).text }
            case let byte?: line.append(byte)
            }
        }
        throw Self.malformed
    }

    private mutating func receive() throws -> ByteBuffer {
        let end = ContinuousClock.now + Self.silenceMax
        while .now < end {
            if let acknowledged, acknowledged.duration(to: .now) > .milliseconds(200) { acknowledge() }
            if let bytes = try channel.receive(timeoutSeconds: 0.25) { return bytes }
        }
        throw RedisProblem("It has stopped sending.")
    }

    /// Always offset 0, so that WAIT and FAILOVER never count on this replica.
    private mutating func acknowledge() {
        channel.send([words("REPLCONF", "ACK", "0")])
        acknowledged = .now
    }
}
