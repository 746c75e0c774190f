/// A borrowed text with the functions that rules need to examine it. The rules are in extensions by topic, in `Rules`.
///
/// Rules take linear time: each starts at bytes that trigger it and examines a bounded number of bytes from there, or
/// one run of blanks, which belongs to a single trigger.
struct TextScan {
    /// How far a rule looks for a closing delimiter.
    static let lookahead = 128

    let bytes: UnsafeRawBufferPointer
    var quoteCounts = (single: 0, double: 0)

    /// The byte at `index` in lower case, or 0 outside of the text.
    func byte(_ index: Int) -> UInt8 {
        UInt(bitPattern: index) < UInt(bitPattern: bytes.count) ? bytes[index].asciiLowercased : 0
    }

    func has(_ character: Unicode.Scalar, _ index: Int) -> Bool { byte(index) == UInt8(ascii: character) }

    func has(_ word: [UInt8], _ index: Int) -> Bool {
        guard index >= 0, index + word.count <= bytes.count else { return false }
        for offset in word.indices where bytes[index + offset].asciiLowercased != word[offset] { return false }
        return true
    }

    /// Whether a word can begin or end here: at least one side has no letter, digit or underscore.
    func isBoundary(_ index: Int) -> Bool { !byte(index - 1).isWord || !byte(index).isWord }

    /// The place after spaces, tabs, line breaks, plus signs (spaces in a query) and short SQL comments.
    func skipBlanks(_ index: Int) -> Int {
        var index = index
        while true {
            if byte(index).isBlank || has("+", index) {
                index += 1
            } else if has("/", index), has("*", index + 1), let end = commentEnd(index + 2) {
                index = end
            } else {
                return index
            }
        }
    }

    private func commentEnd(_ index: Int) -> Int? {
        var end = index
        while end < min(bytes.count, index + 32) {
            if has("*", end), has("/", end + 1) { return end + 2 }
            end += 1
        }
        return nil
    }

    /// The place after letters, digits and underscores, at most `lookahead` of them.
    func skipWord(_ index: Int) -> Int {
        var end = index
        while byte(end).isWord, end < index + Self.lookahead { end += 1 }
        return end
    }

    /// The place of `closing` within the lookahead.
    func closing(_ closing: [UInt8], after index: Int) -> Int? {
        (index..<index + Self.lookahead).first { has(closing, $0) }
    }
}

extension UInt8 {
    var asciiLowercased: UInt8 { UInt8(ascii: "A")...UInt8(ascii: "Z") ~= self ? self | 0x20 : self }
    var isLetter: Bool { UInt8(ascii: "a")...UInt8(ascii: "z") ~= asciiLowercased }
    /// Whether the byte may be part of an identifier. Bytes of other scripts aren't.
    var isWord: Bool { isLetter || isDigit || self == UInt8(ascii: "_") }
    var isBlank: Bool { self == 0x20 || 0x09...0x0D ~= self }
    var isQuote: Bool { self == UInt8(ascii: "'") || self == UInt8(ascii: "\"") }
}

/// Words grouped by their first byte, so that most places in a text take one comparison.
struct Keywords: Sendable {
    private var byFirst: [[[UInt8]]]

    /// - Parameter words: in lower case, separated by spaces
    init(_ words: String) { self.init(words.split(separator: " ").map(String.init)) }

    init(_ words: [String]) {
        byFirst = Array(repeating: [], count: 256)
        for word in words.map({ Array($0.utf8) }) { byFirst[Int(word[0])].append(word) }
        // Longer words come first: "onmouseover" before "onmouse".
        for first in byFirst.indices { byFirst[first].sort { $0.count > $1.count } }
    }

    var words: [[UInt8]] { Array(byFirst.joined()) }

    /// The end of the longest word at `index`.
    func end(in text: TextScan, at index: Int) -> Int? {
        for word in byFirst[Int(text.byte(index))] where text.has(word, index) { return index + word.count }
        return nil
    }

    /// The same, unless it is part of a longer word.
    @inline(__always)
    func wordEnd(in text: TextScan, at index: Int) -> Int? {
        byFirst[Int(text.byte(index))].isEmpty ? nil : compareWords(in: text, at: index)
    }

    private func compareWords(in text: TextScan, at index: Int) -> Int? {
        for word in byFirst[Int(text.byte(index))] where text.has(word, index) && text.isBoundary(index + word.count) {
            return text.isBoundary(index) ? index + word.count : nil
        }
        return nil
    }
}
