import Formats
import Foundation
import Leaderboards

/// The refused rows of an import as CSV that can be fixed and imported: their cells, their leaderboard and the reason.
package final class RefusedRowsFile {
    private let path: String
    private let file: UnsafeMutablePointer<FILE>

    /// Opens the file at once, so that a wrong path stops the import before it begins. Only `write` empties it.
    package init(path: String, sourcePath: String) throws {
        var (own, source) = (stat(), stat())
        if stat(path, &own) == 0, stat(sourcePath == "-" ? "/dev/stdin" : sourcePath, &source) == 0,
            (own.st_dev, own.st_ino) == (source.st_dev, source.st_ino)
        {
            throw ImportProblem("--refused would overwrite the source. Choose another file.")
        }
        guard let file = fopen(path, "a") else { throw systemProblem("\(path) can't be written") }
        (self.path, self.file) = (path, file)
    }

    deinit { fclose(file) }

    /// - Parameter leaderboard: for rows that don't name one
    package func write(_ prepared: PreparedImport, from source: any ScoreSource, leaderboard: String) throws {
        let (names, refusals) = (source.names, prepared.ledger.refusals ?? [:])
        let hasCommas = prepared.reader.decimalMark == .comma
        // Between commas, 1.234 would be read with a decimal point, whatever the source's other rows showed.
        let separator = source.prefersPoints && !hasCommas ? "," : ";"
        let board =
            (prepared.reader.boardColumn ?? ColumnMap.leaderboard(in: names, ImportOptions())) == nil
            ? [TableCell.text(leaderboard)] : []
        // A file of refused rows gets new reasons.
        let width = board.isEmpty && names.last == "error" ? names.count - 1 : names.count
        let header: [String] = names.prefix(width).map(TableCell.text) + board.map { _ in "leaderboard" } + ["error"]
        // It fails for a pipe, which needs no emptying.
        _ = ftruncate(fileno(file), 0)
        writeLine("\u{FEFF}" + header.joined(separator: separator))
        if !refusals.isEmpty {
            try prepared.reader.forEachRow(of: source) { number, row in
                guard let reason = refusals[number] else { return }
                var cells = (0..<max(names.count, row.count)).map { row[cell: $0].csv(hasCommas: hasCommas) }
                cells.replaceSubrange(width..<names.count, with: board + [TableCell.text("row \(number): \(reason)")])
                writeLine(cells.joined(separator: separator))
            }
        }
        guard fflush(file) == 0, ferror(file) == 0 else { throw systemProblem("\(path) can't be written") }
    }

    private func writeLine(_ text: String) { fwrite(text + "\r\n", 1, text.utf8.count + 2, file) }
}

extension Cell {
    fileprivate func csv(hasCommas: Bool) -> String {
        switch kind {
        case .text, .error: TableCell.text(text)
        case .number, .serial: TableCell.text(hasCommas ? text.replacing(".", with: ",") : text)
        // Without the Z, because the import's time zone applies.
        case .date(let local): String(CivilTime(local).iso8601.dropLast())
        }
    }
}
