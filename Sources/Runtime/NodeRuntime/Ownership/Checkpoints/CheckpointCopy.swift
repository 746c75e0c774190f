package import Leaderboards
import NodeCalls
package import ShardEngine
package import ShardModel
package import StoragePorts

/// Writes a checkpoint that arrives from another store chunk by chunk, and makes it valid only when all of it was
/// verified.
///
/// **Serials** are assigned by each store for itself, so the source's may be in use here. All are raised by the same
/// amount, beyond every serial of this store (`Renumbering`). The generation is the next one here.
///
/// **Order.** Pieces are committed as they arrive, under serials that nothing refers to. Then the whole checkpoint is
/// loaded from this store, board by board, and the content hashes are compared. The shard's manifest is written last,
/// together with the removal of the manifests before it. Pieces that only those needed are deleted then or, if that
/// fails, after the next checkpoint.
///
/// **Memory** is that of one batch and one piece and, while verifying, of the largest leaderboard. Blocks.
///
/// Sendable because its steps never overlap.
package final class CheckpointCopy: @unchecked Sendable {
    package let shard: ShardID
    private let store: any CheckpointStore
    private let settings: ShardSettings
    private let offset: UInt64
    private let generations: [UInt64]
    /// The pieces that this store had of the shard.
    private let older: [StoredPiece]
    private var assembly: PieceAssembly
    private var batch = CheckpointBatch()
    /// How many of the pieces that manifests name have arrived.
    private var namedCount = 0
    private var pieceCount = 0
    private var manifest: ShardManifest?

    package init(
        of shard: ShardID, into store: any CheckpointStore, settings: ShardSettings = ShardSettings()
    ) throws(CheckpointTransferError) {
        self.shard = shard
        self.store = store
        self.settings = settings
        assembly = PieceAssembly(of: shard)
        do throws(CheckpointStoreError) {
            generations = try store.serials(of: .shardManifest, shard: shard)
            older = try store.pieces(of: shard)
        } catch {
            throw .store(error)
        }
        let nextSerials = generations.compactMap { try? store.manifest($0, of: shard).nextSerial }
        offset = nextSerials.reduce((older.map(\.serial).max() ?? 0) + 1, max)
    }

    var generation: UInt64 { (generations.last ?? 0) + 1 }
    /// The place of the next chunk.
    package var place: CheckpointPlace { assembly.place }
    package var byteCount: Int { assembly.byteCount }

    /// Whether the last chunk was taken, so that `finish` can be called.
    package var isComplete: Bool { manifest != nil }

    /// The last record that the checkpoint reflects, once its manifest has arrived.
    package var record: ShardPoint? { manifest.map { ShardPoint($0) } }

    /// Takes the next chunk. Throws and changes nothing if the chunk doesn't continue the previous ones.
    package func take(_ chunk: CheckpointChunk) throws(CheckpointTransferError) {
        for (piece, bytes) in try assembly.take(chunk) { try take(piece, bytes) }
    }

    private func take(_ piece: StoredPiece?, _ bytes: [UInt8]) throws(CheckpointTransferError) {
        do {
            guard let piece else {
                manifest = try bytes.withUnsafeBytes { try ShardManifest($0) }
                return
            }
            var renumbered = bytes
            if piece.kind == .leaderboardManifest {
                let list = try bytes.withUnsafeBytes { try PieceList($0) }
                namedCount += 1 + list.pieces.count
                renumbered = try list.renumbered(by: offset)
            }
            pieceCount += 1
            batch.write(renumbered, to: CheckpointKey(try piece.renumbered(by: offset), of: shard))
        } catch {
            throw .damaged("\(error)")
        }
        if batch.isFull { try commit() }
    }

    /// Verifies the checkpoint by loading it, and makes it this store's only one of the shard. Returns its generation
    /// here.
    package func finish() throws(CheckpointTransferError) -> UInt64 {
        guard let manifest, manifest.generation == assembly.source,
            pieceCount == namedCount + manifest.requestPieces.count
        else {
            throw .damaged("the checkpoint arrived incomplete")
        }
        try commit()
        do throws(ByteReader.Problem) {
            let renumbered = try manifest.renumbered(generation: generation, by: offset, retiring: older)
            try verify(renumbered)
            for old in generations { batch.remove(CheckpointKey(manifest: old, of: shard)) }
            batch.write(renumbered.encoded(), to: CheckpointKey(manifest: generation, of: shard))
        } catch {
            throw .damaged("\(error)")
        }
        try commit()
        try? store.remove(older, of: shard)
        return generation
    }

    private func verify(_ manifest: ShardManifest) throws(ByteReader.Problem) {
        let loader = LeaderboardLoader(reading: store.reader(of: shard))
        do {
            try loader.verifyRequests(of: try Shard(id: shard, manifest, settings: settings))
            for stored in manifest.leaderboards { _ = try loader.verify(stored) }
        } catch {
            throw .invalid("\(error)")
        }
    }

    /// Deletes everything that was written. If this fails, recovery does it.
    package func discard() {
        batch = CheckpointBatch()
        let known = Set(older)
        guard let all = try? store.pieces(of: shard) else { return }
        try? store.remove(all.filter { !known.contains($0) }, of: shard)
    }

    private func commit() throws(CheckpointTransferError) {
        do throws(CheckpointStoreError) { try store.commit(batch) } catch { throw .store(error) }
        batch = CheckpointBatch()
    }
}

extension CheckpointStore {
    /// All pieces of a shard except the shard's manifests.
    func pieces(of shard: ShardID) throws(CheckpointStoreError) -> [StoredPiece] {
        var pieces: [StoredPiece] = []
        for kind in [StoredPiece.Kind.leaderboardManifest, .entryChunk, .memberChunk] {
            let stored = CheckpointKey(StoredPiece(kind: kind, serial: 0), of: shard).kind
            pieces += try serials(of: stored, shard: shard).map { StoredPiece(kind: kind, serial: $0) }
        }
        return pieces
    }

    func removeManifests(of shard: ShardID, where isRemoved: (UInt64) -> Bool) throws(CheckpointStoreError) {
        var batch = CheckpointBatch()
        for generation in try serials(of: .shardManifest, shard: shard) where isRemoved(generation) {
            batch.remove(CheckpointKey(manifest: generation, of: shard))
        }
        try commit(batch)
    }

    func remove(_ pieces: [StoredPiece], of shard: ShardID) throws(CheckpointStoreError) {
        var batch = CheckpointBatch()
        for piece in pieces {
            batch.remove(CheckpointKey(piece, of: shard))
            if batch.isFull { try commit(exchange(&batch, with: CheckpointBatch())) }
        }
        try commit(batch)
    }
}
