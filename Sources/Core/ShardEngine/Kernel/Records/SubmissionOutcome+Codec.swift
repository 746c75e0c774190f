import Leaderboards
import ShardModel

// The outcome of a submission, inside a record and in the request table:
//
//   u8      status: 0 unchanged, 1 accepted; 2 more if the member is hidden; 4 more with levels; 8 more if it waits
//   u64     the waiting run, if flagged. Only receipts have one
//   u8      columns, then 8 bytes each: the all-time score after
//   u8      1 if there was a score before, then 8 bytes for each column
//   varint  rank after, 0 if none
//   varint  rank before, 0 if none
//   u8      windows, then for each:
//             u8      the window's place in the definition
//             run     season id
//             u8      1 if the season's entry changed
//             8 bytes for each column: the season's score after
//             varint  rank after, varint rank before
//   u8      levels, if flagged, then for each: run dimension, run value, its outcome. Only receipts have them
extension SubmissionOutcome {
    func write(to writer: inout ByteWriter, windows: [WindowDefinition]) {
        write(to: &writer, windowNames: windows.map(\.name))
    }

    func write(to writer: inout ByteWriter, windowNames names: [String]) {
        let flags: UInt8 = (isAccepted ? 1 : 0) | (isHidden ? 2 : 0) | (pendingRun == nil ? 0 : 8)
        writer.write(levels.isEmpty ? flags : flags | 4)
        if let pendingRun { writer.write(pendingRun.value) }
        writer.write(UInt8(score.count))
        for index in 0..<score.count { writer.write(score[index]) }
        writer.write(UInt8(previousScore == nil ? 0 : 1))
        if let previousScore {
            for index in 0..<previousScore.count { writer.write(previousScore[index]) }
        }
        writer.writeVarint(UInt64(rank?.number ?? 0))
        writer.writeVarint(UInt64(previousRank?.number ?? 0))
        writer.write(UInt8(windows.count))
        for place in windows.indices {
            let isInPlace = place < names.count && names[place] == windows[place].window
            writer.write(UInt8(isInPlace ? place : names.firstIndex(of: windows[place].window) ?? 255))
            writer.writeRun(windows[place].season)
            writer.write(UInt8(windows[place].accepted ? 1 : 0))
            for index in 0..<score.count { writer.write(windows[place].score[index]) }
            writer.writeVarint(UInt64(windows[place].rank?.number ?? 0))
            writer.writeVarint(UInt64(windows[place].previousRank?.number ?? 0))
        }
        if levels.isEmpty { return }
        writer.write(UInt8(levels.count))
        for level in levels {
            writer.writeRun(level.dimension)
            writer.writeRun(level.value)
            level.outcome.write(to: &writer, windowNames: names)
        }
    }

    /// Passes over the outcome in a submission without allocating.
    static func skip(in reader: inout ByteReader, columnCount: Int) throws(ByteReader.Problem) {
        guard try reader.readBytes(2 + 8 * columnCount)[1] == columnCount else { throw .invalid("column count") }
        if try reader.read(UInt8.self) == 1 { _ = try reader.readBytes(8 * columnCount) }
        for _ in 0..<2 { _ = try reader.readVarint() }
        for _ in 0..<(try reader.read(UInt8.self)) {
            _ = try reader.read(UInt8.self)
            _ = try reader.readRun()
            _ = try reader.readBytes(1 + 8 * columnCount)
            for _ in 0..<2 { _ = try reader.readVarint() }
        }
    }

    init(
        from reader: inout ByteReader, types: [Column.ValueType], windows names: [WindowDefinition]
    ) throws(ByteReader.Problem) {
        try self.init(from: &reader, types: types) { $0 < names.count ? names[$0].name : "" }
    }

    init(
        from reader: inout ByteReader, types: [Column.ValueType], windowName: (_ place: Int) -> String
    ) throws(ByteReader.Problem) {
        func readScore(_ reader: inout ByteReader) throws(ByteReader.Problem) -> Score {
            var score = Score()
            for type in types { score.append(bits: try reader.read(), type: type) }
            return score
        }
        func readRank(_ reader: inout ByteReader) throws(ByteReader.Problem) -> Rank? {
            let number = try reader.readCount(atMost: Int(UInt32.max))
            return number == 0 ? nil : Rank(number)
        }
        let status: UInt8 = try reader.read()
        self.init(status: status & 1 == 1 ? .accepted : .unchanged)
        isHidden = status & 2 != 0
        if status & 8 != 0 { pendingRun = RunID(value: try reader.read()) }
        guard try reader.read(UInt8.self) == types.count else { throw .invalid("column count") }
        score = try readScore(&reader)
        if try reader.read(UInt8.self) == 1 { previousScore = try readScore(&reader) }
        rank = try readRank(&reader)
        previousRank = try readRank(&reader)
        let windowCount = Int(try reader.read(UInt8.self))
        if windowCount > 1 { windows.reserveCapacity(windowCount) }
        for _ in 0..<windowCount {
            let place = Int(try reader.read(UInt8.self))
            let season = try reader.readString()
            let accepted = try reader.read(UInt8.self) == 1
            windows.append(
                WindowOutcome(
                    window: windowName(place), season: season, accepted: accepted,
                    score: try readScore(&reader), rank: try readRank(&reader), previousRank: try readRank(&reader)))
        }
        guard status & 4 != 0 else { return }
        for _ in 0..<(try reader.read(UInt8.self)) {
            let (dimension, value) = (try reader.readString(), try reader.readString())
            let outcome = try SubmissionOutcome(from: &reader, types: types, windowName: windowName)
            levels.append(LevelOutcome(dimension: dimension, value: value, outcome: outcome))
        }
    }
}
