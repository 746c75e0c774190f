/// The UTC offsets of one time zone, from a file of tzdata (TZif version 2 or later, RFC 8536).
///
/// Foundation can't be given such a file, and the C library has only one zone for the whole process.
/// Invariant: `times` ascends, and `offsets[n]` applies after the first `n` of them.
package final class ZoneTransitions: Sendable {
    private let times: [Int64]
    private let offsets: [Int32]
    /// Applies from the last transition on.
    private let rule: YearlyZoneRule?

    /// Nil if the file is damaged, or counts leap seconds.
    package init?(tzif bytes: [UInt8]) {
        // The data comes twice: with times of 32 bits, and of 64.
        guard let old = Block(bytes, at: 0, timeSize: 4), let block = Block(bytes, at: old.end, timeSize: 8),
            block.leapCount == 0
        else { return nil }
        let indices = block.start + 8 * block.timeCount
        let types = indices + block.timeCount
        let used = [0] + bytes[indices..<types].map { Int($0) }
        guard used.allSatisfy({ $0 < block.typeCount }) else { return nil }
        times = (0..<block.timeCount).map { bytes.integer(at: block.start + 8 * $0) }
        offsets = used.map { bytes.integer(at: types + 6 * $0) }
        let footer = bytes[block.end...]
        rule = YearlyZoneRule(footer.dropFirst().dropLast())
        guard footer.first == 0x0A, footer.last == 0x0A, rule != nil || footer.count == 2,
            zip(times, times.dropFirst()).allSatisfy({ $0 < $1 }), offsets.allSatisfy({ $0.magnitude < 86_400 })
        else { return nil }
    }

    /// - Parameter second: since 1970
    package func offsetSeconds(at second: Int64) -> Int {
        let index = times.partitioningIndex { $0 > second }
        if index == times.count, let rule { return rule.offsetSeconds(at: Int(second)) }
        return Int(offsets[index])
    }
}

/// The counts of a header, and where its data lies.
private struct Block {
    let leapCount, timeCount, typeCount: Int
    let start, end: Int

    init?(_ bytes: [UInt8], at header: Int, timeSize: Int) {
        start = header + 44
        guard start <= bytes.count, bytes[header...].starts(with: "TZif".utf8) else { return nil }
        func count(_ index: Int) -> Int { Int(bytes.integer(at: header + 20 + 4 * index) as UInt32) }
        (leapCount, timeCount, typeCount) = (count(2), count(3), count(4))
        let flagsAndNames = count(0) + count(1) + count(5)
        let records: Int = timeCount * (timeSize + 1) + leapCount * (timeSize + 4)
        end = start + records + typeCount * 6 + flagsAndNames
        guard end <= bytes.count else { return nil }
    }
}

extension [UInt8] {
    fileprivate func integer<Value: FixedWidthInteger & BitwiseCopyable>(at offset: Int) -> Value {
        withUnsafeBytes { Value(bigEndian: $0.loadUnaligned(fromByteOffset: offset, as: Value.self)) }
    }
}
