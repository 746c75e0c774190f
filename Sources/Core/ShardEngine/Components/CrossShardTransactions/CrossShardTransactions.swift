package import Leaderboards
import ShardModel

/// A shard's state for *crossings*: Redis transactions and commands with keys in several shards
/// (docs/internals/transactions.md).
///
/// Both are hidden values, so log, checkpoints and divisions need nothing new. The *intent* is a string: u8 1 if it was
/// reported as overdue, then the commands. Its deadline is when it is reported next. A *footprint* is a hash with a field for each
/// step that was done to a key, and the beginning of that step's reply.
///
/// Precondition: everything that `missing(for:)` returns is loaded.
package struct CrossShardTransactions {
    let shard: Shard

    /// Intents that `doDueWork` has found unfinished. The node takes them, and finishes them.
    package var overdue: [[UInt8]] {
        get { shard.states.transactions }
        nonmutating _modify { yield &shard.states.transactions }
    }

    /// After this long, somebody else finishes a crossing.
    static let intentPatience = Duration.seconds(3)
    /// How long the footprints of such a crossing stay. Its intent's shard may be away for that long.
    private static let footprintLifetime = Duration.seconds(7 * 24 * 60 * 60)

    package func noteIntent(
        _ commands: [UInt8], of crossing: UInt64, beside key: LeaderboardKey, seed: UInt64,
        into record: inout RecordBuilder
    ) {
        let intent = key.hidden(.intent, crossing)
        shard.values.change(intent, .setString([0] + commands), seed: seed, into: &record)
        shard.values.change(
            intent, .setDeadline(record.time.advanced(by: Self.intentPatience)), seed: seed, into: &record)
    }

    package func hasIntent(of crossing: UInt64, beside key: LeaderboardKey) -> Bool {
        head(key.hidden(.intent, crossing)) != nil
    }

    func commands(ofIntent intent: LeaderboardKey) -> [UInt8]? {
        head(intent).flatMap { $0.isLongIntent ? joinedParts(ofIntent: intent) : Array($0.packed.dropFirst()) }
    }

    /// Returns whether nobody else was ever asked to finish the crossing. Only then may its footprints go.
    package func dropIntent(of crossing: UInt64, beside key: LeaderboardKey, into record: inout RecordBuilder) -> Bool {
        shard.holds.endInterruption(of: crossing)
        guard let head = head(key.hidden(.intent, crossing)) else { return false }
        if head.isLongIntent { shard.values.remove(key.hidden(.staged, crossing), into: &record) }
        shard.values.change(key.hidden(.intent, crossing), .remove, seed: 0, into: &record)
        return head.packed.first == 0
    }

    /// Puts an intent into `overdueCrossings`, and again later unless it is dropped.
    func report(_ intent: LeaderboardKey, into record: inout RecordBuilder) {
        guard let commands = commands(ofIntent: intent) else {
            return shard.values.change(intent, .remove, seed: 0, into: &record)
        }
        // On the first report of a long one, before the dead attempt's holds lapse.
        if head(intent)?.packed == [0], let crossing = CrossShardTransactions.number(in: intent.id, .intent) {
            shard.holds.noteInterruption(of: crossing, in: intent.project)
        }
        shard.values.change(intent, .patch(offset: 0, [1]), seed: 0, into: &record)
        shard.values.change(intent, .setDeadline(record.time.advanced(by: Self.intentPatience)), seed: 0, into: &record)
        overdue.append(commands)
    }

    /// Removes an expired footprint. One that expired while the shard wasn't running, as in an old backup, stays for another
    /// hour: nobody has had a chance to finish its crossing.
    func expire(footprint: LeaderboardKey, into record: inout RecordBuilder) {
        guard let deadline = head(footprint)?.deadline else { return }
        let isLate = deadline.advanced(by: .seconds(60)) < record.time
        shard.values.change(
            footprint, isLate ? .setDeadline(record.time.advanced(by: .seconds(3600))) : .remove, seed: 0, into: &record
        )
    }

    /// The beginning of a step's reply; nil if the step wasn't done.
    package func reply(toStep number: UInt32, of crossing: UInt64, at key: LeaderboardKey) -> [UInt8]? {
        let footprint = key.hidden(.footprint, crossing)
        guard let store = shard.values.valueStore(of: footprint), let head = head(footprint) else { return nil }
        return StoredValue(store: store, head: head)[Self.fieldName(number)]
    }

    /// The replies of the steps that were done, by their numbers.
    package func footprint(of crossing: UInt64, at key: LeaderboardKey) -> [UInt32: [UInt8]] {
        let footprint = key.hidden(.footprint, crossing)
        guard let store = shard.values.valueStore(of: footprint), let head = head(footprint) else { return [:] }
        var steps: [UInt32: [UInt8]] = [:]
        StoredValue(store: store, head: head).forEach { name, reply in
            steps[UInt32(truncatingIfNeeded: ValueNote.number(in: name))] = Array(reply)
        }
        return steps
    }

    package func noteSteps(
        _ steps: [(number: UInt32, reply: [UInt8])], of crossing: UInt64, at key: LeaderboardKey, seed: UInt64,
        into record: inout RecordBuilder
    ) {
        let footprint = key.hidden(.footprint, crossing)
        let isFirst = head(footprint) == nil
        let fields = steps.map { ValueField(Self.fieldName($0.number), $0.reply) }
        shard.values.change(footprint, .putFields(.hash, fields), seed: seed, into: &record)
        if isFirst {
            shard.values.change(
                footprint, .setDeadline(record.time.advanced(by: Self.footprintLifetime)), seed: 0, into: &record)
        }
    }

    package func lock(_ key: LeaderboardKey, for crossing: UInt64, seed: UInt64, into record: inout RecordBuilder) {
        let lock = key.hidden(.lock, crossing)
        shard.values.change(lock, .setString([]), seed: seed, into: &record)
        shard.values.change(lock, .setDeadline(record.time.advanced(by: KeyHolds.lockTerm)), seed: seed, into: &record)
        shard.holds.lock(key, for: crossing)
    }

    package func isLocked(_ key: LeaderboardKey, for crossing: UInt64) -> Bool {
        head(key.hidden(.lock, crossing)) != nil
    }

    package func unlock(_ key: LeaderboardKey, of crossing: UInt64, into record: inout RecordBuilder) {
        shard.values.remove(key.hidden(.lock, crossing), into: &record)
        shard.holds.unlock(key, of: crossing)
    }

    static func fieldName(_ number: UInt32) -> [UInt8] { withUnsafeBytes(of: number.bigEndian) { Array($0) } }

    private func head(_ key: LeaderboardKey) -> ValueHead? {
        shard.values.valueStore(of: key)?.members.notes.head(of: key.id)
    }

    /// Nil unless the id is that of a hidden key with this purpose.
    static func number(in id: String, _ purpose: LeaderboardKey.Purpose) -> UInt64? {
        guard LeaderboardKey(project: "", id: id).purpose == purpose else { return nil }
        let digits = id.utf8.dropLast(LeaderboardKey.valueStoreID.utf8.count).suffix(16)
        return UInt64(String(decoding: digits, as: UTF8.self), radix: 16)
    }
}

extension CrossShardTransactions: ShardComponent {
    static var storage: [ComponentStorage] { [.keys(.scratch), .memory] }
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .erasure, .selfErasure,
            .projectErasure, .purge, .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var transactions: CrossShardTransactions { CrossShardTransactions(shard: self) }
}
