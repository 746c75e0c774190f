/// One of a player's lists of other players. Stored, so never reuse a number.
package enum ContactList: UInt8, CaseIterable, Sendable {
    case following, followers, blocked, blockedBy

    /// For the lists that `isOwn`. The others have no limit.
    package static let countMax = 500

    /// Whether the player chooses who is in it.
    package var isOwn: Bool { self == .following || self == .blocked }

    /// The list in which the others have this player.
    package var reverse: ContactList {
        switch self {
        case .following: .followers
        case .followers: .following
        case .blocked: .blockedBy
        case .blockedBy: .blocked
        }
    }
}

/// A player in a `ContactList` or a circle.
package struct Contact: Hashable, FieldCoded {
    /// Orders the list, and identifies an anonymous player in it.
    package let number: UInt32
    package let user: [UInt8]

    package init(number: UInt32, user: [UInt8]) { (self.number, self.user) = (number, user) }

    package static let layout = Layout(Self.init, .varint(\.number), .bytes(\.user))
}

/// Names a `Contact`.
package enum ContactReference: Hashable, ByteCoded {
    case user([UInt8])
    case number(UInt32)

    package func write(to writer: inout ByteWriter) {
        switch self {
        case .user(let user):
            writer.write(flag: true)
            writer.writeRun(user)
        case .number(let number):
            writer.write(flag: false)
            writer.write(number)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self = try reader.readFlag() ? .user(reader.readArray()) : .number(reader.read())
    }
}
