internal import Glibc

/// The JSON of a score as a template that many scores share, the values for its placeholders, and a literal suffix.
///
/// `"score":12,"rank":null,"metadata":{}` has the template `"score":%,"rank":%`. The split doesn't depend on the
/// fields' meaning and is lossless for any text, so new fields need no new format.
struct PackedDetails: Sendable {
    var template: [UInt8] = []
    /// 0 for `null`, 1 for `true`, 2 for `false`, and n + 3 for the digits of n.
    var values: [UInt64] = []
    /// Dimensions and metadata, whose strings would make templates unique.
    var suffix: ArraySlice<UInt8> = []

    static let placeholder = UInt8(ascii: "%")
    private static let words = ["null", "true", "false"].map { Array($0.utf8) }

    var text: String {
        var (bytes, rest) = ([UInt8](), values[...])
        bytes.reserveCapacity(template.count + 8 * values.count + suffix.count)
        for byte in template {
            if byte == Self.placeholder, let value = rest.popFirst() {
                if value < 3 { bytes += Self.words[Int(value)] } else { bytes += String(value - 3).utf8 }
            } else {
                bytes.append(byte)
            }
        }
        bytes += suffix
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension PackedDetails {
    init(_ text: String) {
        self.init()
        unsafe Array(text.utf8).withUnsafeBytes { unsafe replace(with: $0) }
    }

    /// Splits another text, in the same memory.
    mutating func replace(with text: UnsafeRawBufferPointer) {
        var values = exchange(&self.values, with: [])
        values.removeAll(keepingCapacity: true)
        template.removeAll(keepingCapacity: true)
        unsafe template.append(contentsOf: text)
        let (read, length) = unsafe template.withUnsafeMutableBufferPointer {
            unsafe Self.split(text, into: $0, &values)
        }
        template.removeLast(template.count - length)
        self.values = values
        if suffix.isEmpty, read == text.count { return }
        suffix.removeAll(keepingCapacity: true)
        unsafe suffix.append(contentsOf: UnsafeRawBufferPointer(rebasing: text[read...]))
    }

    /// Returns where the suffix begins, and the length of the template, which is never longer than the text.
    private static func split(
        _ text: UnsafeRawBufferPointer, into template: UnsafeMutableBufferPointer<UInt8>, _ values: inout [UInt64]
    ) -> (read: Int, length: Int) {
        var (index, length) = (0, 0)
        while index < text.count {
            let byte = unsafe text[index]
            unsafe template[length] = byte
            (index, length) = (index &+ 1, length &+ 1)
            guard byte >= placeholder, byte <= UInt8(ascii: ":") else { continue }
            if byte &- 48 < 10 {
                unsafe template[length &- 1] = placeholder
                values.append(unsafe text.number(after: byte, at: &index) &+ 3)
            } else if byte == UInt8(ascii: ":"), let word = unsafe text.word(at: index) {
                unsafe template[length] = placeholder
                values.append(word.value)
                (index, length) = (index &+ word.length, length &+ 1)
            } else if unsafe byte == placeholder || byte == UInt8(ascii: ",") && text.hasSuffixName(at: index) {
                return (index - 1, length - 1)
            }
        }
        return (index, length)
    }
}

extension UnsafeRawBufferPointer {
    /// A leading zero is a value of its own, and a value has at most 18 digits.
    @inline(__always)
    fileprivate func number(after digit: UInt8, at index: inout Int) -> UInt64 {
        var number = UInt64(digit &- 48)
        while unsafe number > 0 && number < 100_000_000_000_000_000 && index < count && self[index] &- 48 < 10 {
            number = unsafe number &* 10 &+ UInt64(self[index] &- 48)
            index &+= 1
        }
        return number
    }

    @inline(__always)
    fileprivate func word(at start: Int) -> (value: UInt64, length: Int)? {
        if unsafe has("null", at: start) { return (0, 4) }
        if unsafe has("true", at: start) { return (1, 4) }
        return unsafe has("false", at: start) ? (2, 5) : nil
    }

    @inline(__always)
    fileprivate func hasSuffixName(at start: Int) -> Bool {
        unsafe has(#""dimension"#, at: start) || has(#""run_"#, at: start) || has(#""metadata""#, at: start)
    }

    @inline(__always)
    private func has(_ word: StaticString, at start: Int) -> Bool {
        unsafe start &+ word.utf8CodeUnitCount <= count
            && memcmp(baseAddress! + start, word.utf8Start, word.utf8CodeUnitCount) == 0
    }
}
