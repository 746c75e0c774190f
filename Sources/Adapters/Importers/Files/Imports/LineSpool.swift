import Cryptography
import Formats
import Foundation
import ShardModel

/// Lines that wait in a temporary file, in parts that fit into one request.
///
/// A part is stored as the JSON of its lines, followed by the memory of their `ImportBatch.Line`s.
package final class LineSpool {
    // A score's idempotency key has its part and its place there. So these limits and a line's length must not change.
    private static let lineCountMax = 1000
    private static let byteCountMax = 512 << 10

    private let file: UnsafeMutablePointer<FILE>
    private var parts: [(text: Range<Int>, lineCount: Int)] = []
    private var fileByteCount = 0
    /// The part that is being filled.
    private var text = ByteWriter()
    private var lines: [ImportBatch.Line] = []
    private var userHashes: [UInt64] = []
    /// A line counts with two more bytes and the digits of its row.
    private var extraByteCount = 0
    private var users = HashSet()
    /// Of the JSON in all closed parts.
    private(set) var hash = SHA256()
    /// Whether the last line is read first.
    var isReversed = false

    init() throws {
        guard let file = tmpfile() else { throw systemProblem("There is no room for a temporary file") }
        self.file = file
    }

    deinit { fclose(file) }

    package var partCount: Int { parts.count }

    /// - Parameter userHash: of the leaderboard, the levels and the user; nil for a line that never counts as merged
    func append(_ json: UnsafeRawBufferPointer, row: Int, userHash: UInt64? = nil, isDespiteClear: Bool = false) {
        let start = Int32(text.count)
        text.write(bytes: json)
        lines.append(
            .init(
                row: row, start: start, end: Int32(text.count), isMerged: userHash != nil,
                isDespiteClear: isDespiteClear))
        if let userHash { userHashes.append(userHash) }
        var rest = row
        repeat { (rest, extraByteCount) = (rest / 10, extraByteCount + 1) } while rest > 0
        extraByteCount += 2
        if lines.count == Self.lineCountMax || text.count + extraByteCount >= Self.byteCountMax { closePart() }
    }

    private func closePart() {
        // Until here, each line with a user is marked as merged.
        var areKnown = users.insert(userHashes, countMax: PreparedImport.rememberedCountMax).makeIterator()
        for index in lines.indices where lines[index].isMerged { lines[index].isMerged = areKnown.next() == true }
        text.withBytes { hash.update($0) }
        parts.append((fileByteCount..<fileByteCount + text.count, lines.count))
        lines.withUnsafeBytes { text.write(bytes: $0) }
        _ = text.withBytes { fwrite($0.baseAddress, 1, $0.count, file) }
        (fileByteCount, extraByteCount) = (fileByteCount + text.count, 0)
        text.truncate(to: 0)
        lines.removeAll(keepingCapacity: true)
        userHashes.removeAll(keepingCapacity: true)
    }

    func finish() throws {
        if !lines.isEmpty { closePart() }
        users = HashSet()
        guard fflush(file) == 0, ferror(file) == 0 else { throw systemProblem("The temporary file can't be written") }
    }

    package func part(_ index: Int) throws -> ImportBatch {
        let (text, lineCount) = parts[isReversed ? parts.count - 1 - index : index]
        var lines: [ImportBatch.Line] = try read(lineCount, at: text.upperBound)
        if isReversed { lines.reverse() }
        return ImportBatch(text: try read(text.count, at: text.lowerBound), lines: lines[...])
    }

    private func read<Element: BitwiseCopyable>(_ count: Int, at offset: Int) throws -> [Element] {
        try Array(unsafeUninitializedCapacity: count) { elements, readCount in
            let byteCount = count * MemoryLayout<Element>.stride
            guard pread(fileno(file), elements.baseAddress, byteCount, offset) == byteCount else {
                throw systemProblem("The temporary file can't be read")
            }
            readCount = count
        }
    }
}
