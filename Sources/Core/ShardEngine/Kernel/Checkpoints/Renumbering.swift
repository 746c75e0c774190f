internal import Leaderboards
package import ShardModel

// A checkpoint from another store has that store's serials, which may already be in use here. So all serials are
// increased by the same offset, beyond any in use. Chunks don't contain their own serials; the manifests that refer to
// them are rewritten.
extension ShardManifest {
    /// The manifest of the same checkpoint with increased serials.
    ///
    /// - Parameter retired: pieces that are no longer used with this checkpoint, and are removed with the next one
    package func renumbered(
        generation: UInt64, by offset: UInt64, retiring retired: [StoredPiece]
    ) throws(ByteReader.Problem) -> ShardManifest {
        // Only the older version could write such a manifest.
        guard hasUsage else { throw .invalid("a checkpoint of an older version is not handed over") }
        var copy = self
        for (index, stored) in leaderboards.enumerated() {
            copy.leaderboards[index].manifest = try raise(stored.manifest, below: nextSerial, by: offset)
        }
        (copy.generation, copy.retired) = (generation, retired)
        copy.nextSerial = try raise(nextSerial, below: .max, by: offset)
        copy.requestSerials = try raise(requestSerials, by: offset)
        return copy
    }
}

extension StoredPiece {
    /// The same piece with an increased serial.
    package func renumbered(by offset: UInt64) throws(ByteReader.Problem) -> StoredPiece {
        StoredPiece(kind: kind, serial: try raise(serial, below: .max, by: offset))
    }
}

/// A leaderboard's manifest, for transfers between stores.
package struct PieceList: Sendable {
    private var manifest: LeaderboardManifest

    package init(_ bytes: UnsafeRawBufferPointer) throws(ByteReader.Problem) {
        manifest = try LeaderboardManifest(bytes)
    }

    /// All pieces that it refers to.
    package var pieces: [StoredPiece] { manifest.pieces(serial: 0).all.filter { $0.kind != .leaderboardManifest } }

    /// The encoded manifest with increased serials.
    package func renumbered(by offset: UInt64) throws(ByteReader.Problem) -> [UInt8] {
        var renumbered = manifest
        renumbered.memberChunks = try raise(manifest.memberChunks, by: offset)
        renumbered.noteChunks = try raise(manifest.noteChunks, by: offset)
        for (slot, serial) in manifest.attachments.enumerated() where serial != 0 {
            renumbered.attachments[slot] = try raise(serial, below: .max, by: offset)
        }
        renumbered.allTime.chunks = try raise(manifest.allTime.chunks, by: offset)
        for index in renumbered.seasons.indices {
            renumbered.seasons[index].board.chunks = try raise(manifest.seasons[index].board.chunks, by: offset)
        }
        return renumbered.encoded()
    }
}

private func raise(_ serials: [UInt64], by offset: UInt64) throws(ByteReader.Problem) -> [UInt64] {
    try serials.map { serial throws(ByteReader.Problem) in try raise(serial, below: .max, by: offset) }
}

private func raise(_ serial: UInt64, below bound: UInt64, by offset: UInt64) throws(ByteReader.Problem) -> UInt64 {
    let (raised, overflows) = serial.addingReportingOverflow(offset)
    guard serial < bound, !overflows, raised < 1 << 62 else { throw .invalid("serial \(serial)") }
    return raised
}
