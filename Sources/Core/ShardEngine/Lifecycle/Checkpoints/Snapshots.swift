import RankTrees
package import ShardModel

package typealias EncodedPiece = (piece: StoredPiece, bytes: [UInt8])

func takeSerial(_ next: inout UInt64) -> UInt64 { exchange(&next, with: next + 1) }

/// The chunks of one board for a checkpoint.
///
/// `contents` is fixed when the checkpoint starts. `written` collects chunks, both those taken by the checkpoint and
/// those that a command was about to change.
struct BoardSnapshot {
    /// The serials of all chunks in rank order, including unchanged ones.
    var contents: [UInt64] = []
    /// New serials of changed chunks, by twig.
    var serials: [UInt32: UInt64] = [:]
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
                snapshot.serials[twig.id] = serial
                ranking.forest.setTag(serial, ofTwig: twig.id)
            }
            snapshot.contents.append(serial)
        }
        self.snapshot = snapshot
    }

    /// Writes the chunks that a command has set aside. Call this before changing side data of any entry.
    @inline(__always)
    func drain() {
        if ranking.forest.hasSetAside { drainSetAside() }
    }

    @inline(never)
    private func drainSetAside() {
        while let twig = ranking.forest.takeSetAside() { write(twig) }
    }

    /// Writes one more chunk. False if there is none.
    func takeChunk() -> Bool {
        guard let twig = ranking.forest.takeNextTwig() else { return false }
        write(twig)
        return true
    }

    private func write(_ twig: borrowing FrozenTwig) {
        guard let serial = snapshot?.serials[twig.id] else { preconditionFailure("the twig isn't in the snapshot") }
        snapshot!.written.append((StoredPiece(kind: .entryChunk, serial: serial), EntryChunk.encode(twig, of: self)))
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
