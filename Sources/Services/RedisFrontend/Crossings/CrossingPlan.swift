internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol

/// The commands of a crossing as *pieces*, and the order in which shards get them.
///
/// A command that treats each of its keys alone becomes a piece for each. Pieces don't depend on where keys lie, so their
/// numbers are the same for any node that finishes the crossing.
struct CrossingPlan: Sendable {
    enum Stage: Sendable {
        /// For each shard the pieces that it runs in one step. All shards do so at the same time.
        case together([[Int]])
        /// A piece whose keys lie in several shards.
        case across(Int)
        /// Like `together`, for the pieces of one MSET. The plan admits all of them or none.
        case strings([[Int]])
    }

    let commands: [PreparedCommand]
    private(set) var pieces: [PreparedCommand] = []
    private(set) var stages: [Stage] = []
    /// The pieces of each command.
    private(set) var ranges: [Range<Int>] = []

    init(_ commands: [PreparedCommand], place: (LeaderboardKey) -> ShardPlace) {
        self.commands = commands
        for command in commands {
            let first = pieces.count
            pieces += command.pieces
            ranges.append(first..<pieces.count)
        }
        var batches: [ShardPlace: [Int]] = [:]
        func close() {
            if !batches.isEmpty { stages.append(.together(batches.values.sorted { $0[0] < $1[0] })) }
            batches = [:]
        }
        for (command, range) in zip(commands, ranges) {
            if command.name == .mset, range.count > 1 {
                close()
                let groups = Dictionary(grouping: range) { place(pieces[$0].keys[0]) }
                stages.append(.strings(groups.values.sorted { $0[0] < $1[0] }))
                continue
            }
            for index in range {
                let first = place(pieces[index].keys[0])
                if pieces[index].keys.dropFirst().allSatisfy({ place($0) == first }) {
                    batches[first, default: []].append(index)
                } else {
                    close()
                    stages.append(.across(index))
                }
            }
        }
        close()
    }

    /// Whether more than one step changes something, so that a crash could come between.
    var needsIntent: Bool { stages.reduce(0) { $0 + changingStepCount(of: $1) } > 1 }

    var hasPiecesAcross: Bool { stages.contains { if case .across = $0 { true } else { false } } }

    func changingStepCount(of stage: Stage) -> Int {
        switch stage {
        case .together(let batches), .strings(let batches): batches.count { $0.contains { pieces[$0].isWrite } }
        case .across(let index): pieces[index].changingStepCount
        }
    }

    /// A footprint names its key twice. It counts double, because it is added even to a record that commands have filled.
    static func footprintByteCount(at key: LeaderboardKey) -> Int { 4 * key.id.utf8.count + 192 }

    /// Estimate of the most that one step adds to a record.
    var changedByteCountMax: Int {
        func byteCount(_ batch: [Int]) -> Int {
            let writes = batch.map { pieces[$0] }.filter(\.isWrite)
            let marked = Set(writes.flatMap { $0.destinationCount == 1 ? [$0.keys[0]] : $0.keys })
            return writes.reduce(0) { $0 + $1.changedByteCountMax }
                + marked.reduce(0) { $0 + Self.footprintByteCount(at: $1) }
        }
        return stages.reduce(0) { most, stage in
            switch stage {
            case .together(let batches), .strings(let batches): batches.reduce(most) { max($0, byteCount($1)) }
            case .across(let index): max(most, byteCount([index]))
            }
        }
    }

    /// The replies to the commands, made of those to the pieces.
    func replies(of parts: [ByteBuffer], version: ProtocolVersion, byteCountMax: Int) -> [ByteBuffer] {
        zip(commands, ranges).map { command, range in
            let parts = parts[range]
            if let only = parts.count == 1 ? parts.first : parts.first(where: \.isErrorReply) { return only }
            var writer = ReplyWriter(version: version)
            switch command.name {
            case .mset: writer.ok()
            case .mget where parts.reduce(0, { $0 + $1.readableBytes }) > byteCountMax:
                writer.error(.replyTooLong(byteCountMax))
            case .mget:
                writer.arrayHeader(parts.count)
                // Without the header of an array of one.
                for part in parts { writer.buffer.writeBytes(part.readableBytesView.dropFirst(4)) }
            default: writer.integer(parts.reduce(0) { $0 + ($1.integerReply ?? 0) })
            }
            return writer.buffer
        }
    }
}

extension PreparedCommand {
    var pieces: [PreparedCommand] {
        let width: Int
        switch name {
        case .del, .unlink, .exists, .touch, .mget: width = 1
        case .mset where arguments.count % 2 == 1: width = 2
        default: return [self]
        }
        return stride(from: 1, to: arguments.count, by: width).map {
            derived([arguments[0]] + arguments[$0..<$0 + width])
        }
    }

    /// If its keys lie in several shards: 0, 1, or 2 for more.
    fileprivate var changingStepCount: Int {
        switch name {
        case .rename, .renamenx, .smove, .msetnx: 2
        default: isWrite ? 1 : 0
        }
    }

    /// Another command of the same project. Precondition: it is valid, because its arguments are taken from this one.
    func derived(_ words: [Argument]) -> PreparedCommand {
        do throws(CommandError) { return try PreparedCommand(words, project: keys[0].project) } catch {
            preconditionFailure("a part of a valid command is invalid: \(error.text)")
        }
    }

    func derived(_ name: CommandName, _ words: Argument...) -> PreparedCommand {
        derived([Array(name.rawValue.utf8)[...]] + words)
    }
}
