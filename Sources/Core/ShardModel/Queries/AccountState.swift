/// What a project's player directory knows about a guest or a login.
package struct AccountState: Hashable, FieldCoded {
    /// The player. For a linked login, this is the guest.
    package var user: [UInt8]
    /// How often the player was erased or signed out everywhere. Secrets and tokens of earlier generations are invalid.
    package var generation = 0
    /// Whether a login leads to this player.
    package var hasLogin = false
    /// The ids of the linked logins.
    package var links: [String] = []
    package var name: String?
    /// Only grows within a generation.
    package var signedOut: [DeviceID] = []

    package init(user: [UInt8]) { self.user = user }

    package static let layout = Layout(Self.init, .bytes(\.user)).then(
        .count(\.generation), .flag(\.hasLogin), .texts(\.links), .optionalText(\.name),
        // The last bytes of an answer. They are absent for an empty list, which older nodes understand.
        ByteField<Self, [DeviceID], WritableKeyPath<Self, [DeviceID]>>(\.signedOut) { writer, devices in
            if !devices.isEmpty { devices.write(to: &writer) }
        } read: { reader throws(ByteReader.Problem) in
            try reader.isAtEnd ? [] : reader.readValue()
        })
}

/// What an erasure leaves. Players who erase themselves must gain nothing by it.
package enum ErasureKind: UInt8, Sendable {
    case complete
    case keepingBans
    /// For a player who can return with a login: their seats in running tournaments stay too.
    case keepingBansAndSeats
}

// The last byte of a request. It is absent for `complete`, which older nodes understand.
extension ErasureKind: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        if self != .complete { writer.write(rawValue) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self = .complete
        if reader.isAtEnd { return }
        guard let kind = ErasureKind(rawValue: try reader.read(UInt8.self)), kind != .complete else {
            throw .invalid("kind of erasure")
        }
        self = kind
    }
}
