import CZlib
import Codecs
import Formats
import NIOCore

@testable import Importers

/// A table or JSON has the same cells when it is gzipped, and in UTF-16.
func checkTextFile(_ input: [UInt8]) throws -> Bool {
    let plain = try rows(of: input)
    if !input.isEmpty, input.first != 0x1F {
        try requireEqual(rows(of: Array(ByteBuffer(bytes: input).gzipped().readableBytesView)), plain, "gzipped")
    }
    if let text = String(validating: input, as: UTF8.self), !input.contains(0), input.first != 0xEF {
        let wide: [UInt8] = text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        try requireEqual(rows(of: [0xFE, 0xFF] + wide), plain, "in UTF-16")
    }
    return plain != nil
}

/// The input's lines are the parts of a workbook. They are packed here, because a mutated archive would only fail its checksum.
func checkWorkbook(_ input: [UInt8]) throws -> Bool {
    let names = ["_rels/workbook.xml.rels", "workbook.xml", "styles.xml", "sharedStrings.xml", "sheet.xml"]
    let files = zip(names, input.split(separator: 10)).map { (name: "xl/" + $0, content: Array($1)) }
    let found = try rows(of: archive(of: files))
    try requireEqual(rows(of: archive(of: files.reversed())), found, "with the parts in reverse order")
    return found != nil
}

/// Nil if the file is refused, which only an `ImportProblem` may do. Row numbers increase.
private func rows(of file: [UInt8]) throws -> [[Cell]]? {
    do {
        let source = try scoreSource(.memory(file), ImportOptions(), .unlimited)
        var reader = try? RowReader(source, ImportOptions(), usualBoard: "race")
        do { try reader?.survey(source) } catch is ImportProblem { reader = nil }
        var (rows, last) = ([source.names.map(Cell.text)], 0)
        try source.forEachRow { number, row in
            try requireEqual(number > last, true, "row \(number) follows row \(last)")
            last = number
            rows.append(row)
            if let score = try? reader?.read(row) { try score.json.withUnsafeBytes(skipJSON) }
        }
        return rows
    } catch is ImportProblem {
        return nil
    }
}

/// A ZIP archive without compression.
private func archive(of files: [(name: String, content: [UInt8])]) -> [UInt8] {
    func field(_ value: Int, _ width: Int) -> [UInt8] {
        (0..<width).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
    }
    var (entries, directory) = ([UInt8](), [UInt8]())
    for (text, content) in files {
        let (name, size) = (Array(text.utf8), field(content.count, 4))
        let checksum = field(Int(crc32(0, content, UInt32(content.count))), 4)
        let header = Array([field(20, 10), checksum, size, size, field(name.count, 4)].joined())
        directory += [field(0x0201_4B50, 6), header, field(0, 10), field(entries.count, 4), name].joined()
        entries += [field(0x0403_4B50, 4), header, name, content].joined()
    }
    let count = field(files.count, 2)
    let end = [field(0x0605_4B50, 8), count, count, field(directory.count, 4), field(entries.count, 6)]
    return entries + directory + Array(end.joined())
}
