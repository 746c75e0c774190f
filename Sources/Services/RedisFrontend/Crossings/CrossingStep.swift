internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import ShardEngine
internal import ShardModel

/// What a crossing asks of one shard:
///
///   u64     the crossing, u64 the holder; the keys; the keys to release; u8 the number of the action, and its values in order
struct CrossingStep: Hashable, Sendable {
    /// Counts through a crossing. A shard does a numbered step only once, and then repeats the beginning of its reply.
    typealias Number = UInt32

    let crossing: UInt64
    /// One attempt at the crossing.
    let holder: UInt64
    /// All in one shard. Most actions are about the first.
    let keys: [LeaderboardKey]
    let action: Action
    /// Free afterwards.
    var released: [LeaderboardKey] = []

    enum Action: Hashable, Sendable {
        /// Logs the crossing's commands, so that it is finished even if this node dies.
        case intend([UInt8])
        /// Waits until the keys are free, and holds them. With `isCareful` it answers only what is durable.
        case hold(watched: [LeaderboardKey: SetFingerprint], isCareful: Bool)
        case run(CommandsRequest, [Number?])
        case read(Scope, cursor: Int, byteCount: Int)
        case store(Part, Number?)
        /// Hides what the key has, as the first step of RENAME. Then it goes back, or is dropped when it has arrived.
        case setAside(Number)
        case putBack(Number)
        case dropAside(Number)
        case dropIntent
        case dropFootprints
        case release
        case renew
        /// Leaves a footprint, and does nothing else.
        case skip(Number)
        /// Fails if a long crossing isn't possible yet, or these parts of a ZADD would be refused. Reserves room for them.
        /// For pieces of an MSET, the replies are their growth, the plan's room and its limit.
        case admit(CommandsRequest, SetFate)
        case intendPart([UInt8], index: Int, isLast: Bool)
        /// Like `run`, but may stop after any command.
        case runPart(CommandsRequest, [Number?])
        case renewIntent
        /// Runs commands and rolls them back; see `ScriptCrossing`.
        case trial(CommandsRequest)
        /// Like `run`, for commands that the plan has already admitted. It also unlocks the keys that it releases.
        case commit(CommandsRequest, [Number?])
        /// Logs the holds.
        case lock
        case unlock
        /// Revokes the crossing's holds, so that no more keys get locked, and reports like a careful `hold`.
        case survey
    }

    enum Scope: Hashable, Sendable {
        case outline
        case all
        case members([[UInt8]])
        /// Of a ZRANGESTORE.
        case range(CommandsRequest)
        case aside(Number)
    }

    struct Part: Hashable, Sendable {
        let contents: KeyContents
        let isFirst: Bool
        let isLast: Bool
        /// It comes from another key, and so doesn't count towards the project's plan again.
        let isMoved: Bool
        /// What the key inherits. The last part has them all, so that a failed copy leaves none behind.
        var causes: [HidingCause] = []
    }

    /// Whether doing it twice is the same as doing it once.
    var isRepeatable: Bool {
        switch action {
        case .hold, .read, .dropAside, .dropFootprints, .release, .renew, .skip, .renewIntent, .trial, .unlock,
            .survey:
            true
        // Reservations add up.
        case .admit(let request, _): request.commands.readableBytes == 0
        case .intend, .run, .store, .setAside, .putBack, .dropIntent, .intendPart, .runPart, .commit, .lock: false
        }
    }
}

/// The answer to a step: the replies, the contents, varint done steps and each as u32, then the four flags.
struct CrossingAnswer: Hashable, FieldCoded {
    /// One for each command. Other actions have one if they failed.
    var replies = CommandReplies([])
    var contents = KeyContents()
    /// Of `hold`: the steps that were done to the keys.
    var done: [CrossingStep.Number] = []
    /// Of `hold`: a watched key has changed, and nothing is held. Of `survey`: a key isn't locked.
    var hasChanged = false
    /// Of `hold`: the first key has the crossing's intent. Of `dropIntent`: nobody else ever had to finish the crossing.
    var hasIntent = false
    /// Somebody else has done the step, or a part of it.
    var isRepeated = false
    /// Nothing was done, because others may have changed the keys since they were taken.
    var isHoldLost = false

    static let layout = Layout(
        Self.init, .value(\.replies), .value(\.contents), .list(\.done, of: .fixed(\.self)), .flag(\.hasChanged),
        .flag(\.hasIntent), .flag(\.isRepeated), .flag(\.isHoldLost))
}

extension CrossingStep: FieldCoded {
    static let layout = Layout(
        { Self(crossing: $0, holder: $1, keys: $2, action: $4, released: $3) },
        .fixed(\.crossing), .fixed(\.holder), .value(\.keys), .value(\.released), .value(\.action)
    ).checking("step without keys") { !$0.keys.isEmpty }
}

