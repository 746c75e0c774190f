package import ShardModel

/// Why a node didn't do what it was asked.
package enum ServiceError: Error, Sendable, Hashable, CustomStringConvertible {
    /// The command is valid but can't be done. Nothing changed; the same command will be refused again.
    case refused(Refusal)
    /// Too many requests are waiting. Nothing changed; try again after this many seconds.
    case overloaded(retryAfter: Int)
    /// The node is starting, stopping, or has lost its log. Nothing changed; try again later.
    case unavailable(String, retryAfter: Int)
    /// The log failed during the command: it may or may not have taken effect. Repeat it with its request key.
    case outcomeUnknown(String)
    /// The disk is full: reads work, writes don't. Nothing changed.
    case noSpace
    /// Another node owns the shard, or none does. Nothing changed; ask that node, or try again if none is named.
    case moved(to: UInt64?)
    /// Stored data is damaged. The shard isn't served until an operator has looked.
    case corrupted(String)

    /// The node is shutting down. Nothing changed; another node may take over.
    package static let stopping = ServiceError.unavailable(stoppingReason, retryAfter: 2)
    package static let stoppingReason = "the node is stopping"

    package static let starting = ServiceError.unavailable("the node is starting", retryAfter: 1)

    /// The shard has other keys than the caller thinks. Nothing changed; ask again with a newer layout.
    package static let divided = ServiceError.unavailable("the shard is being divided", retryAfter: 1)
    /// Nothing changed; ask again when the new home is known.
    package static let homeMoved = ServiceError.unavailable(
        "the leaderboard is moving to another region", retryAfter: 1)

    /// The node that was asked has an older version, which doesn't know the call. Nothing changed.
    package static let unknownOperation = ServiceError.unavailable(
        "the other node has an older version, which doesn't support this call", retryAfter: 5)

    /// What `decodeRequest` throws on a node whose older rules refuse a player's name. Nothing changed.
    package static let unreadableName = ServiceError.unavailable(
        "a request of another node can't be read: invalid(\"name\")", retryAfter: 1)
}

extension ServiceError {
    /// Whether the command may be in the log nevertheless.
    package var mayHaveHappened: Bool {
        switch self {
        case .outcomeUnknown, .corrupted: true
        case .refused, .overloaded, .unavailable, .noSpace, .moved: false
        }
    }

    /// Whether it is no use to ask again, here or elsewhere.
    ///
    /// - Parameter isRepeatable: doing it twice is the same as doing it once
    package func isFinal(isRepeatable: Bool) -> Bool {
        switch self {
        case .refused, .overloaded, .noSpace, .corrupted: true
        case .outcomeUnknown: !isRepeatable
        case .unavailable, .moved: false
        }
    }

    /// Whether another node may give another answer.
    package var isRouted: Bool {
        if case .moved = self { true } else { false }
    }

    var isRefusal: Bool { if case .refused = self { true } else { false } }
    var isUnknownLeaderboard: Bool { self == .refused(.unknownLeaderboard) }

    package var description: String { text }

    /// Text for people.
    package var text: String {
        switch self {
        case .refused(let refusal): "refused: \(refusal)"
        case .overloaded: "the node is overloaded"
        case .unavailable(let reason, _), .outcomeUnknown(let reason), .corrupted(let reason): reason
        case .noSpace: "the disk is full"
        case .moved(let owner): owner.map { "node \($0) owns it" } ?? "no node owns it"
        }
    }
}

/// A node's standing: whether clients should use it, and if not, why. See `NodeStanding`.
package enum Readiness: Sendable, Hashable {
    case starting(String)
    case ready
    /// The other nodes may be serving, but this one can't work with them.
    case cutOff(String)
    /// Another installation has been restored from this one's backup, and has taken its place.
    case replaced(String)
    /// It is a copy of a node that is still running.
    case duplicate(String)
    case stopping
    case failed(String)
}

extension Readiness {
    /// Text for people.
    package var text: String {
        switch self {
        case .ready: "ready"
        case .starting(let what): "starting: \(what)"
        case .cutOff(let reason): "cut off: \(reason)"
        case .replaced(let reason): "replaced: \(reason)"
        case .duplicate(let reason): "a duplicate: \(reason)"
        case .stopping: "stopping"
        case .failed(let reason): "failed: \(reason)"
        }
    }

    /// Whether another installation decides who wins. A prize that was claimed here could be claimed there again.
    package var isSuperseded: Bool {
        switch self {
        case .replaced, .duplicate: true
        case .starting, .ready, .cutOff, .stopping, .failed: false
        }
    }

    package var isStarting: Bool { if case .starting = self { true } else { false } }
}
