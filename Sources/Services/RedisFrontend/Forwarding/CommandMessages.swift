internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
package import ShardEngine
package import ShardModel

/// Commands of one client with all keys in one shard:
///
///   run     project
///   u8      protocol version of the replies, 2 or 3
///   run     the commands, each an array of bulk strings as sent by clients
struct CommandsRequest: PeerMessage, Hashable {
    var project: String
    var version: ProtocolVersion
    var commands: ByteBuffer

    /// - Parameter writer: contains the commands
    init(project: String, version: ProtocolVersion, _ writer: ReplyWriter) {
        self.project = project
        self.version = version
        commands = writer.buffer
    }

    init(project: String, version: ProtocolVersion, _ commands: [PreparedCommand]) {
        var writer = ReplyWriter()
        for command in commands { writer.array(command.arguments) }
        self.init(project: project, version: version, writer)
    }

    func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.write(UInt8(version.rawValue))
        commands.withUnsafeReadableBytes { writer.writeRun($0) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        version = try reader.readProtocolVersion()
        commands = ByteBuffer(bytes: try reader.readRun())
    }

    /// The parsed commands, or the error of each.
    func parsed(_ configuration: RedisConfiguration) throws(ServiceError) -> [Result<PreparedCommand, CommandError>] {
        let batch = try batch(configuration)
        return batch.indices.map { index in
            Result { () throws(CommandError) in
                try PreparedCommand(Arguments(batch[index]), project: project)
            }
        }
    }

    /// For commands with keys, which the sending node has already parsed successfully.
    func prepared(_ configuration: RedisConfiguration) throws(ServiceError) -> [PreparedCommand] {
        try parsed(configuration).map { command throws(ServiceError) in
            switch command {
            case .success(let command) where !command.keys.isEmpty: return command
            case .success: throw .unavailable("a command of another node has no keys", retryAfter: 5)
            case .failure(let error): throw .unavailable("a command of another node: \(error.text)", retryAfter: 5)
            }
        }
    }

    func batch(_ configuration: RedisConfiguration) throws(ServiceError) -> CommandBatch {
        var limits = CommandParser.Limits()
        limits.bulkBytesMax = configuration.argumentByteCountMax
        limits.commandsPerBatch = .max
        var parser = CommandParser(limits: limits)
        parser.append(commands)
        let batch = CommandBatch()
        batch.reserve(commandCount: min(commands.readableBytes / 40, ForwardedCommands.commandCountMax))
        do throws(ProtocolError) {
            _ = try parser.next(into: batch)
        } catch {
            throw .unavailable("commands of another node can't be read: \(error)", retryAfter: 1)
        }
        return batch
    }
}

extension ByteReader {
    mutating func readProtocolVersion() throws(Problem) -> ProtocolVersion {
        guard let version = ProtocolVersion(rawValue: Int(try read(UInt8.self))) else {
            throw .invalid("protocol version")
        }
        return version
    }
}

/// The replies to all commands, or to the first of them: varint count, then each as a run.
struct CommandReplies: PeerMessage, Hashable {
    /// All replies, one after the other from index 0 on.
    private(set) var bytes: ByteBuffer
    /// The end of each reply.
    private(set) var ends: [Int]

    init(_ bytes: ByteBuffer, endingAt ends: [Int]) {
        self.bytes = bytes
        self.ends = ends
    }

    init(_ replies: [ByteBuffer]) {
        self.init(ByteBuffer(), endingAt: [])
        for reply in replies {
            bytes.writeImmutableBuffer(reply)
            ends.append(bytes.writerIndex)
        }
    }

    var count: Int { ends.count }
    var replies: [ByteBuffer] {
        ends.indices.map { bytes.getSlice(at: start(of: $0), length: ends[$0] - start(of: $0))! }
    }

    func start(of index: Int) -> Int { index == 0 ? 0 : ends[index - 1] }

    @inline(__always)
    func withReply(at index: Int, _ body: (UnsafeRawBufferPointer) -> Void) {
        bytes.withUnsafeReadableBytes { body(UnsafeRawBufferPointer(rebasing: $0[start(of: index)..<ends[index]])) }
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(ends.count))
        bytes.withUnsafeReadableBytes { bytes in
            var start = 0
            for end in ends {
                writer.writeRun(UnsafeRawBufferPointer(rebasing: bytes[start..<end]))
                start = end
            }
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let count = try reader.readCount(atMost: 1 << 20)
        var ends: [Int] = []
        ends.reserveCapacity(min(count, ForwardedCommands.commandCountMax))
        var bytes = ByteWriter(capacity: 8 * ends.capacity)
        for _ in 0..<count {
            bytes.write(bytes: try reader.readRun())
            ends.append(bytes.count)
        }
        self.init(bytes.withBytes { ByteBuffer(bytes: $0) }, endingAt: ends)
    }
}

/// A transaction: the commands, then the watched keys.
struct TransactionRequest: FieldCoded, Hashable {
    var commands: CommandsRequest
    var watched: [LeaderboardKey: SetFingerprint]

    static let layout = Layout(
        Self.init, .value(\.commands),
        .init(
            \.watched, { $0.write(watched: $1) },
            read: { reader throws(ByteReader.Problem) in try reader.readWatched() }))
}

// Watched keys: varint how many, then each with its fingerprint.
extension ByteWriter {
    mutating func write(watched: [LeaderboardKey: SetFingerprint]) {
        writeVarint(UInt64(watched.count))
        for (key, fingerprint) in watched.sorted(by: { $0.key < $1.key }) {
            key.write(to: &self)
            fingerprint.write(to: &self)
        }
    }
}

extension ByteReader {
    mutating func readWatched() throws(Problem) -> [LeaderboardKey: SetFingerprint] {
        var watched: [LeaderboardKey: SetFingerprint] = [:]
        for _ in 0..<(try readCount(atMost: 1 << 16)) {
            let key = try LeaderboardKey(from: &self)
            watched[key] = try SetFingerprint(from: &self)
        }
        return watched
    }
}

/// The result of a transaction: u8 0 if a watched key had changed; or u8 1, then the replies.
struct TransactionAnswer: FieldCoded, Hashable {
    var replies: CommandReplies?

    static let layout = Layout(Self.init, .optional(\.replies))
}

// A set's fingerprint: u8 0, u32 number of the last deleted set; or u8 1, u32 number, u64 changes, u64 × 2 content
// hash.
extension SetFingerprint: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .absent(let lastDeleted):
            writer.write(UInt8(0))
            writer.write(lastDeleted)
        case .present(let number, let changeCount, let hash):
            writer.write(UInt8(1))
            writer.write(number)
            writer.write(changeCount)
            hash.write(to: &writer)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 0: self = .absent(lastDeleted: try reader.read())
        case 1: self = try .present(number: reader.read(), changeCount: reader.read(), reader.readValue())
        default: throw .invalid("fingerprint")
        }
    }
}
