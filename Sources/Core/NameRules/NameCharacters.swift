/// The code points of a name: all visible ones, and invisible ones where a script or an emoji needs them.
enum NameCharacters {
    static func firstDisallowed(in text: [Unicode.Scalar]) -> Unicode.Scalar? {
        text.indices.first { !allows(text, at: $0) }.map { text[$0] }
    }

    /// Drops what keyboards and clipboards add unseen: direction marks, and emoji selectors that follow no emoji.
    static func withoutStrays(_ text: String) -> String {
        var kept: [Unicode.Scalar] = []
        for scalar in text.unicodeScalars where ![0x61C, 0x200E, 0x200F].contains(scalar.value) {
            let followsEmoji = { kept.last.map { $0.properties.isEmoji || ICU.isPictograph($0) } ?? false }
            if !scalar.isEmojiSelector || followsEmoji() { kept.append(scalar) }
        }
        return String(scalars: kept)
    }

    private static func allows(_ text: [Unicode.Scalar], at index: Int) -> Bool {
        let previous = index > 0 ? text[index - 1] : " "
        switch text[index].value {
        case 0x200C: return takesJoiner(text[..<index])
        case 0x200D:
            let followsEmoji =
                previous.isEmojiSelector || previous.properties.isEmojiModifier || ICU.isPictograph(previous)
            let precedesEmoji = index + 1 < text.count && ICU.isPictograph(text[index + 1])
            return (followsEmoji && precedesEmoji) || takesJoiner(text[..<index])
        case 0xFE0E, 0xFE0F: return true
        // Many Japanese family names use a particular variant of a kanji.
        case 0xFE00...0xFE0D, 0xE0100...0xE01EF: return previous.properties.isIdeographic
        // Mongolian letter variants and the vowel separator.
        case 0x180B...0x180F: return (0x1820...0x18AA).contains(previous.value)
        case 0xE0020...0xE007F:
            guard let start = text[..<index].lastIndex(of: "\u{1F3F4}") else { return false }
            return flags.contains { index - start <= $0.count && text[(start + 1)...].starts(with: $0) }
        // The two sets of Arabic digits look alike.
        case 0x660...0x669: return !text.contains { $0.value >= 0x6F0 && $0.value <= 0x6F9 }
        // These symbols are drawn as blanks.
        case 0x2800, 0xFFFC, 0x1D159: return false
        default: break
        }
        switch text[index].properties.generalCategory {
        // Unicode reserves code points for future emoji, which phones get before we do.
        case .unassigned: return ICU.isPictograph(text[index])
        case .control, .format, .surrogate, .privateUse, .lineSeparator, .paragraphSeparator: return false
        default: return !text[index].properties.isDefaultIgnorableCodePoint
        }
    }

    /// The tags of the flags of England, Scotland and Wales. Other tags aren't drawn, and could hide text.
    private static let flags: [[Unicode.Scalar]] = ["gbeng", "gbsct", "gbwls"].map { code in
        (code.utf8 + [0x7F]).compactMap { Unicode.Scalar(0xE0000 + UInt32($0)) }
    }

    /// Whether the text ends in a script whose spelling uses zero-width joiners, such as Persian or Sinhala.
    private static func takesJoiner(_ text: ArraySlice<Unicode.Scalar>) -> Bool {
        guard let last = text.last, last.properties.generalCategory != .format else { return false }
        if last.properties.canonicalCombiningClass == .virama || (0x600...0xDFF).contains(last.value) { return true }
        return text.last(where: \.takesSpace).map(ICU.isCursive) ?? false
    }
}

extension Unicode.Scalar {
    var isEmojiSelector: Bool { value == 0xFE0E || value == 0xFE0F }

    /// Whether it is visible by itself.
    var takesSpace: Bool {
        switch properties.generalCategory {
        case .nonspacingMark, .enclosingMark, .format, .spaceSeparator: false
        default: true
        }
    }
}
