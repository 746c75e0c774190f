import Leaderboards
import ShardModel

extension ByteWriter {
    /// An associated value and its encoding, named as in `ByteField`.
    enum CaseValue {
        case count(Int)
        case time(Timestamp)
        case optionalTime(Timestamp?)
        case text(String)
        case bytes([UInt8])
        case value(any ByteCoded)
    }

    /// A byte for the case of an enum, then its values. It allocates, so hot paths write theirs directly.
    mutating func write(case tag: UInt8, _ values: CaseValue...) {
        write(tag)
        for value in values {
            switch value {
            case .count(let count): writeCount(count)
            case .time(let time): write(time.milliseconds)
            case .optionalTime(let time): writeOptional(time)
            case .text(let text): writeRun(text)
            case .bytes(let bytes): writeRun(bytes)
            case .value(let value): value.write(to: &self)
            }
        }
    }

    mutating func writeSerials(_ serials: [UInt64]) {
        writeCount(serials.count)
        for serial in serials { writeVarint(serial) }
    }

    mutating func writeNames(_ names: [[UInt8]]) {
        writeCount(names.count)
        for name in names { writeRun(name) }
    }
}

extension ByteReader {
    mutating func readSerials() throws(Problem) -> [UInt64] {
        var serials: [UInt64] = []
        for _ in try readIndices() { serials.append(try readVarint()) }
        return serials
    }

    mutating func readNames() throws(Problem) -> [[UInt8]] {
        var names: [[UInt8]] = []
        for _ in try readIndices() { names.append(try readArray()) }
        return names
    }
}
