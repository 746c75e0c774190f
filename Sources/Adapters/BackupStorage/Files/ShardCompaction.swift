internal import Leaderboards
internal import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// Turns a shard's newest checkpoint and its records into one checkpoint without the data of erased players.
///
/// The node's checkpoint may predate an erasure, and the erasure's own record has the player's name.
struct ShardCompaction {
    private let backup: ShardBackup
    private let directory: BackupDirectory
    private let id: ShardID
    private let store: OverlayStore
    private let loader: LeaderboardLoader

    init(_ backup: ShardBackup, in directory: BackupDirectory) throws {
        let id = ShardID(backup.shard)
        (self.backup, self.directory, self.id) = (backup, directory, id)
        store = OverlayStore(try backup.checkpoints.last.map { try directory.checkpoint($0, of: id) })
        loader = store.loader(of: id)
    }

    /// Whether the files may have data of an erased player. Loads no leaderboard.
    func isNeeded() throws -> Bool {
        if let file = store.base {
            // The records between two checkpoints were truncated, and may have had an erasure.
            if backup.checkpoints.count > 1 { return true }
            if try file.serials(of: .leaderboardManifest, shard: id).count > file.manifest.leaderboards.count {
                return true
            }
            for stored in file.manifest.leaderboards {
                if ErasureFences.holdsPendingErasures(stored) { return true }
                if try !loader.unscrubbedSeasons(inManifest: stored.manifest).isEmpty { return true }
            }
        }
        let records = try ShardHistory(backup, to: .end, in: directory)
        var boards = try store.base?.feedBoards() ?? FeedBoards()
        while let (_, decoder) = try records.decodeNext(&boards) {
            if !decoder.erased.isEmpty { return true }
            // The erasure may be in the log of the shard that a leaderboard has gone to, or came from.
            if decoder.completesMove { return true }
        }
        return false
    }

    /// Sends the new checkpoint as a `PieceStream`.
    func send(_ body: ([UInt8]) async throws -> Void) async throws {
        let manifest = try compacted()
        let key = CheckpointKey(manifest: manifest.generation, of: id)
        store.write(manifest.encoded(), to: key)
        guard let keys = try store.pieces(ofCheckpoint: key) else { throw BackupError.damaged("\(key) lacks pieces") }
        try await body(PieceStream.header(of: id))
        for key in keys {
            guard let piece = try store.piece(key) else { throw BackupError.damaged("\(key) is missing") }
            try await body(PieceStream.frame(key, piece))
        }
        try await body(PieceStream.end(after: keys.count))
    }

    private func compacted() throws -> ShardManifest {
        let (shard, end) = try replayed()
        _ = checkpoint(shard, at: end)
        var entryCount = 0
        for season in try shard.manifestsToScrub().flatMap({ try loader.unscrubbedSeasons(inManifest: $0) }) {
            while let piece = shard.missing(toScrub: season) { try load(piece, into: shard) }
            shard.scrub(season)
            entryCount += season.entryCount
            guard entryCount >= UnscrubbedSeason.batchEntryCount else { continue }
            _ = checkpoint(shard, at: end)
            shard.evictSealedSeasons()
            entryCount = 0
        }
        return checkpoint(shard, at: end)
    }

    private func replayed() throws -> (Shard, ShardPoint) {
        var (shard, end) = (Shard(id: id), ShardPoint.start)
        if let base = store.base?.manifest {
            shard = try Shard(id: id, base)
            end = ShardPoint(position: base.position, number: base.number, hash: base.hash, epoch: base.epoch)
            for stored in shard.unsized { shard.setSize(try loader.estimatedSize(of: stored), of: stored) }
        }
        let records = try ShardHistory(backup, to: .end, in: directory)
        // Files of records have no positions.
        let position = LogPosition(backup.end?.position ?? 0)
        while let entry = try records.next() {
            let record = entry.record
            end = ShardPoint(position: position, number: record.number, hash: entry.hash, epoch: record.epoch)
            guard record.kind == .data else { continue }
            try record.payload.withUnsafeBytes { payload in
                try shard.apply(
                    payload: payload, loading: { stored throws(LoadError) in try loader.load(stored) },
                    listing: { stored throws(LoadError) in try loader.pieces(of: stored) },
                    reading: { season throws(LoadError) in try loader.read(season) })
            }
        }
        return (shard, end)
    }

    private func load(_ piece: MissingPiece, into shard: Shard) throws {
        if case .leaderboard(let stored) = piece { return shard.install(try loader.load(stored)) }
        guard case .season(let number, let window, let id) = piece,
            let season = shard.season(id, of: window, leaderboard: number)
        else { return }
        try loader.read(season)
        _ = try season.check()
        shard.install(season)
    }

    /// Stores all pieces except the shard's manifest.
    private func checkpoint(_ shard: Shard, at end: ShardPoint) -> ShardManifest {
        shard.beginCheckpoint(
            generation: (store.base?.manifest.generation ?? 0) + 1, position: end.position, number: end.number,
            hash: end.hash, epoch: end.epoch)
        while case let pieces = shard.takePieces(byteCount: CheckpointBatch.byteCountTarget), !pieces.isEmpty {
            for (piece, bytes) in pieces { store.write(bytes, to: CheckpointKey(piece, of: id)) }
        }
        let (manifest, leaderboards, _) = shard.finishCheckpoint()
        for (piece, bytes) in leaderboards { store.write(bytes, to: CheckpointKey(piece, of: id)) }
        shard.completeCheckpoint()
        return manifest
    }
}

/// New pieces in memory, in front of a checkpoint's file.
private final class OverlayStore: CheckpointStore {
    let base: PieceFile?
    private let added = Mutex<[CheckpointKey: [UInt8]]>([:])

    init(_ base: PieceFile?) { self.base = base }

    func write(_ bytes: [UInt8], to key: CheckpointKey) { added.withLock { $0[key] = bytes } }

    func withPiece<Value>(
        _ key: CheckpointKey, _ body: (UnsafeRawBufferPointer) throws(CheckpointStoreError) -> Value
    ) throws(CheckpointStoreError) -> Value? {
        guard let bytes = added.withLock({ $0[key] }) else { return try base?.withPiece(key, body) }
        return try bytes.withUnsafeBytes { bytes in Result { () throws(CheckpointStoreError) in try body(bytes) } }
            .get()
    }

    func serials(of kind: CheckpointKey.Kind, shard: ShardID) throws(CheckpointStoreError) -> [UInt64] {
        let own = added.withLock { $0.keys.filter { $0.kind == kind && $0.shard == shard }.map(\.serial) }
        return Set(try base?.serials(of: kind, shard: shard) ?? []).union(own).sorted()
    }

    func commit(_ batch: CheckpointBatch) throws(CheckpointStoreError) { throw .failed("a backup is read-only") }
    func close() {}
}
