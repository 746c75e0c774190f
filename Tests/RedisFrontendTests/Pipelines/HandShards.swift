import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Synchronization

@testable import NodeRuntime

/// Shards whose work the test runs: at once, or on demand in any order.
///
/// Sendable because everything is called on one event loop; only properties that tasks read are locked.
final class HandShards: SortedSetService, @unchecked Sendable {
    let shards: [Shard]
    var now = Timestamp(seconds: 1_800_000_000)
    var localShards: LocalShards?
    var slice: TimeSlice?
    /// The error for work that has run.
    var lossOfRecords: ServiceError?
    /// Work that was handed over and hasn't run yet.
    private(set) var waiting: [(work: any ShardWork, place: ShardPlace)] = []
    private(set) var handedOverCount = 0
    private(set) var payloads: [[[UInt8]]]
    private let isHolding = Mutex(false)

    init(count: Int = 1, records: RecordRoom = RecordRoom()) {
        var settings = ShardSettings()
        settings.records = records
        shards = (0..<count).map { Shard(id: ShardID(UInt16($0)), settings: settings) }
        payloads = Array(repeating: [], count: count)
    }

    /// Sets whether work waits for `carryOut` from now on.
    func hold(_ holds: Bool = true) { isHolding.withLock { $0 = holds } }

    /// Runs the work that has waited longest, or fails it. Returns whether there is any.
    @discardableResult
    func carryOut(at index: Int = 0, failing error: ServiceError? = nil) -> Bool {
        guard waiting.indices.contains(index) else { return false }
        let (work, place) = waiting.remove(at: index)
        if let error { work.finish(.failure(error)) } else { run(work, at: place) }
        return true
    }

    private func run(_ work: any ShardWork, at place: ShardPlace) {
        let shard = shards[place.index]
        var record = shard.makeRecord(at: now)
        slice?.begin()
        work.run(ShardStep(shard: shard, seed: 7, waiting: nil, slice: slice), into: &record)
        if !record.isEmpty { payloads[place.index].append(record.payload) }
        work.finish(lossOfRecords.map { .failure($0) } ?? .success(.start))
    }

    // MARK: SortedSetService

    func place(of key: LeaderboardKey) -> ShardPlace {
        ShardPlace(index: ShardMap.place(of: key, among: shards.count))
    }

    var localPlaces: ShardPlaces? { ShardPlaces(ShardLayout(shards.count), configuredCount: shards.count) }

    func enqueue(_ work: any ShardWork, at place: ShardPlace) {
        handedOverCount += 1
        if isHolding.withLock({ $0 }) { waiting.append((work, place)) } else { run(work, at: place) }
    }

    func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value {
        throw .unavailable("no tests of tasks here", retryAfter: 1)
    }

    func wait(_ work: any WaitingWork, at place: ShardPlace) {
        work.finish(.failure(.unavailable("no tests of waiting here", retryAfter: 1)))
    }
    func endWait(of work: any WaitingWork, at place: ShardPlace) {}
    func waitingCount() async -> Int { 0 }

    func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey] { [] }
    func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {}
    func readiness() async -> Readiness { .ready }

    /// A key for each shard.
    static func keys(for count: Int) -> [String] {
        var keys: [Int: String] = [:]
        for number in 0... {
            let key = LeaderboardKey(project: "p", id: "set-\(number)")
            keys[ShardMap.place(of: key, among: count)] = key.id
            if keys.count == count { break }
        }
        return (0..<count).map { keys[$0]! }
    }
}

/// Leaderboards with definitions: one with integers that keeps the best, and one with decimals that adds up.
func createLeaderboards(on shard: Shard, at now: Timestamp) {
    var record = shard.makeRecord(at: now)
    for (id, column) in [
        ("leaderboard", Column(name: "points", type: .integer, order: .descending, operator: .best)),
        ("sum", Column(name: "points", type: .decimal, order: .descending, operator: .sum)),
    ] {
        let definition = LeaderboardDefinition(columns: [column])
        _ = try? shard.create(LeaderboardKey(project: "p", id: id), definition, seed: 1, into: &record)
    }
}
