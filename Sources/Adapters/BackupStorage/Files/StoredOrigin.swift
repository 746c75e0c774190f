package import ShardEngine
internal import Dispatch
package import Leaderboards
package import StoragePorts

/// A backup's source that reads a node's checkpoint store and logs, whether the node is running or not.
package struct StoredOrigin: BackupOrigin {
    private let store: any CheckpointStore
    private let logs: [any CommitLog]
    private let laurel: String
    private let source: BackupManifest.Source
    private let shardCount: Int
    private let dump: (@Sendable () async throws -> [UInt8])?
    private let aid: SharedLogAid?
    /// For the store's blocking calls.
    private let queue = DispatchQueue(label: "laurel.backup")

    /// - Parameters:
    ///   - logs: the log groups, in the same order on all nodes
    ///   - dump: returns the dump of the control database
    ///   - aid: nil for a standalone node, whose logs aren't shared
    package init(
        store: any CheckpointStore, logs: [any CommitLog], shardCount: Int, laurel: String,
        source: BackupManifest.Source, dump: (@Sendable () async throws -> [UInt8])?, aid: SharedLogAid? = nil
    ) {
        self.store = store
        self.logs = logs
        self.shardCount = shardCount
        self.laurel = laurel
        self.source = source
        self.dump = dump
        self.aid = aid
    }

    package var currentShardCount: Int { aid?.shardCount() ?? shardCount }

    package func outline() async throws -> BackupOutline {
        // Before looking at the logs, so that they aren't truncated in between.
        aid?.hold()
        var groups: [UInt64] = []
        var ends: [UInt16: UInt64] = [:]
        for log in logs {
            groups.append(await log.firstPosition().value)
            for (shard, position) in await log.lastPositions() where position > .start {
                ends[shard.number] = position.value
            }
        }
        return BackupOutline(
            laurel: laurel, source: source, shardCount: currentShardCount, groups: groups, ends: ends)
    }

    package func control(_ body: ([UInt8]) async throws -> Void) async throws {
        aid?.hold()
        if let dump { try await body(try await dump()) }
    }

    // MARK: Records

    package func records(group: Int, from position: LogPosition, _ body: ([UInt8]) async throws -> Void) async throws {
        aid?.hold()
        guard logs.indices.contains(group) else { throw BackupError.refused("log group \(group) doesn't exist") }
        var count = 0
        func frame(_ entry: LogEntry) throws -> [UInt8] {
            count += 1
            return try RecordStream.frame(entry)
        }
        do {
            if logs[group] is any SharedLog {
                // The receiver notices truncated records.
                let wanted = await logs[group].lastPositions().filter { $0.value >= position }.mapValues {
                    position...$0
                }
                try await logs[group].send(wanted, framing: frame) { try await send($0, body) }
            } else {
                try await logs[group].entries(from: position).send(framing: frame) { try await send($0, body) }
            }
        } catch let error as ReadError {
            switch error {
            case .truncated: throw BackupError.truncated
            case .corrupted(let position, let reason): throw BackupError.damaged("the log at \(position): \(reason)")
            case .newer(let shard, let position, let what):
                throw BackupError.refused("shard \(shard) has a record of a newer version at \(position): \(what)")
            case .failed(let reason): throw BackupError.unavailable("the log can't be read: \(reason)")
            }
        }
        try await body(RecordStream.end(after: count))
    }

    private func send(_ bytes: [UInt8], _ body: ([UInt8]) async throws -> Void) async throws {
        try Task.checkCancellation()
        aid?.hold()
        try await body(bytes)
    }

    static let partByteCount = 256 << 10

    // MARK: Checkpoints

    /// Sends this node's checkpoint, or another node's if this one has no usable one.
    package func checkpoint(of shard: ShardID, _ body: ([UInt8]) async throws -> Void) async throws {
        aid?.hold()
        var count = 0
        try await body(PieceStream.header(of: shard))
        do {
            try await sendOwn(shard, &count, body)
        } catch let lack as Lack {
            guard let aid else { throw lack.problem }
            // If the log has the whole history, no checkpoint is needed.
            if try await aid.continues(shard, nil) { throw BackupError.noCheckpoint(shard) }
            let isThere = try await aid.relay(shard) { key, piece in
                try await send(PieceStream.frame(key, piece), body)
                count += 1
            }
            if !isThere { throw lack.problem }
        }
        try await body(PieceStream.end(after: count))
    }

    /// Why this node's checkpoint was not sent: it is missing or damaged, or the log doesn't continue it.
    private struct Lack: Error { let problem: BackupError }

    private func sendOwn(
        _ shard: ShardID, _ count: inout Int, _ body: ([UInt8]) async throws -> Void
    ) async throws {
        var sent: Set<CheckpointKey> = []
        // A running node takes further checkpoints and removes pieces that only older ones need. Then the newest one is
        // sent instead, most of which has been sent already.
        while true {
            let (manifest, keys) = try await reading(shard) { try newest(of: shard) }
            if try await aid?.continues(shard, manifest) == false { throw Lack(problem: .noCheckpoint(shard)) }
            var rest = keys.filter { $0.kind == .shardManifest || !sent.contains($0) }[...]
            while !rest.isEmpty {
                let part = try await reading(shard) { [rest] in try read(rest) }
                guard part.count > 0 else { break }
                try await send(part.bytes, body)
                count += part.count
                sent.formUnion(rest.prefix(part.count))
                rest = rest.dropFirst(part.count)
            }
            guard let lacking = rest.first else { return }
            let still = try await reading(shard) { try store.piece(keys[0]) != nil && newest(of: shard).keys == keys }
            if still { throw Lack(problem: .damaged("a checkpoint of shard \(shard) lacks \(lacking)")) }
        }
    }

    /// The newest readable checkpoint: its manifest, and the keys of its pieces, the manifest's first.
    private func newest(of shard: ShardID) throws -> (manifest: ShardManifest, keys: [CheckpointKey]) {
        var problem = BackupError.noCheckpoint(shard)
        for generation in try store.serials(of: .shardManifest, shard: shard).reversed() {
            do {
                let key = CheckpointKey(manifest: generation, of: shard)
                guard let bytes = try store.piece(key), let keys = try store.pieces(ofCheckpoint: key) else { continue }
                return (try bytes.withUnsafeBytes { try ShardManifest($0) }, keys)
            } catch {
                problem = .damaged("checkpoint \(generation) of shard \(shard): \(error)")
            }
        }
        throw problem
    }

    private func reading<Value: Sendable>(
        _ shard: ShardID, _ body: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try await withCheckedContinuation { caller in queue.async { caller.resume(returning: Result { try body() }) } }
            .mapError { Lack(problem: $0 as? BackupError ?? .damaged("a checkpoint of shard \(shard): \($0)")) }.get()
    }

    /// Reads some pieces, up to the first missing one.
    private func read(_ keys: ArraySlice<CheckpointKey>) throws -> (bytes: [UInt8], count: Int) {
        var bytes: [UInt8] = []
        var count = 0
        for key in keys where bytes.count < Self.partByteCount {
            guard let piece = try store.piece(key) else { break }
            bytes += PieceStream.frame(key, piece)
            count += 1
        }
        return (bytes, count)
    }
}

