package import NameRules
package import ShardModel

/// A player's new name, or nil for none. Between nodes: run user, optional run name.
package struct NameChange: FieldCoded {
    /// Has no zero byte.
    package let user: [UInt8]
    package let name: Nickname?

    package init(user: [UInt8], name: Nickname?) { (self.user, self.name) = (user, name) }

    package static let layout = Layout(Self.init, .bytes(\.user), .optional(\.name))
}

/// A change to any parts of a profile.
package struct ProfileChange: FieldCoded {
    /// Has no zero byte.
    package var user: [UInt8]
    package var setsName = false
    package var name: Nickname?
    package var fields = ProfileFields()

    package init(user: [UInt8]) { self.user = user }
    package init(user: [UInt8], name: Nickname?) { (self.user, setsName, self.name) = (user, true, name) }

    package static let layout = Layout({ Self(user: $0) }, .bytes(\.user))
        .then(.flag(\.setsName), .optional(\.name), .value(\.fields))
}

extension Nickname: ByteCoded {
    package func write(to writer: inout ByteWriter) { writer.writeRun(text) }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let text = try reader.readString()
        do { self = try Nickname(text) } catch { throw .invalid("name") }
    }
}
