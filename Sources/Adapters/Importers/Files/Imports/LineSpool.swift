import Formats
import Foundation
import ShardModel

/// A JSON object that an import sends for a row of its source.
package struct ImportLine: Sendable {
    let row: Int
    /// An earlier row has the same user and leaderboard.
    let isMerged: Bool
    let json: ArraySlice<UInt8>
}

/// Lines that wait in a temporary file, in parts that fit into one request.
///
/// A line is stored as `ROW`, then `+` if it is merged or else a space, its JSON and a line feed.
package final class LineSpool {
    // A score's idempotency key has its part and its place there. So these limits and a line's length must not change.
    private static let lineCountMax = 1000
    private static let byteCountMax = 512 << 10

    private let file: UnsafeMutablePointer<FILE>
    private var parts: [Range<Int>] = []
    /// The part that is being filled.
    private var open = ByteWriter()
    private var openLineCount = 0
    /// Whether the last line is read first.
    var isReversed = false

    init() throws {
        guard let file = tmpfile() else { throw systemProblem("There is no room for a temporary file") }
        self.file = file
    }

    deinit { fclose(file) }

    package var partCount: Int { parts.count }

    func append(_ json: UnsafeRawBufferPointer, row: Int, isMerged: Bool = false) {
        String(row).scanned { open.write(bytes: $0) }
        open.write(UInt8(ascii: isMerged ? "+" : " "))
        open.write(bytes: json)
        open.write(UInt8(ascii: "\n"))
        openLineCount += 1
        if openLineCount == Self.lineCountMax || open.count >= Self.byteCountMax { closePart() }
    }

    private func closePart() {
        let start = parts.last?.upperBound ?? 0
        _ = open.withBytes { fwrite($0.baseAddress, 1, $0.count, file) }
        parts.append(start..<start + open.count)
        open.truncate(to: 0)
        openLineCount = 0
    }

    func finish() throws {
        if openLineCount > 0 { closePart() }
        guard fflush(file) == 0, ferror(file) == 0 else { throw systemProblem("The temporary file can't be written") }
    }

    package func part(_ index: Int) throws -> [ImportLine] {
        let part = parts[isReversed ? parts.count - 1 - index : index]
        var bytes = [UInt8](repeating: 0, count: part.count)
        guard pread(fileno(file), &bytes, part.count, part.lowerBound) == part.count else {
            throw systemProblem("The temporary file can't be read")
        }
        var (lines, index) = ([ImportLine](), 0)
        lines.reserveCapacity(Self.lineCountMax)
        while index < bytes.count {
            var row = 0
            while bytes[index] >= UInt8(ascii: "0") { (row, index) = (row * 10 + Int(bytes[index] & 15), index + 1) }
            let end = index + bytes.withUnsafeBytes { $0.part(from: index).count(before: "\n") }
            lines.append(
                ImportLine(row: row, isMerged: bytes[index] == UInt8(ascii: "+"), json: bytes[index + 1..<end]))
            index = end + 1
        }
        return isReversed ? lines.reversed() : lines
    }
}

extension ArraySlice<ImportLine> {
    /// The body for `POST /v1/scores/update`.
    package var updates: [UInt8] { body(after: #"{"updates":["#) }

    /// The body for `POST /v1/players`. It doesn't replace a name that was set directly or reset.
    package var players: [UInt8] { body(after: #"{"from_metadata":true,"players":["#) }

    private func body(after start: String) -> [UInt8] {
        var bytes = [UInt8](start.utf8)
        bytes.reserveCapacity(reduce(bytes.count + 2) { $0 + $1.json.count + 1 })
        for index in indices {
            if index != startIndex { bytes.append(UInt8(ascii: ",")) }
            bytes += self[index].json
        }
        bytes += "]}".utf8
        return bytes
    }
}
