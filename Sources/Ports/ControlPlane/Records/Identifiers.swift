import Leaderboards

/// The id of a record: 1 to 64 of `a–z 0–9 _ -`. Never reused.
package protocol RecordID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// Prefix of ids that Laurel generates.
    static var prefix: String { get }
    /// What an id may end with, beyond those characters.
    static var ending: String { get }
    var text: String { get }
    init(unchecked text: String)
}

extension RecordID {
    package static var byteCountMax: Int { 64 }
    package static var ending: String { "" }

    /// Nil unless the text is a valid id.
    package init?(_ text: some StringProtocol) {
        let stem = text.utf8.dropLast(
            text.utf8.reversed().starts(with: Self.ending.utf8.reversed()) ? Self.ending.utf8.count : 0)
        let isLowerCaseName = stem.allSatisfy { $0.isNameByte && !(UInt8(ascii: "A")...UInt8(ascii: "Z") ~= $0) }
        guard text.utf8.count <= Self.byteCountMax, !stem.isEmpty, isLowerCaseName else { return nil }
        self.init(unchecked: String(text))
    }

    /// A new id: the prefix and 80 random bits in base 32.
    ///
    /// - Parameter random: 10 bytes
    package init(random: [UInt8]) {
        precondition(random.count == 10)
        var text = Self.prefix
        for group in stride(from: 0, to: 10, by: 5) {
            let number = random[group..<group + 5].reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
            for digit in 0..<8 {
                text.unicodeScalars.append(Unicode.Scalar(base32[Int(number >> (35 - 5 * digit) & 31)]))
            }
        }
        self.init(unchecked: text)
    }

    package static func < (left: Self, right: Self) -> Bool { left.text < right.text }
    package var description: String { text }

    package init(from decoder: any Decoder) throws {
        self.init(unchecked: try decoder.singleValueContainer().decode(String.self))
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(text)
    }
}

private let base32 = Array("0123456789abcdefghjkmnpqrstvwxyz".utf8)

package struct TenantID: RecordID {
    package static let prefix = "ten_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}

package struct ProjectID: RecordID {
    package static let prefix = "prj_"
    package static let ending = LeaderboardKey.togetherEnding
    package let text: String
    package init(unchecked text: String) { self.text = text }
}

package struct MemberID: RecordID {
    package static let prefix = "mem_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}

package struct KeyID: RecordID {
    package static let prefix = "key_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}

/// Id of a member's token.
package struct TokenID: RecordID {
    package static let prefix = "tok_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}

/// Id of a webhook's endpoint.
package struct EndpointID: RecordID {
    package static let prefix = "end_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}

package struct PlanID: RecordID {
    package static let prefix = "plan_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}
