import RankTrees
package import ShardModel

package typealias EncodedPiece = (piece: StoredPiece, bytes: [UInt8])

func takeSerial(_ next: inout UInt64) -> UInt64 { exchange(&next, with: next + 1) }

/// The chunks of one board for a checkpoint.
///
/// `contents` is fixed when the checkpoint starts. `written` collects the encoded chunks.
struct BoardSnapshot {
    /// The serials of all chunks in rank order, including unchanged ones.
    var contents: [UInt64] = []
    /// How many changed chunks are still to be encoded.
    var pendingCount = 0
    /// Nil until an entry changes.
    var formerRows: FormerRows?
    var written: [EncodedPiece] = []
}

struct MemberSnapshot {
    /// The changed pages of notes, and the new attachments, that are left to take.
    var notes: [(serial: UInt64, bytes: [UInt8])] = []
    /// The serial of each chunk in slot order.
    var contents: [UInt64] = []
    var written: [EncodedPiece] = []
}

extension Board {
    func beginSnapshot(nextSerial: inout UInt64) {
        var snapshot = BoardSnapshot()
        for twig in ranking.forest.beginSnapshot() {
            let serial = twig.isDirty ? takeSerial(&nextSerial) : twig.tag
            if twig.isDirty {
                snapshot.pendingCount += 1
                ranking.forest.setTag(serial, ofTwig: twig.id)
            }
            snapshot.contents.append(serial)
        }
        self.snapshot = snapshot
    }

    /// Call this before removing an entry, or changing anything of it but its key.
    @inline(__always)
    func touch(_ slot: UInt32) {
        touchCount &+= 1
        ranking.forest.touch(slot)
        if snapshot?.pendingCount ?? 0 > 0 { keepFormerRow(slot) }
    }

    @inline(never)
    private func keepFormerRow(_ slot: UInt32) {
        let rows = snapshot?.formerRows ?? FormerRows()
        snapshot?.formerRows = rows
        if rows.keep(slot, of: self) { _ = takeChunk() }
    }

    /// Writes one more chunk. False if there is none.
    func takeChunk() -> Bool {
        guard let twig = ranking.forest.takeNextTwig() else { return false }
        let bytes = EntryChunk.encode(twig, of: self, former: snapshot!.formerRows?.take(twig.slots) ?? [])
        snapshot!.written.append((StoredPiece(kind: .entryChunk, serial: twig.tag), bytes))
        snapshot!.pendingCount -= 1
        return true
    }

    /// Call this before changing or removing an entry. Checkpoints and components may need the old one.
    @inline(__always)
    func willChange(_ slot: UInt32) {
        Components.willChange(slot, in: self)
        touch(slot)
    }
}

extension Members {
    /// - Parameter stored: serials of the last checkpoint's chunks
    func beginSnapshot(stored: [UInt64], nextSerial: inout UInt64) {
        let contents = table.beginSnapshot().map {
            $0.isDirty || $0.chunk >= stored.count ? takeSerial(&nextSerial) : stored[$0.chunk]
        }
        snapshot = MemberSnapshot(contents: contents)
    }

    func drain() {
        while let names = table.takeSetAside() { write(names) }
    }

    func takeChunk() -> Bool {
        guard let names = table.takeNextChunk() else { return false }
        write(names)
        return true
    }

    private func write(_ names: FrozenNames) {
        let piece = StoredPiece(kind: .memberChunk, serial: snapshot!.contents[names.chunk])
        snapshot!.written.append((piece, MemberChunk.encode(names, of: self)))
    }
}
