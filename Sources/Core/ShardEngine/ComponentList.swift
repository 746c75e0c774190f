import Leaderboards
import ShardModel

// A component is a view of its shard, so calling one costs no more than calling the shard.
extension Shard {
    package var accounts: PlayerAccounts { PlayerAccounts(shard: self) }
    package var adoptions: Adoptions { Adoptions(shard: self) }
    package var atomicSubmissions: AtomicSubmissions { AtomicSubmissions(shard: self) }
    package var attachments: Attachments { Attachments(shard: self) }
    package var bans: Bans { Bans(shard: self) }
    package var circles: Circles { Circles(shard: self) }
    package var dimensionValues: DimensionValues { DimensionValues(shard: self) }
    package var drafts: Drafts { Drafts(shard: self) }
    var erasureLog: ErasureLog { ErasureLog(shard: self) }
    package var exports: Exports { Exports(shard: self) }
    package var fences: ErasureFences { ErasureFences(shard: self) }
    package var follows: Follows { Follows(shard: self) }
    package var groups: Groups { Groups(shard: self) }
    package var idempotencyKeys: IdempotencyKeys { IdempotencyKeys(shard: self) }
    package var inboxes: Inboxes { Inboxes(shard: self) }
    package var largeSnapshots: LargeSnapshots { LargeSnapshots(shard: self) }
    package var levels: Levels { Levels(shard: self) }
    package var overall: OverallStandings { OverallStandings(shard: self) }
    package var profiles: Profiles { Profiles(shard: self) }
    package var results: Results { Results(shard: self) }
    package var reviews: Reviews { Reviews(shard: self) }
    package var runs: VerifiedRuns { VerifiedRuns(shard: self) }
    package var strikes: Strikes { Strikes(shard: self) }
    package var tickets: RunTickets { RunTickets(shard: self) }
    package var tombstones: Tombstones { Tombstones(shard: self) }
    package var tournaments: Tournaments { Tournaments(shard: self) }
    package var transactions: CrossShardTransactions { CrossShardTransactions(shard: self) }
    package var trash: Trash { Trash(shard: self) }
    package var uploads: Uploads { Uploads(shard: self) }
    package var values: RedisValues { RedisValues(shard: self) }

    // Views of the kernel itself.
    package var clearing: Clearing { Clearing(shard: self) }
    package var directory: PlayerDirectory { PlayerDirectory(shard: self) }
    package var keyspace: Keyspace { Keyspace(shard: self) }
    package var levelClearing: LevelClearing { LevelClearing(shard: self) }
    package var partialRestore: PartialRestore { PartialRestore(shard: self) }
    package var quotas: Quotas { Quotas(shard: self) }
    package var submitter: Submitter { Submitter(shard: self) }

    /// In the order in which they handle an event. A restore repeats strikes before it checks results, and an erasure
    /// keeps a player's places in results before it removes their reviews. A transaction refuses a level
    /// clear before that drops a draft.
    static let componentTypes: [any ShardComponent.Type] = [
        RedisValues.self, CrossShardTransactions.self, IdempotencyKeys.self, Uploads.self, Adoptions.self, Bans.self,
        Levels.self,
        Tournaments.self, Strikes.self, OverallStandings.self, Results.self, Groups.self, Reviews.self,
        Attachments.self,
        AtomicSubmissions.self, Drafts.self, Exports.self, Profiles.self, PlayerAccounts.self, Tombstones.self,
        ErasureLog.self,
        Trash.self, DimensionValues.self, ErasureFences.self, LargeSnapshots.self,
        Follows.self, Circles.self,
        Inboxes.self, VerifiedRuns.self, RunTickets.self,
    ]

    var components: [any ShardComponent] { Self.componentTypes.map { $0.init(shard: self) } }

    /// The tables of the kernel and the components, in their stored order.
    var tables: [any ManifestTable] {
        var tables: [any ManifestTable] = [UsageSection(shard: self), MoveSection(shard: self)]
        for case .table(let type) in Self.componentTypes.flatMap({ $0.storage }) {
            tables.append(type.init(shard: self))
        }
        return tables.sorted { $0.section < $1.section }
    }

    /// Asks all components before a season that is due closes.
    func mayClose(_ slot: Leaderboard.SeasonSlot, of leaderboard: Leaderboard, into record: inout RecordBuilder) -> Bool
    {
        Self.componentTypes.allSatisfy { $0.init(shard: self).mayClose(slot, of: leaderboard, into: &record) }
    }

    /// Asks all components before a prize is paid.
    func prizeHolds(on prize: Prize) -> PrizeHolds {
        Self.componentTypes.reduce([]) { $0.union($1.init(shard: self).holds(on: prize)) }
    }

    /// Puts an event to all components, which may refuse it.
    func propose(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        for type in Self.componentTypes { try type.init(shard: self).handle(event, into: &record) }
    }

    /// The same for an event that can't be refused.
    func broadcast(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        do { try propose(event, into: &record) } catch { preconditionFailure("a component has refused with \(error)") }
    }
}

extension Leaderboard {
    /// Lets the shard find its waiting runs. Call this when they have changed, and when it gets a key.
    func listBacklog(in shard: Shard) {
        if hasRunNotes { shard.runs.updateList(key, hasBacklog: runTally.waitingCount > 0) }
    }
}

/// The state that components keep outside leaderboards. Only the component of the same name uses a property.
struct ComponentStates: ~Copyable {
    var idempotencyKeys: IdempotencyKeys.State
    var uploads: UploadTable
    var values = RedisValues.State()
    var dimensionValues: [UInt32: DimensionValues.Sweep] = [:]
    var strikes: [ScoreWatch] = []
    var exports: [FrozenRanking] = []
    var fences = ErasureFences.State()
    var largeSnapshots = LargeSnapshots.State()
    var overall = OverallStandings.State()
    var reviews = Reviews.State()
    /// The leaderboards that may have waiting runs.
    var runs: Set<LeaderboardKey> = []
    var adoptions = Adoptions.State()
    var atomicSubmissions = AtomicSubmissions.State()
    var transactions: [[UInt8]] = []

    init(_ settings: ShardSettings) {
        idempotencyKeys = .init(
            requests: RequestTable(horizon: settings.requestHorizon, countMax: settings.requestCountMax))
        uploads = UploadTable(horizon: settings.requestHorizon, capacity: settings.uploadCountMax)
    }
}
