package import Leaderboards

/// Gives events and moderation to the sorted sets whose keys match a pattern, including those created later.
package struct SetAdoption: Hashable, Sendable {
    /// A key, in which each `*` stands for any text.
    package let pattern: String
    /// Which score is better, for events and rules.
    package let order: Column.Order
    package let rules: [ReviewRule]

    /// For each project.
    package static let countMax = 100
    private static let keyByteCountMax = 255
    private static let star = UInt8(ascii: "*")

    package init(pattern: String, order: Column.Order = .descending, rules: [ReviewRule] = []) {
        (self.pattern, self.order, self.rules) = (pattern, order, rules)
    }

    /// The score as the rules see it.
    package var column: Column { Column(name: "score", type: .decimal, order: order, operator: .latest) }

    /// Nil if the pattern is valid.
    package var problem: String? {
        if !Self.isAdoptable(pattern) {
            return "A pattern has 1 to \(Self.keyByteCountMax) bytes of text, without control characters."
        }
        let isGlob = pattern.utf8.contains { "?[\\".utf8.contains($0) }
        return isGlob ? "The only wildcard is *. Use it in place of ?, [ and \\." : nil
    }

    /// Events name their key as text. The byte 0xF4 begins the escapes of binary and internal keys.
    fileprivate static func isAdoptable(_ id: String) -> Bool {
        1...keyByteCountMax ~= id.utf8.count && id.utf8.allSatisfy { $0 >= 0x20 && $0 != 0x7F && $0 != 0xF4 }
            && LeaderboardKey.database(of: id.utf8) == 0
    }

    fileprivate var literalCount: Int { pattern.utf8.count { $0 != Self.star } }

    fileprivate func matches(_ id: String) -> Bool {
        var (wanted, rest) = (pattern.utf8[...], id.utf8[...])
        var retry: (wanted: Substring.UTF8View, rest: Substring.UTF8View)?
        while let byte = rest.first {
            if wanted.first == Self.star {
                wanted = wanted.dropFirst()
                retry = (wanted, rest)
            } else if wanted.first == byte {
                (wanted, rest) = (wanted.dropFirst(), rest.dropFirst())
            } else {
                guard let last = retry else { return false }
                (wanted, rest) = (last.wanted, last.rest.dropFirst())
                retry = (wanted, rest)
            }
        }
        return wanted.allSatisfy { $0 == Self.star }
    }
}

extension [SetAdoption] {
    /// The most specific one that matches a key, and the first of equally specific ones.
    package func adoption(of id: String) -> SetAdoption? {
        guard !isEmpty, SetAdoption.isAdoptable(id) else { return nil }
        return lazy.filter { $0.matches(id) }.min {
            (-$0.literalCount, $0.pattern.utf8.count) < (-$1.literalCount, $1.pattern.utf8.count)
        }
    }
}

// An adoption: run pattern, u8 1 if lower scores are better, the list of rules.
extension SetAdoption: FieldCoded {
    private var isAscending: Bool { order == .ascending }

    package static let layout = Layout(
        { Self(pattern: $0, order: $1 ? .ascending : .descending, rules: $2) }, .text(\.pattern), .flag(\.isAscending),
        .value(\.rules))
}
