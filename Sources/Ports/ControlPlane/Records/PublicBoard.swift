/// A leaderboard that everybody may look at, at `/b/` and its slug.
package struct PublicBoard: Hashable, Sendable {
    /// 1 to 64 of `a-z 0-9 -`. No two boards of an installation have the same.
    package var slug: String
    package var leaderboard: String
    /// Nil for the leaderboard's id.
    package var title: String?
    /// A window's name, or `all-time`. Nil for the leaderboard's first window.
    package var window: String?
    /// A dimension and its value, as in `track:harbour`. Nil for all players.
    package var dimension: String?
    /// 1 to 100.
    package var rows = 10
    /// The ground of the page, as `#0f3d2e`. Text on it is made readable.
    package var colour: String?
    /// What stands out on it.
    package var accent: String?

    package init(slug: String, leaderboard: String) {
        self.slug = slug
        self.leaderboard = leaderboard
    }

    package static let slugByteCountMax = 64
    package static let rowsAccepted = 1...100
    package static let defaultColour = "#0f3d2e"
    package static let defaultAccent = "#ece45f"

    /// The two parts of `dimension`.
    package var filter: (dimension: String, value: String)? {
        guard let dimension, let colon = dimension.firstIndex(of: ":") else { return nil }
        return (String(dimension[..<colon]), String(dimension[colon...].dropFirst()))
    }

    package static func isSlug(_ text: some StringProtocol) -> Bool {
        1...slugByteCountMax ~= text.utf8.count
            && text.allSatisfy { $0.isASCII && ($0.isLowercase || $0.isNumber || $0 == "-") }
    }

    /// `#` and six hexadecimal digits.
    package static func isColour(_ text: String) -> Bool {
        text.utf8.count == 7 && text.utf8.first == UInt8(ascii: "#") && UInt32(text.dropFirst(), radix: 16) != nil
            && text.utf8.dropFirst().first != UInt8(ascii: "+") && text.utf8.dropFirst().first != UInt8(ascii: "-")
    }
}

extension PublicBoard: Codable {
    package init(from decoder: any Decoder) throws {
        let members = try decoder.container(keyedBy: CodingKeys.self)
        slug = try members.decode(String.self, forKey: .slug)
        leaderboard = try members.decode(String.self, forKey: .leaderboard)
        title = try members.decodeIfPresent(String.self, forKey: .title)
        window = try members.decodeIfPresent(String.self, forKey: .window)
        dimension = try members.decodeIfPresent(String.self, forKey: .dimension)
        rows = try members.decodeIfPresent(Int.self, forKey: .rows) ?? 10
        colour = try members.decodeIfPresent(String.self, forKey: .colour)
        accent = try members.decodeIfPresent(String.self, forKey: .accent)
    }
}
