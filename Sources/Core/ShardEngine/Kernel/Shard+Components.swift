import Leaderboards
import ShardModel

// A component is a view of its shard, so calling one costs no more than calling the shard.
extension Shard {
    package var accounts: PlayerAccounts { PlayerAccounts(shard: self) }
    package var adoptions: Adoptions { Adoptions(shard: self) }
    package var atomicSubmissions: AtomicSubmissions { AtomicSubmissions(shard: self) }
    package var attachments: Attachments { Attachments(shard: self) }
    package var bans: Bans { Bans(shard: self) }
    package var drafts: Drafts { Drafts(shard: self) }
    var erasureLog: ErasureLog { ErasureLog(shard: self) }
    package var exports: Exports { Exports(shard: self) }
    package var groups: Groups { Groups(shard: self) }
    package var idempotencyKeys: IdempotencyKeys { IdempotencyKeys(shard: self) }
    package var profiles: Profiles { Profiles(shard: self) }
    package var results: Results { Results(shard: self) }
    package var reviews: Reviews { Reviews(shard: self) }
    package var strikes: Strikes { Strikes(shard: self) }
    package var tombstones: Tombstones { Tombstones(shard: self) }
    package var tournaments: Tournaments { Tournaments(shard: self) }
    package var transactions: CrossShardTransactions { CrossShardTransactions(shard: self) }
    package var trash: Trash { Trash(shard: self) }
    var uploads: Uploads { Uploads(shard: self) }
    package var values: RedisValues { RedisValues(shard: self) }

    // Views of the kernel itself.
    package var directory: PlayerDirectory { PlayerDirectory(shard: self) }
    package var keyspace: Keyspace { Keyspace(shard: self) }
    package var partialRestore: PartialRestore { PartialRestore(shard: self) }
    package var quotas: Quotas { Quotas(shard: self) }
}

/// The state that components keep outside leaderboards. Only the component of the same name uses a property.
struct ComponentStates: ~Copyable {
    var idempotencyKeys: IdempotencyKeys.State
    var uploads: UploadTable
    var values = RedisValues.State()
    var strikes: [ScoreWatch] = []
    var exports: [FrozenRanking] = []
    var reviews = Reviews.State()
    var atomicSubmissions: [OverduePromise] = []
    var transactions: [[UInt8]] = []

    init(_ settings: ShardSettings) {
        idempotencyKeys = .init(
            requests: RequestTable(horizon: settings.requestHorizon, countMax: settings.requestCountMax))
        uploads = UploadTable(horizon: settings.requestHorizon, capacity: settings.uploadCountMax)
    }
}
