/// A player's name that conforms to RFC 8266, with the keys by which it is found and compared.
///
/// The keys depend on the Unicode version. Compute them before the shard and log them, so that replay doesn't.
package struct Nickname: Hashable, Sendable {
    package static let characterCountMax = 32
    package static let byteCountMax = 128
    package static let keyByteCountMax = 192
    /// Bounds the work for input that normalization may still shorten.
    private static let inputByteCountMax = 1024
    /// Longer stacks of combining marks spill over neighbouring rows.
    static let markCountMax = 4

    /// The name to store and show.
    package let text: String
    /// UTF-8 without case or accents, of 1 to `keyByteCountMax` bytes.
    package let searchKey: [UInt8]
    /// Equal for names that look alike or differ only in case.
    package let skeleton: [UInt8]

    package init(_ input: String) throws(NicknameProblem) {
        guard input.utf8.count <= Self.inputByteCountMax else { throw .tooLong }
        // The RFC disallows presentation selectors, but phone keyboards append them to many emoji.
        let plain = String(scalars: input.unicodeScalars.filter { $0 != "\u{FE0E}" && $0 != "\u{FE0F}" })
        let text = Self.collapsingSpaces(ICU.normalize(plain, to: .nfkc))
        guard text.utf8.count <= Self.byteCountMax, text.count <= Self.characterCountMax else { throw .tooLong }
        let scalars = Array(text.unicodeScalars)
        if let scalar = FreeformClass.firstDisallowed(in: scalars) { throw .disallowed(scalar) }
        guard scalars.contains(where: \.takesSpace) else { throw .empty }
        let stacks = scalars.split { $0.takesSpace || $0 == " " }
        guard stacks.allSatisfy({ $0.count <= Self.markCountMax }) else { throw .stackedMarks }
        self.text = text
        searchKey = Self.searchKey(ofPrefix: text)
        skeleton = Lookalikes.skeleton(of: text)
    }

    /// The bytes that the search keys of all names with this prefix start with.
    package static func searchKey(ofPrefix prefix: String) -> [UInt8] {
        let bounded = String(scalars: prefix.unicodeScalars.prefix(inputByteCountMax))
        let folded = collapsingSpaces(ICU.normalize(bounded, to: .nfkcCasefold).withoutAccents)
        let key = !folded.isEmpty && prefix.last == " " ? folded + " " : folded
        return Array(key.utf8.prefix(keyByteCountMax))
    }

    private static func collapsingSpaces(_ text: String) -> String {
        let words = text.unicodeScalars.split { $0.properties.generalCategory == .spaceSeparator }
        return words.map { String(scalars: $0) }.joined(separator: " ")
    }
}

package enum NicknameProblem: Error, Hashable, Sendable {
    case empty
    case tooLong
    case disallowed(Unicode.Scalar)
    case stackedMarks

    package var message: String {
        switch self {
        case .empty: return "A name needs a visible character."
        case .tooLong:
            return "A name has at most \(Nickname.characterCountMax) characters and \(Nickname.byteCountMax) bytes."
        case .disallowed(let scalar):
            let digits = String(scalar.value, radix: 16, uppercase: true)
            return "A name can't contain U+\(String(repeating: "0", count: max(0, 4 - digits.count)))\(digits) here."
        case .stackedMarks: return "A character of a name has at most \(Nickname.markCountMax) combining marks."
        }
    }
}

extension Unicode.Scalar {
    /// Whether it is visible by itself.
    fileprivate var takesSpace: Bool {
        switch properties.generalCategory {
        case .nonspacingMark, .enclosingMark, .format, .spaceSeparator: false
        default: true
        }
    }
}

extension String {
    init(scalars: some Sequence<Unicode.Scalar>) {
        self.init()
        unicodeScalars.append(contentsOf: scalars)
    }

    /// Only removes the diacritics of Latin, Greek and Cyrillic. In other scripts, marks are vowels.
    var withoutAccents: String {
        let bases = ICU.normalize(self, to: .nfd).unicodeScalars.filter { $0.value < 0x300 || $0.value > 0x36F }
        return ICU.normalize(String(scalars: bases), to: .nfc)
    }
}
