internal import Cryptography

/// A secret that all nodes of a cluster share, with a number to identify it.
package struct GossipKey: Sendable {
    package let id: UInt32
    let secret: SealingKey

    /// Nil unless the secret has 32 bytes.
    package init?(id: UInt32, secret: [UInt8]) {
        guard let secret = SealingKey(secret) else { return nil }
        self.id = id
        self.secret = secret
    }
}

/// The keys accepted for received datagrams, and the one used for sending.
///
/// To rotate keys without interruption: add the new key on all nodes, then let all nodes send with it, then remove the
/// old one.
package struct GossipKeyRing: Sendable {
    private let keys: [GossipKey]
    let sending: GossipKey

    package static let countMax = 8

    /// Nil if there are more than 8 keys, two have the same number, or none has the number for sending.
    package init?(_ keys: [GossipKey], sendingBy id: UInt32) {
        guard keys.count <= Self.countMax, Set(keys.map(\.id)).count == keys.count,
            let sending = keys.first(where: { $0.id == id })
        else { return nil }
        self.keys = keys
        self.sending = sending
    }

    subscript(id: UInt32) -> GossipKey? { keys.first { $0.id == id } }
}
