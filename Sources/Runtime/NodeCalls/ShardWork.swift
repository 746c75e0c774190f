package import Leaderboards
package import ShardEngine

/// Commands for one shard, called on the shard's event loop without a task: a pipeline's commands for one place.
///
/// A task costs a microsecond and more before a command does anything. Work is called instead: first `missing`, then
/// `run`, and `finish` once.
package protocol ShardWork: AnyObject, Sendable {
    /// The project that it belongs to, and roughly how many commands it is worth: a project that asks for much waits
    /// for its turn.
    var project: String { get }
    var cost: Int { get }

    /// Its name in the slow log, asked after `run`. Never a key, a member or an argument.
    var operation: String { get }

    /// Whether it runs within its event loop's `TimeSlice`.
    var isBulk: Bool { get }

    /// Whether `run` may change something.
    var isChanging: Bool { get }

    /// How many commands of a Redis pipeline it has. Zero for other work.
    var pipelinedCount: Int { get }

    /// Roughly what it adds to the log, if its client should rather retry than wait behind much more of its project.
    /// Otherwise zero: refusing part of a pipeline would leave a hole in it.
    var refusableByteCount: Int { get }

    /// Accepted age of what it reads; nil if that must be fresh.
    var ageMax: Duration? { get }

    /// The only leaderboard that `run` looks at; nil if there are others. If nothing is changed, the answer then waits for
    /// that one's changes only.
    var looksAt: LeaderboardKey? { get }

    /// Whether `run` may look at such a leaderboard. Asked only in shards that have given one to another region, or have held keys.
    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool

    /// Whose holds on keys it doesn't wait for.
    var holder: UInt64? { get }

    /// Whether its holder has stopped waiting for keys.
    var endsHoldersWait: Bool { get }

    /// Whether it needs what only the owner's memory has, although it changes nothing.
    var isForOwner: Bool { get }

    /// False if its result needn't be durable.
    var waitsForLog: Bool { get }

    /// For one of many small pieces of work for different shards: the scan place of the value that it reads first. Such
    /// work waits until the event loop has taken all requests, and then runs in groups whose cache misses overlap.
    var scatteredValue: UInt64? { get }

    /// Called shortly before such work runs.
    func prefetch()

    /// What `run` needs and isn't in memory.
    func missing(in shard: Shard) -> [MissingPiece]

    /// Runs it in one step. After a `TimeSlice.pause`, it may be called again to continue in the same record.
    func run(_ step: ShardStep, into record: inout RecordBuilder)

    /// Called once, last: when what `run` changed and read is durable, with the position up to which the log has it, or with
    /// the error if it didn't run or its changes were lost.
    func finish(_ result: Result<LogPosition, ServiceError>)
}

extension ShardWork {
    package var operation: String { isChanging ? "write" : "read" }
    package var isBulk: Bool { false }
    package var pipelinedCount: Int { 0 }
    package var refusableByteCount: Int { 0 }
    package var ageMax: Duration? { nil }
    package var looksAt: LeaderboardKey? { nil }
    package var scatteredValue: UInt64? { nil }
    package func prefetch() {}
    package var holder: UInt64? { nil }
    package var endsHoldersWait: Bool { false }
    package var isForOwner: Bool { false }
    package var waitsForLog: Bool { true }
    package func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { looksAt.map(isMeant) ?? false }
}

/// The shard that work runs on.
package struct ShardStep {
    package let shard: Shard
    /// A random number.
    package let seed: UInt64
    /// Nil if the work can't pause.
    package let slice: TimeSlice?
    /// Clients that wait for entries; nil if there are none.
    private let waiting: (any BlockedClients)?

    package init(shard: Shard, seed: UInt64, waiting: (any BlockedClients)?, slice: TimeSlice? = nil) {
        self.slice = slice
        self.shard = shard
        self.seed = seed
        self.waiting = waiting
    }

    /// Whether clients wait for entries. They are served after each command.
    package var hasBlockedClients: Bool { waiting != nil }

    /// Serves them. Work of several commands calls this between commands.
    package func commandEnded(_ record: inout RecordBuilder) { waiting?.serve(shard, into: &record) }
}

/// Clients that wait until one of their keys has entries.
package protocol BlockedClients: AnyObject {
    /// Serves those whose keys have some now.
    func serve(_ shard: Shard, into record: inout RecordBuilder)
}
