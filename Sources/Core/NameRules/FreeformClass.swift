/// The code points that RFC 8264 allows in free text, with the exceptions and contextual rules of RFC 5892.
enum FreeformClass {
    static func firstDisallowed(in text: [Unicode.Scalar]) -> Unicode.Scalar? {
        text.indices.first { !allows(text, at: $0) }.map { text[$0] }
    }

    private static func allows(_ text: [Unicode.Scalar], at index: Int) -> Bool {
        let (before, after) = (text[..<index], text[(index + 1)...])
        let followsVirama = before.last?.properties.canonicalCombiningClass == .virama
        switch text[index].value {
        case 0x200C: return followsVirama || (joins(before.reversed(), .left) && joins(Array(after), .right))
        case 0x200D: return followsVirama
        case 0xB7: return before.last == "l" && after.first == "l"
        case 0x375: return after.first.map(ICU.script) == .greek
        case 0x5F3, 0x5F4: return before.last.map(ICU.script) == .hebrew
        case 0x30FB: return text.contains { ICU.script(of: $0) == .japanese }
        // The two sets of Arabic digits look alike.
        case 0x660...0x669: return !text.contains { $0.value >= 0x6F0 && $0.value <= 0x6F9 }
        case 0x640, 0x7FA, 0x302E, 0x302F, 0x3031...0x3035, 0x303B: return false
        // Hangul jamo that don't compose to a syllable.
        case 0x1100...0x11FF, 0xA960...0xA97F, 0xD7B0...0xD7FF: return false
        // Stricter than the RFC: these symbols are drawn as blanks.
        case 0x2800, 0xFFFC, 0x1D159: return false
        default: break
        }
        switch text[index].properties.generalCategory {
        case .control, .format, .surrogate, .privateUse, .unassigned, .lineSeparator, .paragraphSeparator: return false
        default: return !text[index].properties.isDefaultIgnorableCodePoint
        }
    }

    /// Whether the nearest letter joins on that side, as in Persian.
    private static func joins(_ neighbours: [Unicode.Scalar], _ side: ICU.JoiningType) -> Bool {
        let nearest = neighbours.map(ICU.joiningType).first { $0 != .transparent }
        return nearest == side || nearest == .dual
    }
}
