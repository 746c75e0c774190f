import Formats
import Glibc
import Leaderboards

/// The cells of a sheet that span several rows. The file has their value only in the first, and this gives it to the others.
struct MergedCells {
    private static let countMax = 200_000

    /// By first row.
    private var ranges: [Int: [(column: Int, lastRow: Int)]] = [:]
    /// By column, those that have begun.
    private var current: [Int: (cell: Cell, lastRow: Int)] = [:]

    init() {}

    init(in sheet: ZipArchive.Entry, below header: Int, except skipped: Set<Int>) throws {
        // The ranges follow the rows, and a search costs much less than parsing those once more.
        guard try Self.mentionsRanges(sheet) else { return }
        var (found, count) = (ranges, 0)
        try XMLReader.read(sheet) { event in
            guard case .start("mergeCell", let attributes) = event else { return }
            let corners = (attributes["ref"] ?? "").split(separator: ":").map(String.init)
            let rows = corners.compactMap {
                ClientNumber.integer(String($0.drop(while: \.isLetter)), in: 0...Int(Int32.max))
            }
            guard rows.count == 2, header < rows[0], rows[0] < rows[1], let column = Workbook.column(of: corners[0]),
                !skipped.contains(column)
            else { return }
            count += 1
            guard count <= Self.countMax else {
                throw ImportProblem("The sheet has more than \(Numerals.number(Self.countMax)) merged cells.")
            }
            found[rows[0], default: []].append((column, rows[1]))
        }
        ranges = found
    }

    /// Precondition: the rows come in order.
    mutating func filled(_ cells: [Cell], at number: Int) -> [Cell] {
        if ranges.isEmpty || cells.allSatisfy(\.text.isEmpty) { return cells }
        var row = cells
        current = current.filter { $0.value.lastRow >= number }
        for (column, range) in current where row[cell: column].text.isEmpty {
            row += repeatElement(.text(""), count: max(0, column + 1 - row.count))
            row[column] = range.cell
        }
        for (column, lastRow) in ranges[number] ?? [] where column < cells.count {
            current[column] = (cells[column], lastRow)
        }
        return row
    }

    private static func mentionsRanges(_ sheet: ZipArchive.Entry) throws -> Bool {
        let word = "mergeCell"
        var text: [CChar] = []
        let isAbsent = try sheet.forEachChunk { chunk in
            // The word may have begun in the last chunk.
            text = Array(text.suffix(word.utf8.count))
            text.append(contentsOf: chunk)
            text.append(0)
            defer { text.removeLast() }
            return text.withUnsafeBufferPointer { strstr($0.baseAddress!, word) == nil }
        }
        return !isAbsent
    }
}
