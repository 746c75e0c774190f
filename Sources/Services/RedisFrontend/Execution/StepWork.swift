internal import Leaderboards
import NodeCalls
internal import ShardEngine

/// One step on a shard of this node, for a task that waits for the result. Like a pipeline, it waits for keys that are held.
///
/// Sendable because only the shard accesses it once it is handed over.
final class StepWork<Value: Sendable>: ShardWork, @unchecked Sendable {
    typealias Body = @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value

    private let keys: [LeaderboardKey]
    let isChanging: Bool
    var holder: UInt64?
    var endsHoldersWait = false
    var waitsForLog = true
    /// False if it only uses what lies beside the keys.
    var usesKeys = true
    /// Those beside the keys that it needs in memory.
    var hiddenKeys: [LeaderboardKey] = []
    private let body: Body
    private var value: Value?
    private var continuation: CheckedContinuation<Result<Value, ServiceError>, Never>?

    /// Precondition: there is a key, and `body` uses no others.
    init(on keys: [LeaderboardKey], changing isChanging: Bool, _ body: @escaping Body) {
        self.keys = keys
        self.isChanging = isChanging
        self.body = body
    }

    /// Throws if the keys lie in several shards.
    func result(from service: any SortedSetService) async throws(ServiceError) -> Value {
        let place = try service.place(ofAll: keys)
        return try await withCheckedContinuation { continuation in
            self.continuation = continuation
            service.enqueue(self, at: place)
        }.get()
    }

    var project: String { keys[0].project }
    var operation: String { "Redis transaction, or large or cross-shard command" }
    var cost: Int { keys.count }
    var isForOwner: Bool { true }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { usesKeys && keys.contains(where: isMeant) }

    func missing(in shard: Shard) -> [MissingPiece] {
        guard shard.hasStored else { return [] }
        return usesKeys
            ? (keys + hiddenKeys).flatMap { shard.missing(for: $0) } : shard.missingStore(of: project)
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) { value = body(step.shard, &record, step.seed) }
    func finish(_ result: Result<LogPosition, ServiceError>) {
        continuation?.resume(returning: result.map { _ in value! })
    }
}

extension SortedSetService {
    /// Throws if the keys lie in several shards, as they may after a division.
    func place(ofAll keys: [LeaderboardKey]) throws(ServiceError) -> ShardPlace {
        let first = place(of: keys[0])
        guard keys.dropFirst().allSatisfy({ place(of: $0) == first }) else { throw .keysAreScattered }
        return first
    }
}
