/// The rules about characters outside of ASCII, in one pass over the scalars of a text. Each is reported at its first
/// match.
///
/// Characters that scripts need are allowed: joiners inside emoji and Persian and Indic words, the direction marks of
/// Hebrew and Arabic, one variation selector after a character, the tags in the flags of England, Scotland and Wales.
struct CharacterScan {
    private(set) var matches: [RuleMatch] = []
    private var markCount = 0
    private var previous: Unicode.Scalar?
    private var isInFlag = false

    /// The maximum of consecutive combining marks. Vietnamese needs two, phonetics and Hebrew a few more.
    private static let marksMax = 6

    /// A bit for each scalar below U+10000 that matches no rule and affects no later one.
    private static let ordinary: [UInt64] = (0..<UInt32(1024)).map { word in
        (0..<UInt32(64)).reduce(0) { bits, bit in
            var scan = CharacterScan()
            guard let scalar = Unicode.Scalar(word * 64 + bit) else { return bits }
            scan.look(at: scalar, 0)
            return scan.matches.isEmpty && scan.markCount == 0 ? bits | 1 << bit : bits
        }
    }

    private init() {}

    init(_ text: UnsafeRawBufferPointer) {
        var index = 0
        while true {
            let place = Self.skipOrdinary(text, from: index)
            if place == text.count { return }
            // All ordinary scalars have the same effect.
            if place > index { (previous, markCount, isInFlag) = (" ", 0, false) }
            guard let (scalar, byteCount) = Self.scalar(text, place) else {
                note(.malformedText, place)
                return
            }
            look(at: scalar, place)
            previous = scalar
            index = place + byteCount
        }
    }

    /// Near the end of the text it skips only ASCII.
    private static func skipOrdinary(_ text: UnsafeRawBufferPointer, from start: Int) -> Int {
        let (ordinary, count) = (ordinary, text.count)
        precondition(ordinary.count == 1024)
        /// A scalar's last byte selects the bit, and those before it the word.
        @inline(__always) func isOrdinary(_ word: Int, _ last: UInt8) -> Bool {
            last & 0xC0 == 0x80 && ordinary[word & 1023] &>> UInt64(last) & 1 == 1
        }
        var index = start
        while index &+ 8 <= count {
            let (first, second) = (Int(text[index]), text[index &+ 1])
            if first >= 0xC2, first < 0xE0 {
                guard isOrdinary(first & 0x1F, second) else { return index }
                index &+= 2
            } else if first < 0x80 {
                index &+= second < 0x80 ? text.word(at: index).asciiCount : 1
            } else {
                // E0 and ED also begin overlong forms and surrogates, which lie below word 32 or aren't ordinary.
                let word = (first & 0x0F) << 6 | Int(second & 0x3F)
                guard first >> 4 == 0xE, second & 0xC0 == 0x80, word >= 32, isOrdinary(word, text[index &+ 2]) else {
                    return index
                }
                index &+= 3
            }
        }
        while index < count, text[index] < 0x80 { index += 1 }
        return index
    }

    private mutating func note(_ rule: FilterRule, _ place: Int) {
        if !matches.contains(where: { $0.rule == rule }) { matches.append((rule, place)) }
    }

    private mutating func look(at scalar: Unicode.Scalar, _ place: Int) {
        switch scalar.value {
        case 0..<0x80: break
        case 0x202D, 0x202E: note(.bidirectionalOverride, place)
        case 0x202A...0x202C, 0x2066...0x2069: note(.bidirectionalControl, place)
        case 0xE0020...0xE007F where isInFlag: break
        case 0xAD, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x180E, 0x200B, 0x2060...0x2064, 0x206A...0x206F, 0x3164, 0xFEFF,
            0xFFA0,
            0xFFF9...0xFFFB, 0x1D173...0x1D17A, 0xE0000...0xE00FF:
            note(.invisibleCharacter, place)
        case 0x200C, 0x200D, 0xFE00...0xFE0F, 0xE0100...0xE01EF:
            // At the start of a text, or two in a row, they join and select nothing. A joiner may follow an emoji's
            // selector.
            let isSelectorBeforeJoiner = scalar.value == 0x200D && previous.map { 0xFE00...0xFE0F ~= $0.value } ?? false
            if previous.map(Self.isJoinerOrSelector) ?? true, !isSelectorBeforeJoiner {
                note(.invisibleCharacter, place)
            }
        default: break
        }
        isInFlag = scalar.value == 0x1F3F4 || isInFlag && 0xE0020...0xE007E ~= scalar.value
        markCount = Self.isCombiningMark(scalar) ? markCount + 1 : 0
        if markCount > Self.marksMax { note(.stackedMarks, place) }
    }

    private static func isJoinerOrSelector(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x200C, 0x200D, 0xFE00...0xFE0F, 0xE0100...0xE01EF: true
        default: false
        }
    }

    private static func isCombiningMark(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x0300...0x036F, 0x0483...0x0489, 0x0591...0x05BD, 0x064B...0x065F, 0x0E47...0x0E4E, 0x1AB0...0x1AFF,
            0x1DC0...0x1DFF, 0x20D0...0x20FF, 0xFE20...0xFE2F:
            true
        default: false
        }
    }

    /// The scalar at `index`; nil unless the bytes are UTF-8 in its shortest form.
    private static func scalar(_ text: UnsafeRawBufferPointer, _ index: Int) -> (Unicode.Scalar, byteCount: Int)? {
        let first = text[index]
        if first < 0x80 { return (Unicode.Scalar(first), 1) }
        let byteCount = first < 0xC2 ? 0 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : first < 0xF5 ? 4 : 0
        guard byteCount > 0, index + byteCount <= text.count else { return nil }
        var value = UInt32(first) & (0x7F >> UInt32(byteCount))
        for place in index + 1..<index + byteCount {
            guard text[place] & 0xC0 == 0x80 else { return nil }
            value = value << 6 | UInt32(text[place] & 0x3F)
        }
        guard value >= (byteCount == 2 ? 0x80 : byteCount == 3 ? 0x800 : 0x10000) else { return nil }
        return Unicode.Scalar(value).map { ($0, byteCount) }
    }
}
