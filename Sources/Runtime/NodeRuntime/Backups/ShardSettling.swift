package import Leaderboards
import ShardEngine
package import ShardModel
package import StoragePorts

/// Puts a shard of a backup into the checkpoint stores of new nodes, with records that begin its history in a new log.
///
/// The records continue the folded ones, with an epoch that was never used. The checkpoint reflects them, so it fits
/// the new log. Until `finish` names their position there, the stores hold pieces without a manifest, which count for
/// nothing.
package struct ShardSettling {
    /// The record that the new log's first one follows.
    package let foundation: LogFoundation
    package let records: [EncodedRecord]
    private let stores: [any CheckpointStore]
    let manifest: ShardManifest

    /// The node that takes the shard over.
    package struct Heir: Sendable {
        package var node: UInt64
        package var incarnation: UInt64
        /// Releases the shard, so that its proper owner can claim it.
        package var releases: Bool

        package init(node: UInt64, incarnation: UInt64, releases: Bool) {
            self.node = node
            self.incarnation = incarnation
            self.releases = releases
        }
    }

    /// - Parameters:
    ///   - pieces: pieces of the checkpoint that the folding began with, its manifest first
    ///   - epochMax: no record of the backup has a higher epoch
    package init(
        _ folding: ShardFolding, pieces: [CheckpointKey], of source: (any CheckpointStore)?,
        into stores: [any CheckpointStore], heir: Heir, epochMax: UInt64
    ) throws(CheckpointStoreError) {
        try self.init(
            folding.recovered.shard, behind: folding.end, pieces: pieces, of: source, into: stores, heir: heir,
            epochMax: epochMax)
    }

    init(
        _ shard: Shard, behind foundation: LogFoundation, pieces: [CheckpointKey] = [],
        of source: (any CheckpointStore)? = nil,
        into stores: [any CheckpointStore], heir: Heir, epochMax: UInt64 = 0
    ) throws(CheckpointStoreError) {
        self.stores = stores
        self.foundation = foundation
        let epoch = max(epochMax, foundation.epoch) + 1
        records = Self.records(of: shard.id, behind: foundation, epoch: epoch, heir)
        var batch = CheckpointBatch()
        func write(_ bytes: [UInt8], to key: CheckpointKey) throws(CheckpointStoreError) {
            batch.write(bytes, to: key)
            guard batch.isFull else { return }
            for store in stores { try store.commit(batch) }
            batch = CheckpointBatch()
        }
        if let source {
            for key in pieces where key.kind != .shardManifest {
                guard let piece = try source.piece(key) else { throw .failed("\(key) is missing") }
                try write(piece, to: key)
            }
        }
        shard.beginCheckpoint(
            generation: (pieces.first?.serial ?? 0) + 1, position: .start,
            number: foundation.number + UInt64(records.count), hash: records.last!.hash, epoch: epoch)
        while true {
            let taken = shard.takePieces(byteCount: CheckpointBatch.byteCountTarget / 4)
            if taken.isEmpty { break }
            for (piece, bytes) in taken { try write(bytes, to: CheckpointKey(piece, of: shard.id)) }
        }
        let (manifest, leaderboards, _) = shard.finishCheckpoint()
        for (piece, bytes) in leaderboards { try write(bytes, to: CheckpointKey(piece, of: shard.id)) }
        for store in stores { try store.commit(batch) }
        self.manifest = manifest
    }

    private static func records(
        of shard: ShardID, behind foundation: LogFoundation, epoch: UInt64, _ heir: Heir
    ) -> [EncodedRecord] {
        var records: [EncodedRecord] = []
        for kind in heir.releases ? [LogRecord.Kind.claim, .release] : [.claim] {
            records.append(
                LogRecord(
                    kind: kind, shard: shard, epoch: epoch, node: heir.node, incarnation: heir.incarnation,
                    number: foundation.number + UInt64(records.count) + 1,
                    previousHash: records.last?.hash ?? foundation.hash, payload: []
                ).encoded())
        }
        return records
    }

    /// Completes the checkpoint. The last of the records is at `position`.
    package func finish(at position: LogPosition) throws(CheckpointStoreError) {
        var manifest = manifest
        manifest.position = position
        var batch = CheckpointBatch()
        batch.write(manifest.encoded(), to: CheckpointKey(manifest: manifest.generation, of: records[0].shard))
        for store in stores { try store.commit(batch) }
    }
}
