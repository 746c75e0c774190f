import Tenancy

/// A code that a player types on a second device: 60 random bits in Crockford's base 32.
struct TransferCode {
    private static let alphabet = Array("0123456789ABCDEFGHJKMNPQRSTVWXYZ")
    private static let lookalikes: [Character: Character] = ["O": "0", "I": "1", "L": "1"]
    private static let length = 12

    private let letters: [Character]

    init() { letters = (0..<Self.length).compactMap { _ in Self.alphabet.randomElement() } }

    /// Ignores case, hyphens and spaces.
    init?(typed text: String) {
        let kept: String = text.uppercased().filter { $0 != "-" && !$0.isWhitespace }
        guard kept.count == Self.length else { return nil }
        letters = kept.map { Self.lookalikes[$0] ?? $0 }
    }

    /// Such as `7K3M-9QXA-2BCD`.
    var text: String { "\(String(letters[..<4]))-\(String(letters[4..<8]))-\(String(letters[8...]))" }

    /// Keyed with the pepper, so that readers of the log can't search for the code.
    func digest(by gatekeeper: Gatekeeper) -> [UInt8] { digests(by: gatekeeper)[0] }

    /// The code may be from before a rotation of the pepper.
    func digests(by gatekeeper: Gatekeeper) -> [[UInt8]] { gatekeeper.storedDigests(of: "transfer code \(text)") }
}
