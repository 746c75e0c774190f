internal import Leaderboards
import NodeCalls
internal import ShardEngine

/// The commands of a `TransactionGroup` with keys in one shard. They run in one step.
///
/// Sendable because only its current holder accesses it.
final class TransactionPart: JointPart, @unchecked Sendable {
    let commands: ShardBatch
    /// Notified when the part is finished.
    var run: TransactionGroup?
    /// Whether the run has several transactions. Blocked clients would have to be served between them.
    var isMerged = false
    /// Whether it is the run's only part, which needs no round.
    var isAlone = false
    var trimmedKeys: [LeaderboardKey] = []
    var scannedKeys: [LeaderboardKey] = []
    private(set) var failure: ServiceError?

    /// Other projects wait for a round, so it scans no larger key.
    private static let scannedCountMax = 1024
    private static let scannedByteCountMax = 64 << 10
    /// Only long members reach it. A round has no `ReplyAllowance`.
    private static let scannedSetByteCountMax = 1 << 20

    init(_ commands: ShardBatch) { self.commands = commands }

    func reset() {
        commands.reset()
        failure = nil
        run = nil
        if !scannedKeys.isEmpty { scannedKeys = [] }
        if !trimmedKeys.isEmpty { trimmedKeys = [] }
    }

    var place: ShardPlace { commands.place }
    var project: String { commands.project }
    var cost: Int { commands.cost }
    var isChanging: Bool { commands.isChanging }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { commands.touches(isMeant) }
    func missing(in shard: Shard) -> [MissingPiece] { commands.missing(in: shard) }

    func canRun(on shard: Shard, hasBlockedClients: Bool) -> Bool {
        if isMerged, hasBlockedClients { return false }
        for key in scannedKeys {
            if let set = shard.sortedSet(key, at: shard.time) {
                if set.count > Self.scannedCountMax { return false }
                if set.hasUnusualMembers, set.byteCount > Self.scannedSetByteCountMax { return false }
            }
            if let value = shard.values.value(key, at: shard.time), value.byteCount > Self.scannedByteCountMax {
                return false
            }
        }
        // A leaderboard with a definition logs every member that is trimmed, which no weight covers.
        return trimmedKeys.allSatisfy { shard.sortedSet($0, at: shard.time)?.isPlain ?? true }
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        // Only a part that runs alone gets here with blocked clients.
        if isMerged, step.hasBlockedClients { return }
        if isAlone, mayExceedReplyLimit(on: step.shard) { return }
        step.shard.adoptions.beginChange()
        defer { step.shard.adoptions.endChange(into: &record) }
        commands.run(ShardStep(shard: step.shard, seed: step.seed, waiting: nil), into: &record)
    }

    /// The session then runs the transaction, within a `ReplyAllowance`. Two replies are bounded by their own limits.
    private func mayExceedReplyLimit(on shard: Shard) -> Bool {
        guard scannedKeys.count > 2 else { return false }
        let byteCount = scannedKeys.reduce(0) { $0 + (KeyItem($1, in: shard, at: shard.time)?.byteCount ?? 0) }
        return byteCount > commands.replyByteCountMax
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .failure(let error) = result { failure = error }
        run.take()?.partEnded()
    }
}
