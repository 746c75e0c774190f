/// A pattern of KEYS, SCAN or ZSCAN: `*`, `?`, `[a-z]`, `[^a]` and `\`, as Redis defines them.
///
/// Every element except `*` matches exactly one byte. So after a mismatch only the last `*` has to be extended, never
/// an earlier one. That still repeats the elements after the star for each byte of the text, so a pattern with many of
/// them gets an `Automaton`. Either way a byte costs at most 65 steps, although a pattern can have a megabyte.
package struct GlobPattern: Equatable, Sendable {
    enum Element: Equatable, Sendable {
        case anyText
        case anyByte
        case byte(UInt8)
        /// One of the bytes in `sets[index]`.
        case oneOf(index: UInt16)
    }

    /// Without adjacent stars, and cut off after `byteCountMax`.
    private var elements: [Element] = []
    private var sets: [ByteSet] = []
    private var automaton: Automaton?
    /// Length of the shortest text that can match.
    private var byteCountMin = 0
    /// A lone `*`: apart from the empty pattern, the only one that matches the empty text.
    package let matchesEverything: Bool

    /// Only members and fields can be longer.
    package static let byteCountMax = 4096
    /// The most elements after a star that are matched by trying again.
    private static let retriedCountMax = 16

    package init(_ pattern: ArraySlice<UInt8>) {
        matchesEverything = pattern.count == 1 && pattern.first == star
        var rest = pattern
        while let first = rest.popFirst(), byteCountMin <= Self.byteCountMax {
            if first == star {
                if elements.last != .anyText { elements.append(.anyText) }
                continue
            }
            byteCountMin += 1
            switch first {
            case UInt8(ascii: "?"): elements.append(.anyByte)
            case UInt8(ascii: "["):
                elements.append(.oneOf(index: UInt16(sets.count)))
                sets.append(Self.popSet(from: &rest))
            case backslash: elements.append(.byte(rest.popFirst() ?? backslash))
            default: elements.append(.byte(first))
            }
        }
        let runs = elements.drop { $0 != .anyText }.split(separator: .anyText)
        if runs.contains(where: { $0.count > Self.retriedCountMax }) { automaton = Automaton(elements, sets: sets) }
    }

    /// About how many times slower matching can be than reading the text.
    package var costPerByte: Int { automaton?.wordCount ?? 1 }

    /// Whether `matches` is right for a text of this length. A pattern that was cut off can only rule out shorter texts.
    package func decides(textOf byteCount: Int) -> Bool { min(byteCount, byteCountMin) <= Self.byteCountMax }

    /// Reads a set after its `[`. An unclosed set ends with the pattern.
    private static func popSet(from rest: inout ArraySlice<UInt8>) -> ByteSet {
        var set = ByteSet()
        let isNegated = rest.first == UInt8(ascii: "^")
        if isNegated { rest.removeFirst() }
        while let first = rest.popFirst(), first != UInt8(ascii: "]") {
            if first == backslash, let escaped = rest.popFirst() {
                set.insert(escaped, escaped)
            } else if rest.count >= 2, rest.first == UInt8(ascii: "-") {
                set.insert(first, rest[rest.startIndex + 1])
                rest.removeFirst(2)
            } else {
                set.insert(first, first)
            }
        }
        return isNegated ? set.inverted : set
    }

    package func matches(_ text: ArraySlice<UInt8>) -> Bool {
        if matchesEverything { return true }
        if text.isEmpty { return elements.isEmpty }
        guard byteCountMin <= text.count else { return false }
        if let automaton { return automaton.matches(text) }
        var position = 0
        var index = text.startIndex
        /// The position after the last `*`, and where its match in the text ends so far.
        var retry: (position: Int, index: Int)?
        while index < text.endIndex {
            if position < elements.count, elements[position] == .anyText {
                position += 1
                if position == elements.count { return true }
                retry = (position, index)
            } else if position < elements.count, matches(text[index], at: position) {
                position += 1
                index += 1
            } else if let last = retry {
                retry = (last.position, last.index + 1)
                (position, index) = (last.position, last.index + 1)
            } else {
                return false
            }
        }
        return elements[position...].allSatisfy { $0 == .anyText }
    }

    private func matches(_ byte: UInt8, at position: Int) -> Bool {
        switch elements[position] {
        case .anyText: false
        case .anyByte: true
        case .byte(let expected): byte == expected
        case .oneOf(let index): sets[Int(index)].contains(byte)
        }
    }
}

/// A set of bytes in the order of C's `char`, which is signed where Redis usually runs: bytes from 0x80 on sort below
/// the others.
struct ByteSet: Equatable {
    /// One bit for each byte from 0x80 on.
    private var negative: UInt128 = 0
    /// One bit for each byte below 0x80.
    private var positive: UInt128 = 0

    var inverted: ByteSet {
        var set = self
        (set.negative, set.positive) = (~negative, ~positive)
        return set
    }

    func contains(_ byte: UInt8) -> Bool { (byte < 0x80 ? positive : negative) >> UInt128(byte & 0x7F) & 1 == 1 }

    /// Inserts a range, whose bounds may be in either order.
    mutating func insert(_ first: UInt8, _ last: UInt8) {
        let (first, last) = (Int8(bitPattern: first), Int8(bitPattern: last))
        let (least, greatest) = (min(first, last), max(first, last))
        if least < 0 { negative |= Self.bits(from: least, through: min(greatest, -1)) }
        if greatest >= 0 { positive |= Self.bits(from: max(least, 0), through: greatest) }
    }

    /// Precondition: both bytes have the same sign.
    private static func bits(from first: Int8, through last: Int8) -> UInt128 {
        let (low, high) = (UInt128(UInt8(bitPattern: first) & 0x7F), UInt128(UInt8(bitPattern: last) & 0x7F))
        return (.max << low) & (.max >> (127 - high))
    }
}

private let star = UInt8(ascii: "*")
private let backslash = UInt8(ascii: "\\")
