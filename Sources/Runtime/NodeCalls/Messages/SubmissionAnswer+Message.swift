internal import Leaderboards
package import ShardModel

// The answer to a submission:
//
//   varint  position
//   u8      0, then the outcome; or 1, then a service error
extension SubmissionAnswer: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        position.write(to: &writer)
        PeerAnswer(outcome).write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let position = try LogPosition(from: &reader)
        self.init(try PeerAnswer<SubmissionOutcome>(from: &reader).result, at: position)
    }
}

// An outcome:
//
//   u8      0 unchanged, 1 accepted, 2 refused: then the refusal; 3 pending, with `LogRevision` 3: then the run
//   the score after; u8 1 and the score before, or 0
//   varint  rank after, varint rank before: 0 for none
//   varint  windows, then for each:
//             run window, run season, u8 whether the season's entry changed, its score, varint rank after, varint rank before
//   u8      1 if it is an answer given before; 2 more with levels, which need `LogRevision` 3
//   varint  levels, if flagged, then for each: run dimension, run value, its outcome
extension SubmissionOutcome: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        switch status {
        case .unchanged: if let pendingRun { writer.write(tag: 3, pendingRun) } else { writer.write(UInt8(0)) }
        case .accepted: writer.write(UInt8(1))
        case .refused(let refusal): writer.write(tag: 2, refusal)
        }
        score.write(to: &writer)
        writer.write(flag: previousScore != nil)
        previousScore?.write(to: &writer)
        writer.writeOptional(rank)
        writer.writeOptional(previousRank)
        writer.writeVarint(UInt64(windows.count))
        for window in windows {
            writer.writeRun(window.window)
            writer.writeRun(window.season)
            writer.write(flag: window.accepted)
            window.score.write(to: &writer)
            writer.writeOptional(window.rank)
            writer.writeOptional(window.previousRank)
        }
        if levels.isEmpty { return writer.write(flag: isReplay) }
        writer.write(UInt8(isReplay ? 3 : 2))
        writer.writeCount(levels.count)
        for level in levels {
            writer.writeRun(level.dimension)
            writer.writeRun(level.value)
            level.outcome.write(to: &writer)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        try self.init(from: &reader, mayHaveLevels: true)
    }

    private init(from reader: inout ByteReader, mayHaveLevels: Bool) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 0: self.init(status: .unchanged)
        case 1: self.init(status: .accepted)
        case 2: self.init(status: .refused(try Refusal(from: &reader)))
        case 3:
            self.init(status: .unchanged)
            pendingRun = try RunID(from: &reader)
        default: throw .invalid("outcome")
        }
        score = try Score(from: &reader)
        if try reader.readFlag() { previousScore = try Score(from: &reader) }
        rank = try reader.readOptionalRank()
        previousRank = try reader.readOptionalRank()
        for _ in 0..<(try reader.readCount(atMost: 255)) {
            windows.append(
                WindowOutcome(
                    window: try reader.readString(), season: try reader.readString(), accepted: try reader.readFlag(),
                    score: try Score(from: &reader), rank: try reader.readOptionalRank(),
                    previousRank: try reader.readOptionalRank()))
        }
        let flags: UInt8 = try reader.read()
        guard flags < (mayHaveLevels ? 4 : 2) else { throw .invalid("flag") }
        isReplay = flags & 1 != 0
        guard flags & 2 != 0 else { return }
        for _ in 0..<(try reader.readCount(atMost: LeaderboardDefinition.dimensionCountMax)) {
            let (dimension, value) = (try reader.readString(), try reader.readString())
            let outcome = try SubmissionOutcome(from: &reader, mayHaveLevels: false)
            levels.append(LevelOutcome(dimension: dimension, value: value, outcome: outcome))
        }
    }
}
