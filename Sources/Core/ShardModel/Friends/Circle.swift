package import Leaderboards

/// 64 random bits, written as 16 hexadecimal digits.
package struct CircleID: Hashable, FieldCoded {
    private let bits: UInt64

    package init(random: UInt64) { bits = random }

    package init?(_ text: some StringProtocol) {
        guard let bits = UInt64(text, radix: 16), CircleID(random: bits).text == text else { return nil }
        self.bits = bits
    }

    package var text: String {
        let digits = String(bits, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }

    package static let layout = Layout(Self.init(random:), .fixed(\.bits))
}

/// A private group of players, as one caller sees it.
package struct Circle: Hashable, FieldCoded {
    package static let memberCountMax = 500
    package static let countMaxPerPlayer = 20

    package let id: CircleID
    package let name: String
    package let code: InvitationCode
    package let createdAt: Timestamp
    /// Nil if they are hidden from the caller.
    package var owner: Contact?
    package var memberCount = 0
    /// In the order in which they joined. Empty in a list of a player's circles.
    package var members: [Contact] = []

    package init(id: CircleID, name: String, code: InvitationCode, createdAt: Timestamp) {
        (self.id, self.name, self.code, self.createdAt) = (id, name, code, createdAt)
    }

    package static let layout = Layout(Self.init, .value(\.id), .text(\.name), .value(\.code), .time(\.createdAt))
        .then(.optional(\.owner), .count(\.memberCount), .value(\.members))
}
