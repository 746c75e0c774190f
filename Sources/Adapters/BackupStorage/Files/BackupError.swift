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

/// An error sent over HTTP at the end of an incomplete stream. Numbers are never reused.
struct BackupFailure {
    enum Code: UInt64 {
        case truncated = 1
        case noCheckpoint = 2
        case damaged = 3
        case unavailable = 4
    }

    let code: Code
    let text: String

    init(_ error: any Error) {
        text = "\(error)"
        code =
            switch error as? BackupError {
            case .truncated: .truncated
            case .noCheckpoint: .noCheckpoint
            case .damaged: .damaged
            case .refused, .unavailable, .file, nil: .unavailable
            }
    }

    static func error(_ code: UInt64, of shard: ShardID?, _ text: String) -> BackupError {
        switch Code(rawValue: code) {
        case .truncated: .truncated
        case .noCheckpoint: shard.map { .noCheckpoint($0) } ?? .unavailable(text)
        case .damaged: .damaged(text.isEmpty ? "the node's data is damaged; see the node's log" : text)
        case .unavailable, nil: .unavailable(text.isEmpty ? "the node can't read its data at the moment" : text)
        }
    }
}
