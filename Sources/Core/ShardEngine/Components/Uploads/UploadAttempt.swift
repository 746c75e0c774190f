import Leaderboards

/// Decides which lines of a named upload's batch to enter: the new ones, and those that an earlier attempt refused.
///
/// Refused lines are bits in further entries of the `UploadTable`, one for each block of 64 lines, which older nodes replay
/// and ignore. A line whose bit is missing is skipped, so none counts twice.
struct UploadAttempt {
    private let name: String
    private let covered: UInt64
    private let now: Timestamp
    private var lastLine: UInt64
    /// The same before the last call of `take`.
    private var formerLastLine: UInt64 = 0
    private var blocks: [UInt64: (stored: UInt64, refused: UInt64)] = [:]

    init(name: String, covered: UInt64, at now: Timestamp) {
        (self.name, self.covered, self.now, lastLine) = (name, covered, now, covered)
    }

    /// Returns false if the line is to be skipped.
    mutating func take(_ line: UInt64, in table: UploadTable) -> Bool {
        let (index, bit) = (line / 64, UInt64(1) << (line % 64))
        if blocks[index] == nil {
            let stored = table.line(of: name(ofBlock: index), at: now)
            blocks[index] = (stored, stored)
        }
        (formerLastLine, lastLine) = (lastLine, max(lastLine, line))
        guard let block = blocks[index], block.refused & bit != 0 else { return line > covered }
        blocks[index]?.refused &= ~bit
        return true
    }

    /// Precondition: the line was taken.
    mutating func refuse(_ line: UInt64) { blocks[line / 64]?.refused |= 1 << (line % 64) }

    /// Leaves the line that was taken last to the next attempt.
    mutating func putBack(_ line: UInt64) {
        lastLine = formerLastLine
        if line <= covered { refuse(line) }
    }

    /// What to log. The progress is renewed with every block, so that it expires last.
    var operations: [UploadOperation] {
        var operations: [UploadOperation] = []
        for (index, block) in blocks.sorted(by: { $0.key < $1.key }) where block.refused != block.stored {
            operations.append(UploadOperation(upload: name(ofBlock: index), line: block.refused))
        }
        if operations.isEmpty, lastLine == covered { return [] }
        return operations + [UploadOperation(upload: name, line: lastLine)]
    }

    private func name(ofBlock index: UInt64) -> String { "\(name)\n\(index)" }
}
