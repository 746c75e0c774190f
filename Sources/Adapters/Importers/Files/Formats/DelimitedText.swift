import Formats

/// CSV and its kin, with any of the usual separators, below any title.
struct DelimitedText: ScoreSource {
    let hasTexts = true
    private let open: () throws -> ByteStream
    private var separator = UInt8(ascii: ",")
    private var header = Header()

    var prefersPoints: Bool { separator == UInt8(ascii: ",") }
    var names: [String] { header.names }
    var kind: String {
        "text with \(separator == 9 ? "tabs" : "'\(UnicodeScalar(separator))'") between cells, \(header.summary)"
    }

    init(_ open: @escaping () throws -> ByteStream, _ options: ImportOptions) throws {
        self.open = open
        var (header, chosen, cells) = (header, separator, [Cell]())
        try forEachLine { number, line in
            for separator in Cells.separators {
                try Self.read(line, number, separator, into: &cells)
                if header.consider(cells, at: number, options) { chosen = separator }
            }
            return header.isOpen
        }
        (self.header, separator) = (header, chosen)
    }

    func forEachRow(_ body: (Int, [Cell]) throws -> Void) throws {
        var cells: [Cell] = []
        try forEachLine { number, line in
            guard number > header.number else { return true }
            try Self.read(line, number, separator, into: &cells)
            if swallowsRows(line, cells) {
                throw ImportProblem(
                    "Row \(number) has a quote that joins the next rows into one cell. Remove it, or write it as \"\"\"\"."
                )
            }
            try body(number, cells)
            return true
        }
    }

    private func forEachLine(_ goesOn: (Int, UnsafeRawBufferPointer) throws -> Bool) throws {
        let text = try open()
        var cutter = RowCutter(end: Self.lineEnd(in: try text.peek(1 << 16)))
        var (number, isDone) = (0, false)
        while !isDone {
            try text.peek(ByteStream.chunkByteCount + FileLimits.rowByteCountMax).withUnsafeBytes { window in
                var start = 0
                while !isDone, start < ByteStream.chunkByteCount {
                    number += 1
                    if header.number > 0, number == header.number + 1 { cutter.separators = [separator] }
                    let bytes = window.part(start..<min(window.count, start + FileLimits.rowByteCountMax + 1))
                    let end = cutter.end(in: bytes) ?? bytes.count
                    guard end <= FileLimits.rowByteCountMax else {
                        let cause = cutter.isInQuotes ? ", or opens a quote that is never closed" : ""
                        throw ImportProblem("Row \(number) has more than 1 MiB\(cause).")
                    }
                    if cutter.isInQuotes { throw ImportProblem("Row \(number) opens a quote that is never closed.") }
                    start += min(end + 1, bytes.count)
                    isDone = try bytes.isEmpty || !goesOn(number, bytes.part(0..<end))
                }
                text.consume(start)
            }
        }
    }

    /// Old Macs end lines with a return alone.
    private static func lineEnd(in start: ArraySlice<UInt8>) -> UInt8 {
        start.count { $0 == 13 } > 2 * start.count { $0 == 10 } ? 13 : 10
    }

    /// Whether each line of a multi-line row is a full row, and its quote is probably text: it stands alone as a ditto mark
    /// does, or is in a tab-separated file, which many programs write without quoting.
    private func swallowsRows(_ row: UnsafeRawBufferPointer, _ cells: [Cell]) -> Bool {
        func isBreak(_ byte: UInt8) -> Bool { byte == 10 || byte == 13 }
        guard min(row.count(before: "\n"), row.count(before: "\r")) < row.count - 1 else { return false }
        let lines = row.split(whereSeparator: isBreak)
        guard lines.count > 1, lines.allSatisfy({ line in line.count { $0 == separator } == names.count - 1 }) else {
            return false
        }
        return separator == 9 || cells.compactMap(\.text.utf8.first).contains { $0 == separator || isBreak($0) }
    }

    private static func read(
        _ line: UnsafeRawBufferPointer, _ number: Int, _ separator: UInt8, into cells: inout [Cell]
    ) throws {
        let hasApostrophes = line.has("'")
        var count = 0
        Cells.forEach(in: line, separator: separator) {
            let cell = Cell.text(hasApostrophes ? TableCell.original($0) : $0)
            if count < cells.count { cells[count] = cell } else { cells.append(cell) }
            count += 1
        }
        if count < cells.count { cells.removeLast(cells.count - count) }
        guard cells.count <= FileLimits.columnCountMax else { throw FileLimits.tooWide(row: number) }
    }
}
