package import Leaderboards
package import ShardEngine
package import ShardModel

/// What a protocol of many small commands asks of a node: to run them on the shard, many at a time.
package protocol SortedSetService: Sendable {
    /// The place of a key.
    func place(of key: LeaderboardKey) -> ShardPlace

    /// Changes when keys get other places. Those found before are then refused, or still right.
    var placesVersion: UInt64 { get }

    /// The places, if the hash of a key alone decides among them. Nil if a key may be in another region.
    var localPlaces: ShardPlaces? { get }

    /// Nil unless this is a standalone node that serves.
    var localShards: LocalShards? { get }

    /// Runs `body` in one step on the shard at a place, with everything about `keys` in memory. Returns when what it
    /// changed and read is durable.
    ///
    /// Precondition: the keys are at that place, and `body` touches no others. The seed is random.
    func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value

    /// Runs work at a place; see `ShardWork`.
    func enqueue(_ work: any ShardWork, at place: ShardPlace)

    /// Runs work in several shards, or declines it; see `JointWork`.
    func enqueue(_ work: any JointWork)

    /// Runs work at a place once it finds entries and it is its turn; see `WaitingWork`.
    func wait(_ work: any WaitingWork, at place: ShardPlace)

    /// Ends the wait of work that was abandoned, unless it is over.
    func endWait(of work: any WaitingWork, at place: ShardPlace)

    /// How many clients wait for entries.
    func waitingCount() async -> Int

    /// All keys of a project, in no order.
    func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey]

    /// Deletes the plain sets and values of a database, or of all if it is nil, at a place.
    /// Throws `.moved` if another node has the place.
    func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError)

    /// The next `countMax` keys of a project, and those at the same place as the last one; fewer only at the end. Costs
    /// what it returns.
    func keys(
        of project: String, from place: KeyPlace, countMax: Int
    ) async throws(ServiceError) -> [LeaderboardKey]

    /// How many keys a project has.
    func keyCounts(of project: String) async throws(ServiceError) -> KeyCounts

    func readiness() async -> Readiness

    /// The way to the nodes that own what this one doesn't; nil if there are no others.
    var routing: (any ShardRouting)? { get }
}

extension SortedSetService {
    package var routing: (any ShardRouting)? { nil }
    package func enqueue(_ work: any JointWork) { work.decline() }
    package var placesVersion: UInt64 { 0 }
    package var localPlaces: ShardPlaces? { nil }
    package var localShards: LocalShards? { nil }

    package func keys(
        of project: String, from place: KeyPlace, countMax: Int
    ) async throws(ServiceError) -> [LeaderboardKey] {
        place.page(of: try await keys(of: project), countMax: countMax)
    }

    package func keyCounts(of project: String) async throws(ServiceError) -> KeyCounts {
        KeyCounts(of: try await keys(of: project))
    }
}
