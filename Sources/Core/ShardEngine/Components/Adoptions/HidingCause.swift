package import ShardModel

/// A ban or review under one key, as another key inherits it together with its player's entry.
package struct HidingCause: Hashable, FieldCoded {
    package let user: [UInt8]
    /// The id of the key that has the ban or review. Empty if it's unknown, which makes this a ban of the heir.
    package var origin = ""
    /// Empty for a ban.
    var review = ""
    /// False for a review that was kept or lifted. Heirs remember it, because a moderator can decide again.
    var hides = true

    /// Names no player. It makes Redis commands leave out hidden members although the key isn't adopted.
    package static let concealment = HidingCause(user: [], origin: "*")

    var isBan: Bool { review.isEmpty }

    func isSame(as other: HidingCause) -> Bool { origin == other.origin && review == other.review }

    package static let layout = Layout(
        Self.init(user:origin:review:hides:), .bytes(\.user), .text(\.origin), .text(\.review), .flag(\.hides))
}

extension HidingCause {
    /// A ban of unknown origin.
    package init(banOf user: [UInt8]) { self.init(user: user) }
}

extension [HidingCause] {
    package var hasOrigins: Bool { contains { !$0.origin.isEmpty } }

    /// For nodes before log revision 3.
    package var withoutOrigins: [HidingCause] { filter { $0 != .concealment }.map { HidingCause(banOf: $0.user) } }
}
