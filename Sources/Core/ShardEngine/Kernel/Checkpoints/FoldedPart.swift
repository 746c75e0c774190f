import ShardModel

/// A folded leaderboard in a checkpoint, which contains it as it was at the start.
///
/// Unfolding thousands of leaderboards at the start would hold up every command of the shard. So the start makes a copy,
/// which shares the folded bytes, and the copy is unfolded when it's stored.
struct FoldedPart {
    let leaderboard: Leaderboard
    private let copy: Leaderboard
    private let manifest: UInt64
    /// Nil until the copy is stored.
    private(set) var pieces: StoredPieces?
    private var sealedSeasons: [LeaderboardManifest.StoredSeason] = []

    /// How many bytes could be written in the time that unfolding takes.
    static let unfoldingBytes = 4096

    init(_ leaderboard: Leaderboard, manifest: UInt64) {
        self.leaderboard = leaderboard
        self.manifest = manifest
        copy = Leaderboard(copying: leaderboard)
        leaderboard.isClean = true
    }

    /// Adds all changed chunks and the manifest to `written`. Returns the pieces that the checkpoint no longer needs.
    mutating func store(into written: inout [EncodedPiece], nextSerial: inout UInt64) -> [StoredPiece] {
        let old = leaderboard.stored
        let pieces = storeCopy(into: &written, nextSerial: &nextSerial)
        self.pieces = pieces
        // Nothing else may refer to the copy's boards now, or it would stay unfolded.
        _ = copy.rest()
        return old?.retired(by: pieces) ?? []
    }

    private mutating func storeCopy(into written: inout [EncodedPiece], nextSerial: inout UInt64) -> StoredPieces {
        let part = copy.beginSnapshot(manifest: manifest, nextSerial: &nextSerial)
        part.takeAll(into: &written)
        sealedSeasons = part.manifest.sealedSeasons
        copy.noteStored(sealedSeasons)
        return part.pieces
    }

    /// Call this when the checkpoint is durable. Returns the leaderboard's pieces.
    func complete() -> StoredPieces {
        guard let pieces else { preconditionFailure("the leaderboard isn't stored") }
        leaderboard.stored = pieces
        if leaderboard.isClean, leaderboard.isResting, copy.isResting {
            // The copy knows which chunks are stored.
            leaderboard.folded = copy.folded
            leaderboard.seasonSlots = copy.seasonSlots
        } else {
            leaderboard.noteStored(sealedSeasons)
        }
        if !leaderboard.hasLeft { leaderboard.enlist() }
        return pieces
    }
}
