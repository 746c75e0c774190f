internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

// The second half of a recovery: checking and applying the records after the checkpoint.
extension ShardRecovery {
    func replay(into shards: inout [RecoveredShard]) async throws(RecoveryError) {
        var places: [ShardID: Int] = [:]
        for (place, recovered) in shards.enumerated() { places[recovered.shard.id] = place }
        guard let start = try await replayStart(of: shards) else { return progress(.replayed(records: 0)) }
        var count = 0
        do throws(ReadError) {
            var iterator = try await environment.log.entries(from: start).makeRecoveryIterator()
            while let batch = try await iterator.next() {
                environment.replays.begin()
                defer { environment.replays.end() }
                for entry in batch {
                    guard let place = places[entry.record.shard], shards[place].damage == nil else { continue }
                    if let position = shards[place].tail.position, entry.position <= position {
                        if entry.position == position, entry.hash != shards[place].tail.hash {
                            throw .corrupted(
                                at: position,
                                "shard \(entry.record.shard): record \(entry.record.number) is not the checkpoint's")
                        }
                        continue
                    }
                    do throws(RecoveryError) {
                        try apply(entry, to: &shards[place])
                    } catch {
                        throw .corrupted(at: entry.position, "\(error)")
                    }
                    count += 1
                    if count % 10_000 == 0 { progress(.replaying(records: count, position: entry.position)) }
                }
            }
        } catch {
            throw .log("\(error)")
        }
        try await checkEnds(of: shards)
        progress(.replayed(records: count))
    }

    /// Checks that the log ends where the shards do: a log that lost its end must not go on as if nothing had happened.
    private func checkEnds(of shards: [RecoveredShard]) async throws(RecoveryError) {
        let last = await environment.log.lastPositions()
        for recovered in shards where recovered.damage == nil && last[recovered.shard.id] != recovered.tail.position {
            let place = last[recovered.shard.id].map { "at \($0)" } ?? "before its first record"
            let expected = recovered.tail.position.map(\.description) ?? "the start"
            throw .gap(
                recovered.shard.id, "the log ends \(place), record \(recovered.tail.number) is at \(expected)")
        }
    }

    /// The position of the first record that some shard hasn't applied; nil if there is none.
    private func replayStart(of shards: [RecoveredShard]) async throws(RecoveryError) -> LogPosition? {
        let ends = await environment.log.lastPositions()
        var start: LogPosition?
        for recovered in shards {
            let id = recovered.shard.id
            guard let checkpoint = recovered.checkpoint.lastPosition else {
                // Without a checkpoint the log must have the shard's whole history.
                if ends[id] != nil { start = await environment.log.firstPosition() }
                continue
            }
            guard let end = ends[id], end >= checkpoint else {
                throw .gap(id, "the log ends before position \(checkpoint), which a checkpoint reflects")
            }
            if end > checkpoint { start = min(start ?? checkpoint, checkpoint) }
        }
        return start
    }

    func apply(_ entry: LogEntry, to recovered: inout RecoveredShard) throws(RecoveryError) {
        let record = entry.record
        guard record.number == recovered.tail.number + 1 else {
            throw .gap(record.shard, "record \(record.number) after \(recovered.tail.number)")
        }
        guard record.previousHash == recovered.tail.hash else {
            throw .gap(record.shard, "the hash chain breaks at record \(record.number)")
        }
        if record.kind == .claim {
            guard record.epoch > recovered.tail.epoch else { throw .gap(record.shard, "epoch \(record.epoch) again") }
        } else if record.epoch != recovered.tail.epoch {
            throw .gap(record.shard, "record \(record.number) of epoch \(record.epoch), not \(recovered.tail.epoch)")
        }
        if record.kind == .data {
            try apply(record, to: &recovered)
            if recovered.damage != nil { return }
        }
        recovered.tail.position = entry.position
        recovered.tail.number = record.number
        recovered.tail.hash = entry.hash
        recovered.tail.epoch = record.epoch
        recovered.checkpoint.bytesSinceLast += record.payload.count
    }

    private func apply(_ record: LogRecord, to recovered: inout RecoveredShard) throws(RecoveryError) {
        let shard = recovered.shard
        let error = record.payload.withUnsafeBytes { payload -> ReplayError? in
            let loader = environment.loader(of: shard.id)
            do throws(ReplayError) {
                try shard.apply(payload: payload) { stored throws(LoadError) in
                    progress(.loading(stored.key))
                    return try loader.load(stored)
                } listing: { stored throws(LoadError) in
                    try loader.pieces(of: stored)
                } reading: { season throws(LoadError) in
                    try loader.read(season)
                }
                return nil
            } catch {
                return error
            }
        }
        switch error {
        case nil: break
        case .unreadableCheckpoint(let error)?: recovered.damage = "\(error)"
        case let error? where error.isOfNewerVersion: throw .newer(shard.id, "record \(record.number): \(error)")
        case let error?: throw .gap(shard.id, "record \(record.number): \(error)")
        }
    }
}
