internal import Leaderboards
internal import ShardEngine
internal import ShardModel

/// Puts the pieces of a checkpoint together from its chunks (`CheckpointReader`).
struct PieceAssembly {
    let shard: ShardID
    /// The place of the next chunk.
    private(set) var place = CheckpointPlace.start
    private(set) var byteCount = 0
    /// The checkpoint's generation in the source store.
    private(set) var source: UInt64?
    /// Whether the shard's manifest has arrived, which is the last piece.
    private(set) var isComplete = false
    private var piece: (piece: StoredPiece?, byteCount: Int, bytes: [UInt8])?

    init(of shard: ShardID) { self.shard = shard }

    /// Takes the next chunk. Returns the pieces that it completes; nil stands for the shard's manifest. Throws and
    /// changes nothing if the chunk doesn't continue the previous ones.
    mutating func take(
        _ chunk: CheckpointChunk
    ) throws(CheckpointTransferError) -> [(piece: StoredPiece?, bytes: [UInt8])] {
        guard chunk.shard == shard, chunk.place == place, chunk.generation == source ?? chunk.generation else {
            throw .damaged("a chunk from the wrong checkpoint or offset")
        }
        guard !isComplete, !chunk.fragments.isEmpty else { throw .damaged("a chunk without pieces") }
        source = chunk.generation
        let pieces = try chunk.fragments.map { fragment throws(CheckpointTransferError) in try take(fragment) }
        guard chunk.isLast == isComplete else { throw .damaged("the checkpoint does not end with its manifest") }
        return pieces.compactMap { $0 }
    }

    private mutating func take(
        _ fragment: CheckpointChunk.Fragment
    ) throws(CheckpointTransferError) -> (piece: StoredPiece?, bytes: [UInt8])? {
        guard !isComplete else { throw .damaged("a piece after the shard's manifest") }
        if place.bytes == 0 { piece = (fragment.piece, fragment.byteCount, []) }
        guard var current = piece, current.piece == fragment.piece, current.byteCount == fragment.byteCount,
            current.bytes.count + fragment.bytes.count <= current.byteCount,
            !fragment.bytes.isEmpty || fragment.byteCount == 0
        else { throw .damaged("a fragment that does not continue its piece") }
        piece = nil
        current.bytes += fragment.bytes
        byteCount += fragment.bytes.count
        guard current.bytes.count == current.byteCount else {
            place.bytes = current.bytes.count
            piece = current
            return nil
        }
        place = CheckpointPlace(pieces: place.pieces + 1, bytes: 0)
        isComplete = current.piece == nil
        return (current.piece, current.bytes)
    }
}

extension CheckpointChunk {
    /// Decodes a chunk from the bytes of an answer.
    init(receiving bytes: [UInt8]) throws(CheckpointTransferError) {
        do { self = try bytes.withUnsafeBytes { try CheckpointChunk($0) } } catch { throw .damaged("\(error)") }
    }
}
