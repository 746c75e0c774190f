internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardModel

/// Commands on single members of sorted sets in one shard, already parsed:
///
///   run     project
///   u8      protocol version of the replies, 2 or 3
///   varint  number of keys, then each name as a run, in the order of first use
///   run     for each command, its member and then its score as the client wrote it
///   varint  number of commands, then for each:
///     u8      0 ZADD, 1 ZINCRBY, 2 ZSCORE, 3 ZRANK, 4 ZREVRANK
///     varint  index of the key
///     u8      length of the member
///     for a write: u8 length of the written score, u64 bits of its value
struct MemberCommands: PeerMessage {
    let project: String
    let version: ProtocolVersion
    private let keys: [[UInt8]]
    private let texts: ByteBuffer
    /// They refer to `keys` and `texts`.
    private let commands: [PipelineCommand]

    private static let countMax = 1 << 16

    var count: Int { commands.count }

    static func canHold(_ command: PipelineCommand) -> Bool {
        command.hasMember && command.member.count <= UInt8.max && command.scoreText.count <= UInt8.max
    }

    /// Copies commands out of their clients' buffers.
    struct Builder: ~Copyable {
        private var keys = KeyTable()
        private var lastKey: (identity: ObjectIdentifier?, index: Int32) = (nil, 0)
        fileprivate private(set) var texts = ByteWriter(capacity: 1 << 11)
        fileprivate private(set) var commands: [PipelineCommand] = []

        init() {
            keys.reserve(4)
            commands.reserveCapacity(128)
        }

        fileprivate var names: [[UInt8]] { (0..<Int32(keys.count)).map { keys[$0].name } }

        /// Precondition: `canHold(command)`.
        @inline(__always)
        mutating func add(_ command: PipelineCommand, on key: KeyReference, in bytes: UnsafeRawBufferPointer) {
            if lastKey.identity != ObjectIdentifier(key) { lastKey = (ObjectIdentifier(key), keys.add(key)) }
            var command = command
            command.key = lastKey.index
            command.member = copy(bytes[command.member])
            if command.isDirectWrite { command.scoreText = copy(bytes[command.scoreText]) }
            commands.append(command)
        }

        @inline(__always)
        private mutating func copy(_ text: UnsafeRawBufferPointer) -> ArgumentRange {
            defer { texts.write(bytes: text) }
            return ArgumentRange(start: texts.count, count: text.count)
        }
    }

    init(_ builder: consuming Builder, project: String, version: ProtocolVersion) {
        self.project = project
        self.version = version
        keys = builder.names
        texts = builder.texts.withBytes { ByteBuffer(bytes: $0) }
        commands = builder.commands
    }

    func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.write(UInt8(version.rawValue))
        writer.writeVarint(UInt64(keys.count))
        for key in keys { writer.writeRun(key) }
        texts.withUnsafeReadableBytes { writer.writeRun($0) }
        writer.writeVarint(UInt64(commands.count))
        for command in commands {
            writer.write(command.memberCode)
            writer.writeVarint(UInt64(command.key))
            writer.write(UInt8(command.member.count))
            guard command.isDirectWrite else { continue }
            writer.write(UInt8(command.scoreText.count))
            writer.write(command.score.bitPattern)
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        version = try reader.readProtocolVersion()
        var keys: [[UInt8]] = []
        for _ in 0..<(try reader.readCount(atMost: Self.countMax)) { keys.append(Array(try reader.readRun())) }
        self.keys = keys
        texts = ByteBuffer(bytes: try reader.readRun())
        let count = try reader.readCount(atMost: Self.countMax)
        guard count > 0, !keys.isEmpty else { throw .invalid("no commands") }
        var commands: [PipelineCommand] = []
        commands.reserveCapacity(count)
        var textEnd = 0
        for _ in 0..<count {
            guard var command = PipelineCommand(memberCode: try reader.read()) else { throw .invalid("command") }
            command.key = Int32(try reader.readCount(atMost: keys.count - 1))
            command.member = ArgumentRange(start: textEnd, count: Int(try reader.read(UInt8.self)))
            textEnd = command.member.range.upperBound
            if command.isDirectWrite {
                command.scoreText = ArgumentRange(start: textEnd, count: Int(try reader.read(UInt8.self)))
                textEnd = command.scoreText.range.upperBound
                command.score = Double(bitPattern: try reader.read())
                guard command.member.count > 0, !command.score.isNaN else { throw .invalid("entry") }
            }
            commands.append(command)
        }
        guard textEnd == texts.readableBytes else { throw .invalid("length of the texts") }
        self.commands = commands
    }

    /// Prepares the commands for the shard of the first key. They end before a key of another shard, since the sender may
    /// not have heard of a division.
    func part(_ configuration: RedisConfiguration, _ cache: KeyCache) throws(ServiceError) -> ShardBatch {
        cache.refresh()
        var table = KeyTable()
        var indices: [Int32] = []
        table.reserve(keys.count)
        for name in keys {
            guard let key = name.withUnsafeBytes({ cache.reference($0, project: project) }),
                table.count == 0 || key.place == table[0].place
            else { break }
            indices.append(table.add(key))
        }
        var commands = commands
        if !indices.elementsEqual(0..<Int32(keys.count)) {
            commands = Array(commands.prefix { $0.key < indices.count })
            for index in commands.indices { commands[index].key = indices[Int(commands[index].key)] }
        }
        if commands.isEmpty { throw .keysAreScattered }
        var replies = ReplyWriter(version: version)
        replies.buffer = ByteBufferAllocator().buffer(capacity: 4 * commands.count + 32)
        let part = ShardBatch(
            at: table[0].place, project: project, CommandBatch(bytes: texts), replies: replies,
            replyByteCountMax: configuration.replyByteCountMax)
        part.fill(with: commands, on: table)
        return part
    }
}

extension PipelineCommand {
    fileprivate init?(memberCode: UInt8) {
        switch memberCode {
        case 0: self.init(.add)
        case 1: self.init(.increment)
        case 2: self.init(.score)
        case 3, 4: self.init(.rank)
        default: return nil
        }
        isReversed = memberCode == 4
    }

    fileprivate var memberCode: UInt8 {
        switch kind {
        case .add: 0
        case .increment: 1
        case .score: 2
        default: isReversed ? 4 : 3
        }
    }
}
