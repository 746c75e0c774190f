import Leaderboards
import RankTrees
import ShardModel

/// Operation 63, admits keys out of the received parcel and drops the rest of it. Operations before it have freed them.
///
/// `announced` is the number that the leaderboard gets if it has a definition, or 0. The outcome is a run of
/// `ArrivedBoards`.
struct RestoreOperation: FieldCoded {
    let label: ParcelLabel
    var keys: [LeaderboardKey] = []
    var announced: UInt32 = 0

    static let layout = Layout(Self.init, .value(\.label), .value(\.keys), .fixed(\.announced))
}

/// The parcel of a `RestoreBatch`, in memory and in no shard yet:
///
///   varint  changes that create strings, hashes and sets, then each as a `ValueOperation` in value store 0
///   then    a `Parcel`, with a leaderboard before its levels
package struct RestoreParcel: Sendable {
    let values: [ValueOperation]
    let boards: UnpackedParcel

    /// Blocks.
    init(_ bytes: [UInt8], settings: ShardSettings, limits: RankForest.Limits) throws(LoadError) {
        let start: Int
        do {
            (values, start) = try bytes.withUnsafeBytes { bytes in
                var reader = ByteReader(bytes)
                return (try [ValueOperation](from: &reader), reader.offset)
            }
        } catch {
            throw .contentDiffers("a parcel is malformed: \(error)")
        }
        boards = try UnpackedParcel(Array(bytes[start...]), settings: settings, limits: limits)
    }

    /// Whether it has each key of the batch once, and nothing else.
    func matches(_ batch: RestoreBatch) -> Bool {
        let keys = boards.leaderboards.map(\.key)
        guard Set(keys).count == keys.count,
            boards.leaderboards.allSatisfy({ $0.isPlainSet != batch.isDefined && !$0.kind.holdsValues })
        else { return false }
        if batch.isDefined {
            guard values.isEmpty, let whole = boards.leaderboards.first, whole.key == batch.keys[0] else {
                return false
            }
            return Set(whole.allLevels.map(\.key)).isSuperset(of: keys.dropFirst())
        }
        let valueKeys = Set(values.map { LeaderboardKey(project: batch.keys[0].project, id: $0.id).visible })
        return valueKeys.isDisjoint(with: keys) && valueKeys.union(keys) == Set(batch.keys)
    }
}

extension PartialRestore {
    func log(_ operation: RestoreOperation, _ parcel: RestoreParcel?, into record: inout RecordBuilder) {
        shard.begin(.restore, in: &record)
        operation.write(to: &record.writer)
        record.writer.writeRun(apply(operation, parcel))
    }

    /// Precondition: the project's value store is in memory, if it exists.
    func replayRestore(_ operation: RestoreOperation, from reader: inout ByteReader) throws {
        guard let received = shard.moves.parcel, received.label == operation.label,
            operation.keys.allSatisfy({ shard.numbers[$0] == nil })
        else { throw ReplayError.outOfOrder("step of a partial restore") }
        var parcel: RestoreParcel?
        if !operation.keys.isEmpty {
            parcel = try RestoreParcel(received.bytes, settings: shard.settings, limits: shard.limits)
        }
        guard apply(operation, parcel).elementsEqual(try reader.readRun()) else {
            throw ReplayError.outcomeDiffers("leaderboards of a partial restore")
        }
    }

    /// Returns the outcome.
    private func apply(_ operation: RestoreOperation, _ parcel: RestoreParcel?) -> [UInt8] {
        shard.moves.parcel = nil
        guard let parcel, let first = operation.keys.first else { return [] }
        let keys = Set(operation.keys)
        let arrived = parcel.boards.leaderboards.filter { operation.announced != 0 || keys.contains($0.key) }
        for leaderboard in arrived { shard.admit(leaderboard, as: shard.nextNumber) }
        shard.recent.removeAll()
        for var request in parcel.boards.parcel.requests where operation.announced != 0 {
            guard request.answer.time.advanced(by: shard.settings.requestHorizon) > shard.time else { continue }
            request.answer.leaderboard = operation.announced
            shard.idempotencyKeys.requests.remember(request.answer, for: request.name, at: request.answer.time)
        }
        let account = shard.usage.account(of: first.project)
        if operation.announced != 0 { account.counters.leaderboardsCreated &+= 1 }
        if let store = shard.values.residentStore(first.valueStore) {
            // The project isn't billed for these writes.
            let counters = account.counters
            for value in parcel.values where keys.contains(LeaderboardKey(project: first.project, id: value.id).visible)
            {
                shard.values.apply(ValueOperation(store: store.number, id: value.id, change: value.change))
            }
            account.counters = counters
        }
        return ArrivedBoards.encode(arrived)
    }
}
