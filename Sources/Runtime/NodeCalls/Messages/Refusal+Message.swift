package import Leaderboards
package import ShardModel

// A refusal:
//
//   u8      0 unknown leaderboard, 1 leaderboard exists, 2 version conflict: varint current,
//           3 invalid definition: varint problems, each: run field, run code, run message,
//           4 immutable: run field, 5 unknown user, 6 unknown window, 7 unknown season, 8 unknown dimension,
//           9 score: u8 0 column count, 1 type, 2 bounds, 3 overflow; varint the expected count or the column,
//           10 season closed: run window, run season, 11 time in future, 12 request key reused,
//           13 limit reached: run what, varint limit, 14 plan limit: run what, varint limit, 15 already uploaded,
//           16 objection: u8 which, 17 share used: run what, varint limit
extension Refusal: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .unknownLeaderboard: writer.write(tag: 0)
        case .leaderboardExists: writer.write(tag: 1)
        case .versionConflict(let current): writer.write(tag: 2, count: Int(current))
        case .invalidDefinition(let problems): writer.write(tag: 3, problems)
        case .immutable(let field): writer.write(tag: 4, field)
        case .unknownUser: writer.write(tag: 5)
        case .unknownWindow: writer.write(tag: 6)
        case .unknownSeason: writer.write(tag: 7)
        case .unknownDimension: writer.write(tag: 8)
        case .score(let error): writer.write(tag: 9, error)
        case .seasonClosed(let window, let season):
            writer.write(tag: 10, window)
            writer.writeRun(season)
        case .timeInFuture: writer.write(tag: 11)
        case .requestKeyReused: writer.write(tag: 12)
        case .limitReached(let what, let limit):
            writer.write(tag: 13, what)
            writer.writeCount(limit)
        case .planLimit(let what, let limit):
            writer.write(tag: 14, what)
            writer.writeCount(limit)
        case .alreadyUploaded: writer.write(tag: 15)
        case .objection(let objection): writer.write(tag: 16, objection)
        case .shareUsed(let what, let limit):
            writer.write(tag: 17, what)
            writer.writeCount(limit)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 0: self = .unknownLeaderboard
        case 1: self = .leaderboardExists
        case 2: self = .versionConflict(current: UInt32(try reader.readCount(atMost: Int(UInt32.max))))
        case 3:
            var problems: [DefinitionProblem] = []
            for _ in 0..<(try reader.readCount(atMost: 1 << 16)) { problems.append(try reader.readValue()) }
            self = .invalidDefinition(problems)
        case 4: self = .immutable(field: try reader.readString())
        case 5: self = .unknownUser
        case 6: self = .unknownWindow
        case 7: self = .unknownSeason
        case 8: self = .unknownDimension
        case 9: self = .score(try ScoreError(from: &reader))
        case 10: self = .seasonClosed(window: try reader.readString(), season: try reader.readString())
        case 11: self = .timeInFuture
        case 12: self = .requestKeyReused
        case 13: self = .limitReached(what: try reader.readString(), limit: try reader.readCount())
        case 14: self = .planLimit(what: try reader.readString(), limit: try reader.readCount())
        case 15: self = .alreadyUploaded
        case 16: self = .objection(try reader.readValue())
        case 17: self = .shareUsed(what: try reader.readString(), limit: try reader.readCount())
        default: throw .invalid("refusal")
        }
    }
}

extension ScoreError: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .columnCount(let expected): writer.write(tag: 0, count: expected)
        case .type(let column): writer.write(tag: 1, count: column)
        case .bounds(let column): writer.write(tag: 2, count: column)
        case .overflow(let column): writer.write(tag: 3, count: column)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let kind = try reader.read(UInt8.self)
        let number = try reader.readCount(atMost: 255)
        switch kind {
        case 0: self = .columnCount(expected: number)
        case 1: self = .type(column: number)
        case 2: self = .bounds(column: number)
        case 3: self = .overflow(column: number)
        default: throw .invalid("score error")
        }
    }
}

extension DefinitionProblem: FieldCoded {
    package static let layout = Layout(Self.init, .text(\.field), .text(\.code), .text(\.message))
}
