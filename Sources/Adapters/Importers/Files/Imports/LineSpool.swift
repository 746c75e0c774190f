import Foundation

/// A JSON object that an import sends for a row of its source.
package struct ImportLine: Sendable {
    let row: Int
    /// An earlier row has the same user and leaderboard.
    var isMerged = false
    let json: [UInt8]
}

/// Lines that wait in a temporary file, in parts that fit into one request.
///
/// A line is stored as `ROW`, then `+` if it is merged or else a space, its JSON and a line feed.
package final class LineSpool {
    private static let lineCountMax = 1000
    private static let byteCountMax = 512 << 10

    private let file: UnsafeMutablePointer<FILE>
    private var parts: [(offset: Int, byteCount: Int, lineCount: Int)] = []
    private var byteCount = 0
    /// Whether the last line is read first.
    var isReversed = false

    init() throws {
        guard let file = tmpfile() else { throw systemProblem("There is no room for a temporary file") }
        self.file = file
    }

    deinit { fclose(file) }

    package var partCount: Int { parts.count }

    func append(_ line: ImportLine) {
        if parts.last.map({ $0.lineCount == Self.lineCountMax || $0.byteCount >= Self.byteCountMax }) ?? true {
            parts.append((byteCount, 0, 0))
        }
        let bytes = Array("\(line.row)\(line.isMerged ? "+" : " ")".utf8) + line.json + [10]
        fwrite(bytes, 1, bytes.count, file)
        byteCount += bytes.count
        parts[parts.count - 1].byteCount += bytes.count
        parts[parts.count - 1].lineCount += 1
    }

    func finish() throws {
        guard fflush(file) == 0, ferror(file) == 0 else { throw systemProblem("The temporary file can't be written") }
    }

    package func part(_ index: Int) throws -> [ImportLine] {
        let part = parts[isReversed ? parts.count - 1 - index : index]
        var bytes = [UInt8](repeating: 0, count: part.byteCount)
        guard pread(fileno(file), &bytes, part.byteCount, part.offset) == part.byteCount else {
            throw systemProblem("The temporary file can't be read")
        }
        let lines = bytes.split(separator: 10).map { text in
            let digits = text.prefix { $0 >= UInt8(ascii: "0") }
            return ImportLine(
                row: digits.reduce(0) { $0 * 10 + Int($1 & 15) }, isMerged: text[digits.endIndex] == UInt8(ascii: "+"),
                json: Array(text.dropFirst(digits.count + 1)))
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
        for index in indices {
            if index != startIndex { bytes.append(UInt8(ascii: ",")) }
            bytes += self[index].json
        }
        return bytes + "]}".utf8
    }
}
