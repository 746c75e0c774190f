package import Leaderboards

/// One of a player's devices, identified by the time at which it signed in.
package struct DeviceID: Hashable, FieldCoded {
    /// The device that created a guest. Nothing has recorded its time.
    package static let first = DeviceID(time: Timestamp(milliseconds: 0))

    package let time: Timestamp

    package init(time: Timestamp) { self.time = time }

    package var text: String { self == .first ? "first" : String(time.milliseconds) }

    package static let layout = Layout(Self.init, .time(\.time))
}

package struct Device: Hashable, FieldCoded {
    package let id: DeviceID
    /// Whether it signed in with a login.
    package let hasLogin: Bool
    package var isSignedOut = false

    package init(_ id: DeviceID, hasLogin: Bool = false) { (self.id, self.hasLogin) = (id, hasLogin) }

    package var signedInAt: Timestamp? { id == .first ? nil : id.time }

    package static let layout = Layout(Self.init, .value(\.id), .flag(\.hasLogin)).then(.flag(\.isSignedOut))
}

/// A key that signs a project's device secrets.
package struct DeviceKey: Hashable, FieldCoded {
    /// Identifies the key. Nil for the project's original one.
    package let createdAt: Timestamp?
    package let bytes: [UInt8]

    package init(createdAt: Timestamp?, bytes: [UInt8]) { (self.createdAt, self.bytes) = (createdAt, bytes) }

    package func isOlder(than other: DeviceKey) -> Bool {
        createdAt?.milliseconds ?? .min < other.createdAt?.milliseconds ?? .min
    }

    package static let layout = Layout(Self.init, .optionalTime(\.createdAt), .bytes(\.bytes))
}
