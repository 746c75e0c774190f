import ControlPlane
import EventHistories
import Leaderboards
import NodeCalls
import ShardModel

extension Error {
    /// The reason for an operator, without the names of Swift's types and cases.
    package var plainText: String {
        switch self as any Error {
        case ServiceError.refused(.invalidDefinition(let problems)): problems.map(\.message).joined(separator: " ")
        case ServiceError.refused(.limitReached(let what, let limit)): "at most \(limit) \(what) are allowed"
        case ServiceError.refused(.objection(.busy)): "a transaction holds the leaderboard"
        case let error as ServiceError: error.text
        case let error as FeedError: error.reason
        case ControlError.unavailable(let reason), ControlError.failed(let reason): reason
        default: "\(self)"
        }
    }

    /// Whether a database that all projects share is unavailable.
    var isOutage: Bool {
        switch self as any Error {
        case FeedError.unavailable, ControlError.unavailable: true
        default: false
        }
    }
}
