/// One piece of a shard's checkpoints. The store adds the shard to its key.
package struct StoredPiece: Hashable, Sendable {
    /// Stored, so never reuse a number.
    package enum Kind: UInt8, Sendable {
        case leaderboardManifest = 2
        case entryChunk = 3
        case memberChunk = 4
    }

    package let kind: Kind
    package let serial: UInt64

    package init(kind: Kind, serial: UInt64) {
        self.kind = kind
        self.serial = serial
    }
}
