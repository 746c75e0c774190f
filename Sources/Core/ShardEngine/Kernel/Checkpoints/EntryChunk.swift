import Leaderboards
import RankTrees
import ShardModel

// About a thousand entries of one board, in rank order, column by column so that reading them is mostly copying:
//
//   u8      layout version (1)
//   u8      columns
//   u8      dimensions
//   u8      zero
//   u32     entries
//   u64 × n keys of the first column
//   u64 × n for each further column: bits
//   i64 × n times of the last change, milliseconds since 1970
//   u32 × n members
//   u32 × n for each dimension: the number of the value, 0 for none
//   u32     entries with metadata, then for each: u32 index, run
enum EntryChunk {
    static let layoutVersion: UInt8 = 1

    /// Encodes the entries of a twig with the board's columns, or with their `former` ones.
    static func encode(_ twig: borrowing FrozenTwig, of board: Board, former: [FormerRows.Placed]) -> [UInt8] {
        let count = twig.count
        let columns = board.rules.columns.count
        var writer = ByteWriter(capacity: 16 + count * (12 + columns * 8 + board.slices.count * 4))
        writer.write(layoutVersion)
        writer.write(UInt8(columns))
        writer.write(UInt8(board.slices.count))
        writer.write(UInt8(0))
        writer.write(UInt32(count))
        writer.write(bytes: UnsafeRawBufferPointer(twig.keys))
        for column in 1..<max(columns, 1) {
            for place in 0..<count { writer.write(board.further[board.furtherIndex(twig.slot(at: place), column)]) }
            restore(former, inLast: count, of: &writer) { $0.further[column - 1] }
        }
        writeTimes(of: twig.slots, board, to: &writer)
        restore(former, inLast: count, of: &writer) { $0.time }
        if board.isAllTime {
            writer.write(bytes: UnsafeRawBufferPointer(twig.slots))
        } else {
            write(board.memberOfSlot, at: twig.slots, to: &writer)
            restore(former, inLast: count, of: &writer) { $0.member }
        }
        for (dimension, slice) in board.slices.enumerated() {
            slice.forest.forEachTree(of: twig.slots) { writer.write($0 ?? 0) }
            restore(former, inLast: count, of: &writer) { $0.values[dimension] }
        }
        writeMetadata(of: twig, board, former: former[...], to: &writer)
        return writer.bytes
    }

    /// Corrects the column that was written last.
    private static func restore<Value: FixedWidthInteger & BitwiseCopyable>(
        _ former: [FormerRows.Placed], inLast count: Int, of writer: inout ByteWriter,
        _ value: (FormerRows.Row) -> Value
    ) {
        for (place, row) in former {
            writer.overwrite(value(row), at: writer.count - (count - place) * MemoryLayout<Value>.size)
        }
    }

    private static let noTimes = [Int64](repeating: 0, count: RankForest.twigEntriesMax)

    private static func writeTimes(of slots: UnsafeBufferPointer<UInt32>, _ board: Board, to writer: inout ByteWriter) {
        guard board.updatedAt.memoryBytes > 0 else {
            return noTimes[..<slots.count].withUnsafeBytes { writer.write(bytes: $0) }
        }
        write(board.updatedAt, at: slots, to: &writer)
    }

    private static func write<Value: BitwiseCopyable>(
        _ column: borrowing PagedColumn<Value>, at slots: UnsafeBufferPointer<UInt32>, to writer: inout ByteWriter
    ) {
        // Enough time for the memory to arrive.
        let ahead = 24
        for place in slots.indices {
            if place + ahead < slots.count { column.prefetch(Int(slots[place + ahead])) }
            writer.write(column[Int(slots[place])])
        }
    }

    private static func writeMetadata(
        of twig: borrowing FrozenTwig, _ board: Board, former: ArraySlice<FormerRows.Placed>,
        to writer: inout ByteWriter
    ) {
        if board.metadata.isEmpty, former.allSatisfy({ $0.row.metadata == nil }) { return writer.write(UInt32(0)) }
        var former = former
        let countOffset = writer.count
        writer.write(UInt32(0))
        var count: UInt32 = 0
        for place in 0..<twig.count {
            let bytes =
                former.first?.place == place ? former.removeFirst().row.metadata : board.metadata[twig.slot(at: place)]
            guard let bytes else { continue }
            count += 1
            writer.write(UInt32(place))
            writer.writeRun(bytes)
        }
        writer.overwrite(count, at: countOffset)
    }

    /// The parts of an encoded chunk. Valid as long as the bytes.
    struct View {
        let count: Int
        let keys: UnsafeRawBufferPointer
        /// One for each further column.
        let further: [UnsafeRawBufferPointer]
        let times: UnsafeRawBufferPointer
        let members: UnsafeRawBufferPointer
        /// One for each dimension.
        let values: [UnsafeRawBufferPointer]
        private let metadata: ByteReader

        init(_ bytes: UnsafeRawBufferPointer, rules: BoardRules) throws(ByteReader.Problem) {
            var reader = ByteReader(bytes)
            guard try reader.read(UInt8.self) == EntryChunk.layoutVersion else { throw .invalid("chunk layout") }
            guard try reader.read(UInt8.self) == rules.columns.count,
                try reader.read(UInt8.self) == rules.dimensionCount
            else { throw .invalid("chunk of another shape") }
            _ = try reader.read(UInt8.self)
            count = Int(try reader.read(UInt32.self))
            guard 1...RankForest.twigEntriesMax ~= count else { throw .invalid("\(count) entries in a chunk") }
            keys = try reader.readBytes(count * 8)
            var further: [UnsafeRawBufferPointer] = []
            for _ in 1..<max(rules.columns.count, 1) { further.append(try reader.readBytes(count * 8)) }
            self.further = further
            times = try reader.readBytes(count * 8)
            members = try reader.readBytes(count * 4)
            var values: [UnsafeRawBufferPointer] = []
            for _ in 0..<rules.dimensionCount { values.append(try reader.readBytes(count * 4)) }
            self.values = values
            metadata = reader
        }

        func forEachMetadata(_ body: (_ index: Int, UnsafeRawBufferPointer) -> Void) throws(ByteReader.Problem) {
            var reader = metadata
            for _ in 0..<(try reader.read(UInt32.self)) {
                let index = Int(try reader.read(UInt32.self))
                guard index < count else { throw .invalid("metadata of no entry") }
                body(index, try reader.readRun())
            }
        }

        @inline(__always) func key(_ index: Int) -> UInt64 {
            UInt64(littleEndian: keys.loadUnaligned(fromByteOffset: index * 8, as: UInt64.self))
        }
        @inline(__always) func time(_ index: Int) -> Int64 {
            Int64(littleEndian: times.loadUnaligned(fromByteOffset: index &* 8, as: Int64.self))
        }
        @inline(__always) func member(_ index: Int) -> UInt32 {
            UInt32(littleEndian: members.loadUnaligned(fromByteOffset: index * 4, as: UInt32.self))
        }
    }
}
