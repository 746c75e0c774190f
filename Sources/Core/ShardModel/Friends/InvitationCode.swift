/// A friend code or a circle's code: 50 random bits, written in Crockford's base 32.
package struct InvitationCode: Hashable, FieldCoded {
    private static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")
    private static let lookalikes: [Character: Character] = ["O": "0", "I": "1", "L": "1"]
    private static let length = 10

    private let bits: UInt64

    package init(random: UInt64) { bits = random % (1 << UInt64(5 * Self.length)) }

    /// Ignores case, hyphens and spaces.
    package init?(typed text: String) {
        guard text.utf8.count <= 64 else { return nil }
        let letters: String = text.uppercased().filter { $0 != "-" && !$0.isWhitespace }
        let digits = letters.compactMap { Self.alphabet.firstIndex(of: Self.lookalikes[$0] ?? $0) }
        guard letters.count == Self.length, digits.count == Self.length else { return nil }
        bits = digits.reduce(0) { $0 << 5 | UInt64($1) }
    }

    /// Such as `7K3M9-QXA2B`.
    package var text: String {
        let letters = (0..<Self.length).reversed().map { Self.alphabet[Int(bits >> UInt64(5 * $0)) % 32] }
        return "\(String(letters[..<5]))-\(String(letters[5...]))"
    }

    package static let layout = Layout(Self.init(random:), .fixed(\.bits))
}

package struct FriendCode: Hashable, FieldCoded {
    /// Keeps a leaked code from filling its owner's list.
    package static let useCountMax = 50

    package let code: InvitationCode
    package var usesLeft = useCountMax

    package init(_ code: InvitationCode) { self.code = code }

    package static let layout = Layout(Self.init(_:), .value(\.code)).then(.count(\.usesLeft))
}
