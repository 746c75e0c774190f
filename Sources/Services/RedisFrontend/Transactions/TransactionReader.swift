internal import ControlPlane
internal import Leaderboards
import NodeCalls
internal import RedisProtocol
internal import Tenancy

/// Recognises the transactions that a `TransactionGroup` takes: small ones without watched keys, whose commands are valid
/// and each stay in one shard. `ClientSession` runs all others, and has the error texts.
struct TransactionReader {
    struct Item {
        /// For a prepared command, its index in `prepared`.
        let command: PipelineCommand
        let reference: KeyReference?
        let place: ShardPlace
    }

    /// The commands of the transaction that was read last.
    private(set) var items: [Item] = []
    private(set) var prepared: [PreparedCommand] = []
    /// The keys of which a command may visit or return everything, with the index of their shard.
    private(set) var scanned: [(shard: Int, keys: [LeaderboardKey])] = []
    private(set) var readCount = 0
    /// As `JointWork.weight`.
    private(set) var weight = 0

    /// Whether its replies can be much longer than its commands.
    private(set) var hasLongReplies = false

    private let service: any SortedSetService
    private let keys: KeyCache

    /// Each of so many bytes of arguments adds one to the weight.
    fileprivate static let unitByteCount = 512

    init(_ service: any SortedSetService, _ keys: KeyCache) {
        self.service = service
        self.keys = keys
    }

    /// Whether the command is this word alone. Precondition: the word has only lower-case letters.
    @inline(__always)
    static func says(
        _ word: StaticString, _ arguments: UnsafeBufferPointer<ArgumentRange>, in bytes: UnsafeRawBufferPointer
    ) -> Bool {
        guard arguments.count == 1, arguments[0].count == word.utf8CodeUnitCount else { return false }
        let start = Int(arguments[0].start)
        return (0..<word.utf8CodeUnitCount).allSatisfy { bytes[start + $0] | 0x20 == word.utf8Start[$0] }
    }

    mutating func removeAll() {
        items.removeAll(keepingCapacity: items.capacity <= 32)
        if !prepared.isEmpty { prepared = [] }
        if !scanned.isEmpty { scanned = [] }
        (readCount, weight, hasLongReplies) = (0, 0, false)
    }

    /// Reads from MULTI to EXEC at the start of `range`, in place. False if there is no suitable transaction.
    mutating func read(_ range: Range<Int>, of batch: CommandBatch, by caller: Caller, weightMax: Int) -> Bool {
        removeAll()
        let (rights, project) = (caller.directRights, caller.project.text)
        let (bytes, contents) = (batch.bytes, batch.contents)
        guard let first = range.first, Self.says("multi", contents[first], in: bytes) else { return false }
        for index in first + 1..<range.upperBound {
            let arguments = contents[index]
            if Self.says("exec", arguments, in: bytes) { return !items.isEmpty }
            if let (command, key) = PipelineCommand.parse(arguments, in: bytes), rights.allow(command) {
                let name = UnsafeRawBufferPointer(rebasing: bytes[key.range])
                guard add(command, at: index, key: name, project) else { return false }
                weight += arguments.reduce(0) { $0 + Int($1.count) } / Self.unitByteCount
            } else if !add(Arguments(batch[index]), by: caller) {
                return false
            }
            if weight > weightMax { return false }
        }
        return false
    }

    /// Reads a transaction that the session has queued, authorised and counted.
    mutating func read(_ transaction: Transaction, weightMax: Int) -> Bool {
        removeAll()
        for queued in transaction.commands {
            guard case .data(let command) = queued, add(command), weight <= weightMax else { return false }
        }
        return !items.isEmpty
    }

    private mutating func add(
        _ command: PipelineCommand, at index: Int, key: UnsafeRawBufferPointer, _ project: String
    ) -> Bool {
        var command = command
        command.index = Int32(truncatingIfNeeded: index)
        if command.kind == .value {
            items.append(Item(command: command, reference: nil, place: keys.place(of: key, project: project)))
        } else {
            guard let reference = keys.reference(key, project: project) else { return false }
            items.append(Item(command: command, reference: reference, place: reference.place))
        }
        if command.scans {
            scanned.append((items[items.count - 1].place.index, [LeaderboardKey(project: project, name: key)]))
            hasLongReplies = true
        }
        weight += command.cost
        if !command.isDirectWrite { readCount += 1 }
        return true
    }

    private mutating func add(_ arguments: Arguments, by caller: Caller) -> Bool {
        // Rationed scores are charged as they are queued.
        guard !caller.areScoresRationed, let definition = CommandDefinition.named(arguments[0]), definition.isOnKeys,
            !definition.isOfAllKeys, definition.admits(argumentCount: arguments.count)
        else { return false }
        do throws(CommandError) {
            try caller.require(definition)
            let command = try PreparedCommand(definition, arguments, project: caller.project.text, database: 0)
            try caller.require(command.keys)
            if definition.scopes == .read { readCount += 1 }
            return add(command)
        } catch {
            return false
        }
    }

    private mutating func add(_ command: PreparedCommand) -> Bool {
        guard !command.keys.isEmpty, !command.logsStoredData, !command.isScript else { return false }
        // With a negative count, even a small key gives a huge reply.
        if command.name == .hrandfield || command.name == .srandmember { return false }
        guard let place = try? service.place(ofAll: command.keys) else { return false }
        if command.scans {
            scanned.append((place.index, command.keys))
            if !command.trims { hasLongReplies = true }
        }
        items.append(Item(command: .prepared(prepared.count), reference: nil, place: place))
        prepared.append(command)
        weight += command.weight
        return true
    }
}

extension PipelineCommand {
    fileprivate var scans: Bool {
        kind == .range ? (first < 0) != (last < 0) : kind == .value && [.get, .hget, .hmget, .hgetall].contains(verb)
    }
}

extension PreparedCommand {
    /// Whether its time may grow with the size of its keys.
    fileprivate var scans: Bool {
        switch name {
        case .del, .unlink, .rename, .renamenx, .get, .mget, .getex, .getrange, .hget, .hmget: true
        case .set: arguments[3...].contains { $0.says("get") }
        case .zadd, .zrem, .zmscore, .hset, .hmset, .hdel, .sadd, .srem: false
        default: command.cost >= 8
        }
    }

    /// Whether what it logs can be as large as one of its keys.
    fileprivate var logsStoredData: Bool {
        isWrite && (destinationCount > 0 || name == .spop || name == .copy || name == .zrangestore)
    }

    /// Whether it removes members that it doesn't name. A plain set logs at most 16 KiB for that.
    var trims: Bool {
        switch command {
        case .removeRange, .pop, .popFirst, .blockingPop, .blockingPopFirst: true
        default: false
        }
    }

    fileprivate var weight: Int {
        let byteCount = arguments.reduce(0) { $0 + $1.count }
        return max(command.cost, keys.count, trims ? 16 : 1) + byteCount / TransactionReader.unitByteCount
    }
}