extension CrossingStep.Action: PeerMessage {
    func write(to writer: inout ByteWriter) {
        switch self {
        case .intend(let bytes):
            writer.write(UInt8(1))
            writer.writeRun(bytes)
        case .hold(let watched, let isCareful):
            writer.write(UInt8(2))
            writer.write(watched: watched)
            writer.write(flag: isCareful)
        case .run(let commands, let numbers): writer.write(3, commands, numbers)
        case .read(let scope, let cursor, let byteCount):
            writer.write(4, scope)
            writer.writeCount(cursor)
            writer.writeCount(byteCount)
        case .store(let part, let number):
            if part.causes.hasOrigins {
                writer.write(24, part.causes)
            } else {
                writer.write(UInt8(part.causes.isEmpty ? 5 : 23))
                if !part.causes.isEmpty { writer.write(members: part.causes.map(\.user)) }
            }
            part.contents.write(to: &writer)
            for flag in [part.isFirst, part.isLast, part.isMoved] { writer.write(flag: flag) }
            writer.writeOptional(count: number.map(Int.init))
        case .setAside(let number): writer.write(6, number)
        case .putBack(let number): writer.write(7, number)
        case .dropAside(let number): writer.write(8, number)
        case .dropIntent: writer.write(UInt8(9))
        case .dropFootprints: writer.write(UInt8(10))
        case .release: writer.write(UInt8(11))
        case .renew: writer.write(UInt8(12))
        case .skip(let number): writer.write(13, number)
        case .admit(let commands, let fate):
            writer.write(14, commands)
            writer.write(fate.rawValue)
        case .intendPart(let bytes, let index, let isLast):
            writer.write(UInt8(15))
            writer.writeRun(bytes)
            writer.writeCount(index)
            writer.write(flag: isLast)
        case .runPart(let commands, let numbers): writer.write(16, commands, numbers)
        case .renewIntent: writer.write(UInt8(17))
        case .trial(let commands): writer.write(18, commands)
        case .commit(let commands, let numbers): writer.write(19, commands, numbers)
        case .lock: writer.write(UInt8(20))
        case .unlock: writer.write(UInt8(21))
        case .survey: writer.write(UInt8(22))
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let tag = try reader.read(UInt8.self)
        switch tag {
        case 1: self = .intend(try reader.readArray())
        case 2: self = .hold(watched: try reader.readWatched(), isCareful: try reader.readFlag())
        case 3: self = .run(try reader.readValue(), try reader.readNumbers())
        case 4: self = .read(try reader.readValue(), cursor: try reader.readCount(), byteCount: try reader.readCount())
        case 5, 23, 24:
            var causes: [HidingCause] = tag == 24 ? try reader.readValue() : []
            if tag == 23 { causes = try reader.readMembers().map(HidingCause.init(banOf:)) }
            let part = CrossingStep.Part(
                contents: try reader.readValue(), isFirst: try reader.readFlag(), isLast: try reader.readFlag(),
                isMoved: try reader.readFlag(), causes: causes)
            self = .store(part, try reader.readOptionalNumber())
        case 6: self = .setAside(try reader.read())
        case 7: self = .putBack(try reader.read())
        case 8: self = .dropAside(try reader.read())
        case 9: self = .dropIntent
        case 10: self = .dropFootprints
        case 11: self = .release
        case 12: self = .renew
        case 13: self = .skip(try reader.read())
        case 14:
            let commands: CommandsRequest = try reader.readValue()
            guard let fate = SetFate(rawValue: try reader.read()) else { throw .invalid("fate of a set") }
            self = .admit(commands, fate)
        case 15:
            self = .intendPart(try reader.readArray(), index: try reader.readCount(), isLast: try reader.readFlag())
        case 16: self = .runPart(try reader.readValue(), try reader.readNumbers())
        case 17: self = .renewIntent
        case 18: self = .trial(try reader.readValue())
        case 19: self = .commit(try reader.readValue(), try reader.readNumbers())
        case 20: self = .lock
        case 21: self = .unlock
        case 22: self = .survey
        default: throw .invalid("action of a crossing")
        }
    }
}

extension CrossingStep.Scope: PeerMessage {
    func write(to writer: inout ByteWriter) {
        switch self {
        case .outline: writer.write(UInt8(1))
        case .all: writer.write(UInt8(2))
        case .members(let members):
            writer.write(UInt8(3))
            writer.write(members: members)
        case .range(let command): writer.write(4, command)
        case .aside(let number): writer.write(5, number)
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 1: self = .outline
        case 2: self = .all
        case 3: self = .members(try reader.readMembers())
        case 4: self = .range(try reader.readValue())
        case 5: self = .aside(try reader.read())
        default: throw .invalid("what to read")
        }
    }
}

extension ByteWriter {
    fileprivate mutating func write(members: [[UInt8]]) {
        writeCount(members.count)
        for member in members { writeRun(member) }
    }

    fileprivate mutating func write(_ tag: UInt8, _ number: CrossingStep.Number) {
        write(tag)
        write(number)
    }

    fileprivate mutating func write(_ tag: UInt8, _ value: some ByteCoded) {
        write(tag)
        value.write(to: &self)
    }

    fileprivate mutating func write(_ tag: UInt8, _ commands: CommandsRequest, _ numbers: [CrossingStep.Number?]) {
        write(tag, commands)
        writeCount(numbers.count)
        for number in numbers { writeOptional(count: number.map(Int.init)) }
    }
}

extension ByteReader {
    fileprivate mutating func readMembers() throws(Problem) -> [[UInt8]] {
        var members: [[UInt8]] = []
        for _ in 0..<(try readCount()) { members.append(try readArray()) }
        return members
    }

    fileprivate mutating func readNumbers() throws(Problem) -> [CrossingStep.Number?] {
        var numbers: [CrossingStep.Number?] = []
        for _ in 0..<(try readCount()) { numbers.append(try readOptionalNumber()) }
        return numbers
    }

    fileprivate mutating func readOptionalNumber() throws(Problem) -> CrossingStep.Number? {
        try readOptionalCount().map { CrossingStep.Number(truncatingIfNeeded: $0) }
    }
}
