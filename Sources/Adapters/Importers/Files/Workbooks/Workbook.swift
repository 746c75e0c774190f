import Formats
import Leaderboards

/// One sheet of an .xlsx file: the named one, or the only visible one with scores. Formulas have the values that were saved
/// with them.
struct Workbook: ScoreSource {
    private let title: String
    private let sheet: ZipArchive.Entry
    private let parts: WorkbookParts
    private let budget: ReadBudget
    private var header = Header()
    private var merges = MergedCells()

    var hasTexts: Bool { true }
    var names: [String] { header.names }
    var kind: String { "sheet \(quoted(title)) of a workbook, \(header.summary)" }

    init(_ archive: ZipArchive, _ options: ImportOptions) throws {
        let parts = try WorkbookParts(archive)
        var (withScores, others) = ([Workbook](), [Workbook]())
        for sheet in parts.sheets
        where withScores.count < 2 && options.sheet.map({ $0 == sheet.title }) ?? !sheet.isHidden {
            let candidate = try Workbook(sheet, of: parts, in: archive, options)
            if ColumnMap.missing(in: candidate.names, options) == nil {
                withScores.append(candidate)
            } else if !candidate.names.isEmpty, others.count < 2 {
                others.append(candidate)
            }
        }
        let candidates = withScores.isEmpty ? others : withScores
        guard candidates.count == 1 else {
            throw sheetChoice(among: parts.sheets.map { quoted($0.title) + ($0.isHidden ? " (hidden)" : "") })
        }
        self = candidates[0]
        // A score that spans several rows may be their sum.
        merges = try MergedCells(in: sheet, below: header.number, except: ColumnMap.scores(in: names, options))
    }

    private init(
        _ sheet: WorkbookParts.Sheet, of parts: WorkbookParts, in archive: ZipArchive, _ options: ImportOptions
    ) throws {
        guard let entry = try archive.entry(sheet.path, byteCountMax: FileLimits.byteCountMax) else { throw damaged }
        (title, self.sheet, self.parts, budget) = (sheet.title, entry, parts, archive.budget)
        var header = Header()
        try scan { number, row in
            _ = header.consider(row, at: number, options)
            if !header.isOpen { throw XMLReader.Stop() }
        }
        self.header = header
    }

    func forEachRow(_ body: (Int, [Cell]) throws -> Void) throws {
        var merges = merges
        try scan { number, row in
            // Cells beside the table are notes.
            if number > header.number { try body(number, merges.filled(Array(row.prefix(names.count)), at: number)) }
        }
    }

    private func scan(_ body: (Int, [Cell]) throws -> Void) throws {
        var (row, number, byteCount) = ([Cell](), 0, 0)
        var (column, type, style, texts) = (-1, "n", 0, CellText())
        try XMLReader.read(sheet) { event in
            switch event {
            case .start("c", let attributes):
                column = attributes["r"].flatMap(Self.column) ?? column + 1
                (type, style) = (attributes["t"] ?? "n", ClientNumber.opaque(attributes["s"], as: Int.self) ?? 0)
            case .start("row", let attributes):
                number = max(number + 1, ClientNumber.integer(attributes["r"], in: 0...Int(Int32.max)) ?? 0)
            case .end("row", _):
                try body(number, row)
                (row, column, byteCount) = ([], -1, 0)
            default:
                guard let text = try texts.take(event, until: "c"), !text.isEmpty else { return }
                guard 0..<FileLimits.columnCountMax ~= column else { throw FileLimits.tooWide(row: number) }
                let cell = try parts.cell(text, type: type, style: style)
                byteCount += cell.text.utf8.count
                guard byteCount <= FileLimits.rowByteCountMax else {
                    throw ImportProblem("Row \(number) has more than 1 MiB once unpacked.")
                }
                let gap = max(0, column + 1 - row.count)
                try budget.spend(gap + cell.text.utf8.count)
                row += repeatElement(.text(""), count: gap)
                row[column] = cell
            }
        }
    }

    /// The index of the column in a reference such as AB7.
    static func column(of reference: String) -> Int? {
        let letters = reference.utf8.prefix(3).prefix { 65...90 ~= $0 }
        return letters.isEmpty ? nil : letters.reduce(0) { $0 * 26 + Int($1) - 64 } - 1
    }
}
