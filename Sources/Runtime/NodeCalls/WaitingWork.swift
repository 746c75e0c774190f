package import Leaderboards
package import NIOCore
package import ShardEngine

/// Work that takes entries from one of several keys, and waits until one of them has some.
///
/// All is called on the shard's event loop: `take` at most once, and `finish` once, last. Clients that wait for the
/// same key are served in the order in which they began to wait.
package protocol WaitingWork: AnyObject, Sendable {
    /// The keys that it waits for, all at one place, in order of preference.
    var keys: [LeaderboardKey] { get }
    /// When the wait ends without entries; nil if never.
    var deadline: NIODeadline? { get }
    /// Whether the client has gone. May become true at any time, on any thread.
    var isGivenUp: Bool { get }

    /// Takes from a key that has entries.
    func take(from key: LeaderboardKey, on shard: Shard, into record: inout RecordBuilder)

    /// Called when what `take` did is durable; or when the time is up and it is durable that the keys were empty; or
    /// with an error.
    func finish(_ result: Result<Void, ServiceError>)
}
