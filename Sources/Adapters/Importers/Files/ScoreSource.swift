package import Formats

/// Scores as another program keeps them: rows of named cells.
package protocol ScoreSource {
    /// What it is, for people.
    var kind: String { get }
    var names: [String] { get }
    /// Whether numbers and dates may be written by the rules of some country. It is surveyed then.
    var hasTexts: Bool { get }
    /// Whether 1.234 has a decimal point, unless other rows show a decimal comma.
    var prefersPoints: Bool { get }
    /// Whether the names are certain to be no row's cells.
    var hasOwnNames: Bool { get }

    /// Rows have their numbers in the source, and may be shorter or longer than `names`. Each call reads the source again.
    func forEachRow(_ body: (_ number: Int, [Cell]) throws -> Void) throws
}

extension ScoreSource {
    package var prefersPoints: Bool { false }
    package var hasOwnNames: Bool { false }
}

/// Opens a file by its content, whatever its name.
package func scoreSource(atPath path: String, _ options: ImportOptions) throws -> any ScoreSource {
    try scoreSource(FileContent(path: path), options, .unlimited)
}

func scoreSource(_ content: FileContent, _ options: ImportOptions, _ budget: ReadBudget) throws
    -> any ScoreSource
{
    guard content.byteCount <= budget.textByteCountMax else { throw ReadBudget.exceeded }
    let isPacked = try content.stream().peek(2) == [0x1F, 0x8B]
    if isPacked { try content.checkUnpackedSize(budget) }
    let open = { isPacked ? content.gunzipped(budget) : content.stream() }
    switch Array(try open().peek(4)) {
    case Array("PK\u{3}\u{4}".utf8):
        return try Workbook(ZipArchive(isPacked ? FileContent(copying: open()) : content, budget), options)
    case [0xD0, 0xCF, 0x11, 0xE0]:
        throw ImportProblem("The file is an old .xls workbook, or has a password. Save it as .xlsx or CSV.")
    default: return try textSource({ try open().decoded(from: options.encoding) }, options, budget)
    }
}

private func textSource(_ open: @escaping () throws -> ByteStream, _ options: ImportOptions, _ budget: ReadBudget)
    throws -> any ScoreSource
{
    let text = try open().peek(FileLimits.rowByteCountMax)
    let start = text.drop { $0 <= 0x20 }.prefix(1024)
    if start.isEmpty, text.count < FileLimits.rowByteCountMax { throw ImportProblem("The file is empty.") }
    // A title such as "[EU] Spring cup" begins with a bracket too.
    let symbols = start.filter { $0 > 0x20 }
    if ["{\"", "{}", "[{", "[[", "[]", "[\""].contains(where: { symbols.starts(with: $0.utf8) }) {
        return try jsonSource(open, options, budget)
    }
    let table = try DelimitedText(open, options)
    // Malformed JSON, or JSON below a comment, gets the message of its own reader.
    let resemblesJSON =
        start.first == UInt8(ascii: "{")
        || start.firstRange(of: "\":".utf8) != nil
            && start.split(separator: 10).contains { "{[".utf8.contains($0[$0.startIndex]) }
    return resemblesJSON && ColumnMap.missing(in: table.names, options) != nil
        ? try JSONRecords(open, options, budget) : table
}

/// Objects with a user and a score come first. Failing that, the rows may have no member names.
private func jsonSource(_ open: @escaping () throws -> ByteStream, _ options: ImportOptions, _ budget: ReadBudget)
    throws -> any ScoreSource
{
    let records = Result { try JSONRecords(open, options, budget) }
    if case .success(let source) = records, ColumnMap.missing(in: source.names, options) == nil { return source }
    if let lists = try JSONLists(open, options, budget) { return lists }
    return try records.get()
}

/// Asks which of a workbook's sheets, or of a JSON file's lists, to read.
func sheetChoice(among titles: [String]) -> ImportProblem {
    let list = titles.prefix(100).joined(separator: ", ")
    return ImportProblem(
        "Say with --sheet which has the scores: \(list).", inDashboard: "Enter the sheet that has the scores: \(list).")
}
