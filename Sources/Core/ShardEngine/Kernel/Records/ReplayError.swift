package import ShardModel

/// Why a record can't be applied. Unless it's from a newer version, the data is damaged or the code isn't
/// deterministic: the shard must not be used.
package enum ReplayError: Error, Hashable, Sendable {
    /// The bytes are damaged.
    case malformed(ByteReader.Problem)
    /// An operation that this version doesn't support.
    case unknownOperation(UInt8)
    /// A payload version that this version doesn't support.
    case unknownPayload(UInt8)
    case unknownLeaderboard(UInt32)
    /// The checkpoint that the record builds on can't be read.
    case unreadableCheckpoint(LoadError)
    /// The operation had a different outcome than the recorded one.
    case outcomeDiffers(String)
    /// The record doesn't follow the previous one.
    case outOfOrder(String)

    init(_ error: any Error) {
        self = error as? ReplayError ?? .malformed(error as? ByteReader.Problem ?? .invalid("\(error)"))
    }

    /// The record was written by a newer version, and isn't damaged.
    package var isOfNewerVersion: Bool {
        switch self {
        case .unknownOperation, .unknownPayload: true
        case .malformed, .unknownLeaderboard, .unreadableCheckpoint, .outcomeDiffers, .outOfOrder: false
        }
    }
}
