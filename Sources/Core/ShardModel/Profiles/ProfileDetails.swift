/// The parts of a profile besides the name. Immutable, and a class so that an `Entry` grows by only one word.
package final class ProfileDetails: Hashable, Sendable {
    package static let avatarByteCountMax = 64
    package static let tagCharacterCountMax = 8
    /// All that others see of an anonymous player.
    package static let anonymous = ProfileDetails(ProfileFields(isAnonymous: true))

    package let fields: ProfileFields

    package init(_ fields: ProfileFields) { self.fields = fields }

    package var isAnonymous: Bool { fields.isAnonymous == true }

    package static func == (left: ProfileDetails, right: ProfileDetails) -> Bool { left.fields == right.fields }
    package func hash(into hasher: inout Hasher) { hasher.combine(fields) }
}

/// The stored details of a profile, or a change to them. In a change, nil keeps a field and "" or false removes it.
package struct ProfileFields: Hashable, FieldCoded {
    package var country: String?
    package var avatar: String?
    package var tag: String?
    package var isAnonymous: Bool?

    package init(country: String? = nil, avatar: String? = nil, tag: String? = nil, isAnonymous: Bool? = nil) {
        (self.country, self.avatar, self.tag, self.isAnonymous) = (country, avatar, tag, isAnonymous)
    }

    package var isEmpty: Bool { self == Self() }

    package func applying(_ change: Self) -> Self {
        func text(_ path: KeyPath<Self, String?>) -> String? {
            change[keyPath: path] == "" ? nil : change[keyPath: path] ?? self[keyPath: path]
        }
        return Self(
            country: text(\.country), avatar: text(\.avatar), tag: text(\.tag),
            isAnonymous: (change.isAnonymous ?? isAnonymous) == true ? true : nil)
    }

    package static let layout = Layout(
        { Self(country: $0, avatar: $1, tag: $2, isAnonymous: $3) }, .optionalText(\.country),
        .optionalText(\.avatar), .optionalText(\.tag), .optional(\.isAnonymous, of: .flag(\.self)))
}

/// What is shown beside a player's ID.
package struct Appearance: Hashable, Sendable {
    package static let anonymous = Appearance(name: "Anonymous", details: .anonymous)

    package var name: String?
    package var details: ProfileDetails?

    package init(name: String? = nil, details: ProfileDetails? = nil) { (self.name, self.details) = (name, details) }

    package var isAnonymous: Bool { details?.isAnonymous == true }
}
