package import Leaderboards

/// Why a backup can't be taken, read or restored, for the operator.
package enum BackupError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The backup, or the data that it is taken from, is damaged.
    case damaged(String)
    /// The request can't be carried out.
    case refused(String)
    /// The source can't be reached at the moment.
    case unavailable(String)
    /// A file can't be read or written.
    case file(String)
    /// The log begins after the requested position.
    case truncated
    /// No node has a checkpoint of the shard that the log continues.
    case noCheckpoint(ShardID)

    package var description: String {
        switch self {
        case .damaged(let reason), .refused(let reason), .unavailable(let reason), .file(let reason): reason
        case .truncated: "the log no longer has these records"
        case .noCheckpoint(let shard): "there is no checkpoint of shard \(shard) that the log continues"
        }
    }
}

// An error is sent over HTTP at the end of an incomplete stream. Codes are never reused.
extension BackupError {
    static func code(of error: any Error) -> UInt64 {
        switch error as? BackupError {
        case .truncated: 1
        case .noCheckpoint: 2
        case .damaged: 3
        case .refused, .unavailable, .file, nil: 4
        }
    }

    static func received(_ code: UInt64, of shard: ShardID?, _ text: String) -> BackupError {
        switch code {
        case 1: .truncated
        case 2: shard.map { .noCheckpoint($0) } ?? .unavailable(text)
        case 3: .damaged(text.isEmpty ? "the node's data is damaged; see the node's log" : text)
        default: .unavailable(text.isEmpty ? "the node can't read its data at the moment" : text)
        }
    }
}
