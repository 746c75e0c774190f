import Leaderboards
import RankTrees

/// The columns that a board's entries had when a checkpoint began, for those that have changed since.
///
/// Scattered scores reach nearly every chunk within a moment, so encoding a chunk before its first change would stall the
/// shard. A command only copies the twig and one row, and the checkpoint combines them at its own pace.
final class FormerRows {
    struct Row {
        let further: [UInt64]
        let time: Int64
        let member: UInt32
        let values: [UInt32]
        let metadata: [UInt8]?
    }

    /// A row with its place in a chunk.
    typealias Placed = (place: Int, row: Row)

    /// Commands encode one chunk for this many rows, which bounds the rows to an eighth of the board.
    private static let rowsPerChunk = 128

    /// A bit for each slot that was kept or encoded.
    private var seen = PagedColumn<UInt64>(absent: 0)
    /// By the high bits of the slot and then by slot, so that no dictionary takes long to grow.
    private var rows: [UInt32: [UInt32: Row]] = [:]
    private var keptCount = 0

    /// Copies an entry's columns before their first change. Returns whether the caller must encode a chunk.
    func keep(_ slot: UInt32, of board: Board) -> Bool {
        guard markSeen(slot) else { return false }
        rows[slot >> 16, default: [:]][slot] = Row(
            further: board.rules.columns.indices.dropFirst().map { board.further[board.furtherIndex(slot, $0)] },
            time: board.updatedAt[Int(slot)], member: board.member(of: slot),
            values: board.slices.map { $0.forest.tree(of: slot) ?? 0 }, metadata: board.metadata(of: slot))
        keptCount += 1
        return keptCount % Self.rowsPerChunk == 0
    }

    /// Removes and returns the rows of a chunk, in order.
    func take(_ slots: UnsafeBufferPointer<UInt32>) -> [Placed] {
        var taken: [Placed] = []
        for (place, slot) in slots.enumerated() where !markSeen(slot) {
            if let row = rows[slot >> 16]?.removeValue(forKey: slot) { taken.append((place, row)) }
        }
        return taken
    }

    /// False if it was seen before.
    @inline(__always)
    private func markSeen(_ slot: UInt32) -> Bool {
        let (word, bit) = (seen[Int(slot / 64)], UInt64(1) << (slot % 64))
        seen[Int(slot / 64)] = word | bit
        return word & bit == 0
    }
}
