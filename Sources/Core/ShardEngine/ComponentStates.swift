import Leaderboards

/// The state that components keep outside leaderboards. Only the component of the same name uses a property.
struct ShardStates: ~Copyable {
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
