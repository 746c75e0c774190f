package import Leaderboards
import ShardModel

// The intent of a long crossing has no commands itself. They lie beside it in a hidden hash, in numbered parts
// (docs/internals/transactions.md).
extension CrossShardTransactions {
    /// How long parts wait for the next one.
    private static let partPatience = Duration.seconds(60)

    /// The last part creates the intent. False if the earlier parts have expired or were flushed.
    package func noteIntent(
        part: [UInt8], index: Int, isLast: Bool, of crossing: UInt64, beside key: LeaderboardKey, seed: UInt64,
        into record: inout RecordBuilder
    ) -> Bool {
        let parts = key.hidden(.staged, crossing)
        guard shard.values.value(parts, at: record.time)?.count ?? 0 == index else { return false }
        shard.values.change(
            parts, .putFields(.hash, [ValueField(Self.fieldName(UInt32(index)), part)]), seed: seed, into: &record)
        shard.values.change(
            parts, .setDeadline(isLast ? nil : record.time.advanced(by: Self.partPatience)), seed: 0, into: &record)
        if isLast { noteIntent([], of: crossing, beside: key, seed: seed, into: &record) }
        return true
    }

    func joinedParts(ofIntent intent: LeaderboardKey) -> [UInt8]? {
        guard let crossing = CrossShardTransactions.number(in: intent.id, .intent),
            let parts = shard.values.value(intent.hidden(.staged, crossing), at: shard.time)
        else { return nil }
        return (0..<UInt32(parts.count)).flatMap { parts[Self.fieldName($0)] ?? [] }
    }

    /// Keeps an intent from becoming overdue while an attempt is working on it.
    package func renewIntent(of crossing: UInt64, beside key: LeaderboardKey, into record: inout RecordBuilder) {
        guard hasIntent(of: crossing, beside: key) else { return }
        let deadline = record.time.advanced(by: Self.intentPatience)
        shard.values.change(key.hidden(.intent, crossing), .setDeadline(deadline), seed: 0, into: &record)
    }

    /// For a new owner, which has none of the former one's holds: restores locks, and makes projects wait for their
    /// unfinished long crossings.
    ///
    /// Only value stores in memory are searched. Call `holdIfInterrupted` for the others.
    package func holdInterruptedProjects() {
        shard.holds.releaseAll()
        holdInterrupted(shard.usage.all.map(\.project))
    }

    /// Does nothing unless the key is a value store's.
    package func holdIfInterrupted(afterLoading key: LeaderboardKey) {
        if key.kind == .valueStore { holdInterrupted([key.project]) }
    }

    private func holdInterrupted(_ projects: [String]) {
        let latest = shard.time.advanced(by: KeyHolds.lockTerm)
        for project in projects {
            guard let store = shard.values.valueStore(ofProject: project) else { continue }
            var intents: [UInt64: String] = [:]
            store.members.notes.forEachDeadline { deadline, id in
                if let crossing = CrossShardTransactions.number(in: id, .intent) { intents[crossing] = id }
                if let crossing = CrossShardTransactions.number(in: id, .lock) {
                    shard.holds.lock(LeaderboardKey(project: project, id: id).visible, for: crossing)
                }
                return deadline <= latest
            }
            for (crossing, id) in intents where store.members.notes.head(of: id)?.isLongIntent == true {
                shard.holds.noteInterruption(of: crossing, in: project)
            }
        }
    }
}

extension ValueHead {
    var isLongIntent: Bool { packed.count == 1 }
}
