// These errors end up in log lines and in the output of commands, so each prints as plain English.

extension CheckpointStoreError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .corrupted(let reason): "corrupted data: \(reason)"
        case .noSpace(let reason): "the disk is full: \(reason)"
        case .failed(let reason): reason
        case .unknownVersion(let version): "the checkpoints have format \(version), which needs a newer version"
        }
    }
}

extension AppendError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .conflict: "another writer appended to the log first"
        case .noSpace: "the log is full"
        case .invalid(let reason): "invalid record: \(reason)"
        case .outcomeUnknown(let reason): "the record may or may not be stored: \(reason)"
        case .failed(let reason), .withdrawn(let reason): reason
        case .quarantined(let reason): "the shard is quarantined: \(reason)"
        case .closed: "the log is closed"
        }
    }
}

extension ReadError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .corrupted(let position, let reason): "the log is corrupted at position \(position): \(reason)"
        case .truncated(let first): "the log is truncated before position \(first)"
        case .newer(let shard, let position, let reason):
            "shard \(shard) has a record of a newer version at position \(position): \(reason)"
        case .failed(let reason): reason
        }
    }
}
