package import Leaderboards
import NodeCalls
package import ShardEngine
package import ShardModel
package import StoragePorts

/// Reads a stored checkpoint as a sequence of chunks, which `CheckpointCopy` writes into another store.
///
/// The order of its pieces follows from its manifests alone: request keys, each leaderboard's chunks and then its
/// manifest, and the shard's manifest last. So any chunk can be asked for again. Blocks while it reads.
package struct CheckpointReader: Sendable {
    package let shard: ShardID
    package let generation: UInt64
    /// The last record that the checkpoint reflects.
    package let record: ShardPoint
    private let store: any CheckpointStore
    private let pieces: [StoredPiece]

    /// Reads the manifests.
    package init(
        _ store: any CheckpointStore, shard: ShardID, generation: UInt64
    ) throws(CheckpointTransferError) {
        self.store = store
        self.shard = shard
        self.generation = generation
        let manifest = try store.manifest(generation, of: shard)
        record = ShardPoint(manifest)
        let loader = LeaderboardLoader(reading: store.reader(of: shard))
        var pieces = manifest.requestPieces
        for stored in manifest.leaderboards {
            do throws(LoadError) {
                let all = try loader.pieces(of: stored).all
                // Chunks first: a manifest must not exist before the pieces that it names.
                pieces += all.dropFirst() + all.prefix(1)
            } catch {
                if case .missing = error { throw .gone("\(error)") }
                throw .damaged("\(error)")
            }
        }
        self.pieces = pieces
    }

    /// Without the shard's manifest.
    package var pieceCount: Int { pieces.count }

    /// The chunk at `place`, with as many pieces as it holds.
    package func chunk(at place: CheckpointPlace) throws(CheckpointTransferError) -> CheckpointChunk {
        var chunk = CheckpointChunk(shard: shard, generation: generation, at: place)
        var next = place
        while chunk.room > 0, next.pieces <= pieces.count {
            let piece = next.pieces < pieces.count ? pieces[next.pieces] : nil
            let key =
                piece.map { CheckpointKey($0, of: shard) }
                ?? CheckpointKey(manifest: generation, of: shard)
            let fragment = try read(key, piece, from: next.bytes, atMost: chunk.room)
            // A small piece isn't divided, since it must be read as a whole.
            let isDivided = next.bytes + fragment.bytes.count < fragment.byteCount
            if isDivided, !chunk.fragments.isEmpty, fragment.byteCount <= CheckpointChunk.byteCountMax / 2 { break }
            chunk.append(fragment)
            next.bytes += fragment.bytes.count
            if isDivided { break }
            next = CheckpointPlace(pieces: next.pieces + 1, bytes: 0)
        }
        chunk.isLast = next.pieces > pieces.count
        return chunk
    }

    private func read(
        _ key: CheckpointKey, _ piece: StoredPiece?, from offset: Int, atMost room: Int
    ) throws(CheckpointTransferError) -> CheckpointChunk.Fragment {
        let found = try store.read(key) { bytes -> CheckpointChunk.Fragment? in
            guard offset <= bytes.count, bytes.count <= CheckpointChunk.pieceByteCountMax else { return nil }
            let end = min(bytes.count, offset + room)
            return CheckpointChunk.Fragment(piece, byteCount: bytes.count, bytes: Array(bytes[offset..<end]))
        }
        guard let found else { throw .damaged("\(key) has no byte \(offset)") }
        return found
    }
}

/// Why a checkpoint couldn't be transferred.
package enum CheckpointTransferError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The checkpoint or a piece of it doesn't exist any more.
    case gone(String)
    /// The maximum number of transfers is under way.
    case busy
    /// The checkpoint isn't what was written, or isn't a checkpoint.
    case damaged(String)
    /// Writing to the destination failed.
    case store(CheckpointStoreError)
    /// Reading from the source failed.
    case unreadable(CheckpointStoreError)

    init(reading error: CheckpointStoreError) {
        if case .corrupted(let reason) = error { self = .damaged(reason) } else { self = .unreadable(error) }
    }

    package var description: String {
        switch self {
        case .gone(let reason): "the checkpoint is gone: \(reason)"
        case .busy: "too many checkpoints are being transferred"
        case .damaged(let reason): "the checkpoint is damaged: \(reason)"
        case .store(let error), .unreadable(let error): error.description
        }
    }
}

extension CheckpointStore {
    /// The manifest of a checkpoint.
    package func manifest(_ generation: UInt64, of shard: ShardID) throws(CheckpointTransferError) -> ShardManifest {
        let key = CheckpointKey(manifest: generation, of: shard)
        let found = try read(key) { bytes in Result { try ShardManifest(bytes) } }
        do { return try found.get() } catch { throw .damaged("\(key): \(error)") }
    }

    fileprivate func read<Value>(
        _ key: CheckpointKey, _ body: (UnsafeRawBufferPointer) -> Value
    ) throws(CheckpointTransferError) -> Value {
        let found: Value?
        do { found = try withPiece(key) { body($0) } } catch { throw CheckpointTransferError(reading: error) }
        guard let found else { throw .gone("\(key)") }
        return found
    }

    /// Reads a shard's pieces on the caller's thread.
    func reader(of shard: ShardID, counting: @escaping @Sendable (Int) -> Void = { _ in }) -> LeaderboardLoader.Reader {
        { piece, body throws(LoadError) in
            var problem: LoadError?
            let found: Void?
            do throws(CheckpointStoreError) {
                found = try withPiece(CheckpointKey(piece, of: shard)) { bytes throws(CheckpointStoreError) in
                    counting(bytes.count)
                    do throws(LoadError) { try body(bytes) } catch { problem = error }
                }
            } catch {
                throw .unreadable(piece, "\(error)")
            }
            if let problem { throw problem }
            if found == nil { throw .missing(piece) }
        }
    }
}
