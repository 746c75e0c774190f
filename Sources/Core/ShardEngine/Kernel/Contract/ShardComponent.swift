import Leaderboards
import ShardModel

/// One kind of state in a shard, with the commands that change it.
///
/// A component is a view of its shard, so calling one costs no more than calling the shard.
///
/// The requirements have no default implementations, and `handle` must switch without `default`. So a new component
/// decides about every operation, and a new operation is put to every component.
protocol ShardComponent: SendableMetatype {
    /// Decides what checkpoints, recovery, splits and moves do with the state.
    static var storage: [ComponentStorage] { get }
    static var payer: Payer { get }

    init(shard: Shard)

    /// Runs on the shard's owner, so every change must be logged.
    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal)
    /// May this season close? Asked of a leaderboard or level whose closing is due.
    ///
    /// A component that says no must log a later closing, or name what it lacks in its `TimedWork`. Otherwise it is
    /// asked again at once.
    func mayClose(_ slot: Leaderboard.SeasonSlot, of leaderboard: Leaderboard, into record: inout RecordBuilder) -> Bool

    /// May this prize be paid? Empty if the component has no objection.
    ///
    /// Asked before a result is announced, and for each claim. When a hold ends, call `Leaderboard.recheck`.
    func holds(on prize: Prize) -> PrizeHolds

    /// Adds what a leaderboard, one of its levels or a sorted set has about a player.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData)
}

/// The components of a shard, as the kernel sees them.
protocol ComponentList {
    /// In the order in which they handle an event.
    static var all: [any ShardComponent.Type] { get }

    /// In the order of their steps.
    static func timedWork(of kind: KeyKind) -> [any TimedWork.Type]
}

enum ComponentStorage {
    /// Notes of a leaderboard or of the player directory, which are stored, moved, deleted, restored and purged with it.
    ///
    /// Lists the letters of their keys, each with the type that validates its values. Never reuse a letter.
    case notes(KeyValuePairs<Unicode.Scalar, (any ByteCoded.Type)?>)
    /// Keys of its own, which follow `KeyKind.policy`.
    case keys(KeyKind)
    case table(any ManifestTable.Type)
    /// Only the shard's owner has it. Callers start again after a recovery or a move.
    case memory
}

/// Who pays for a component's bytes.
enum Payer {
    /// They count as stored bytes of the project that has the key, on behalf of the player whom they name.
    case player
    /// The same, but they belong to no player.
    case project
    /// They count towards no quota, and each project has a fixed allowance.
    case allowance
}

/// An operation on more than one kind of state. Throwing refuses a creation, redefinition, re-ranking, undeletion,
/// retirement, level clear or purge, and keeps what earlier components have logged. The others can't be refused.
enum LifecycleEvent {
    /// A leaderboard is about to be created, possibly with the id of a deleted one.
    case creation(LeaderboardKey)
    /// A leaderboard is about to get another definition with the same order.
    case redefinition(Leaderboard, LeaderboardDefinition)
    /// A leaderboard is about to exchange its rankings with those of its draft.
    case reranking(Leaderboard, LeaderboardDefinition)
    /// A leaderboard has gone into the trash, or is about to be discarded.
    case deletion(Leaderboard)
    /// A leaderboard is about to leave the trash.
    case undeletion(Leaderboard, DeletedLeaderboard)
    /// A leaderboard from a backup must honour what has happened since. The shard is that of the backup.
    case partialRestore(Reconciliation)
    case erasure(PlayerErasure)
    /// The player has asked for it, so it must not undo moderation or renew their attempts.
    case selfErasure(PlayerErasure)
    /// The last step of both, for state outside leaderboards.
    case projectErasure(ProjectErasure)
    /// A season of a leaderboard or level has just closed. The slot is as it was before.
    case closing(Leaderboard, Leaderboard.SeasonSlot, wasBackfill: Bool)
    /// An entry was set or removed regardless of its scores, as by a strike. Not sent for the rankings of a draft.
    case rewrite(Leaderboard, user: [UInt8], SeasonName?)
    /// A level is about to be retired, or brought back.
    case retirement(Leaderboard)
    /// A level is about to lose its entries in all open rankings.
    case levelClear(Leaderboard, LevelName)
    /// All keys of a deleted project are gone. Repeated until no component logs anything.
    case purge(project: String)
}

/// A change that a component leaves to a later point of the same step.
typealias DeferredChange = (inout RecordBuilder) -> Void
