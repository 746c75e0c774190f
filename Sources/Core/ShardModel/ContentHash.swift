/// A fingerprint of a set of entries that can be updated incrementally: the sum of the entries' hashes.
///
/// It doesn't depend on the order of the entries, so replicas with the same entries agree, whatever the shape of their
/// trees. It detects errors, not manipulation. (The incremental hash AdHash by Bellare and Micciancio.)
@usableFromInline package struct ContentHash: Hashable, Sendable, CustomStringConvertible {
    package static let zero = ContentHash(low: 0, high: 0)

    @usableFromInline package var low: UInt64
    @usableFromInline package var high: UInt64

    @inlinable package static func += (sum: inout ContentHash, other: ContentHash) {
        sum.low &+= other.low
        sum.high &+= other.high
    }

    @inlinable package static func -= (sum: inout ContentHash, other: ContentHash) {
        sum.low &-= other.low
        sum.high &-= other.high
    }

    package func write(to writer: inout ByteWriter) {
        writer.write(low)
        writer.write(high)
    }

    @inlinable package init(low: UInt64, high: UInt64) {
        self.low = low
        self.high = high
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        low = try reader.read()
        high = try reader.read()
    }

    @usableFromInline package var description: String { String(high, radix: 16) + "-" + String(low, radix: 16) }
}
