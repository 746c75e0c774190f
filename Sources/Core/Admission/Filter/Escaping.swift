/// A way to write bytes as escapes. Only a match needs its place in the original, so that is found by decoding again.
protocol Escaping {
    /// The first byte of every escape.
    static var marker: Unicode.Scalar { get }

    /// Decodes what begins with the marker at `start`, to at most three bytes for two. Returns where it ends.
    static func decodeEscape(_ text: UnsafeRawBufferPointer, at start: Int, _ emit: (UInt8) -> Void) -> Int
}

extension Escaping {
    /// Returns what `find` finds in the decoded text, with the places in `text`.
    static func matches(in text: UnsafeRawBufferPointer, _ find: (UnsafeRawBufferPointer) -> [RuleMatch]) -> [RuleMatch]
    {
        let found = withUnsafeTemporaryAllocation(byteCount: text.count * 3 / 2, alignment: 1) { decoded in
            find(UnsafeRawBufferPointer(rebasing: decoded[..<decode(text, into: decoded)]))
        }
        return found.map { ($0.rule, original(of: $0.place, in: text)) }
    }

    /// Returns the number of decoded bytes.
    private static func decode(_ text: UnsafeRawBufferPointer, into decoded: UnsafeMutableRawBufferPointer) -> Int {
        var (index, count) = (0, 0)
        while index < text.count {
            if text[index] == UInt8(ascii: marker) {
                index = decodeEscape(text, at: index) { byte in
                    precondition(count < decoded.count)
                    decoded[count] = byte
                    count &+= 1
                }
            } else {
                let run = UnsafeRawBufferPointer(
                    rebasing: text[index..<text.place(of: marker, or: marker, from: index)])
                precondition(count + run.count <= decoded.count)
                UnsafeMutableRawBufferPointer(rebasing: decoded[count...]).copyMemory(from: run)
                (index, count) = (index + run.count, count + run.count)
            }
        }
        return count
    }

    private static func original(of place: Int, in text: UnsafeRawBufferPointer) -> Int {
        var (index, rest) = (0, place)
        while true {
            let escape = text.place(of: marker, or: marker, from: index)
            if index + rest <= escape || escape == text.count { return index + rest }
            rest -= escape - index
            index = decodeEscape(text, at: escape) { _ in rest -= 1 }
            if rest < 0 { return escape }
        }
    }
}

enum PercentEscapes: Escaping {
    static var marker: Unicode.Scalar { "%" }

    @inline(__always)
    static func decodeEscape(_ text: UnsafeRawBufferPointer, at start: Int, _ emit: (UInt8) -> Void) -> Int {
        guard start + 2 < text.count, let high = text[start + 1].hexadecimalValue,
            let low = text[start + 2].hexadecimalValue
        else {
            emit(text[start])
            return start + 1
        }
        emit(high << 4 | low)
        return start + 3
    }
}