extension CheckpointStore {
    /// The keys of all pieces of a checkpoint, its manifest's first. Nil if it was removed in the meantime.
    package func pieces(ofCheckpoint key: CheckpointKey) throws -> [CheckpointKey]? {
        guard let bytes = try piece(key) else { return nil }
        let manifest = try bytes.withUnsafeBytes { try ShardManifest($0) }
        let loader = loader(of: key.shard)
        var keys = [key] + manifest.requestPieces.map { CheckpointKey($0, of: key.shard) }
        for leaderboard in manifest.leaderboards {
            do throws(LoadError) {
                keys += try loader.pieces(of: leaderboard).all.map { CheckpointKey($0, of: key.shard) }
            } catch {
                if case .missing = error { return nil }
                throw error
            }
        }
        return keys
    }

    package func loader(of shard: ShardID) -> LeaderboardLoader {
        LeaderboardLoader(reading: { piece, body throws(LoadError) in
            let key = CheckpointKey(piece, of: shard)
            let bytes: [UInt8]?
            do throws(CheckpointStoreError) { bytes = try self.piece(key) } catch {
                throw .unreadable(piece, "\(error)")
            }
            guard let bytes else { throw .missing(piece) }
            try bytes.withUnsafeBytes { bytes in Result { () throws(LoadError) in try body(bytes) } }.get()
        })
    }
}
