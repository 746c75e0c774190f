import Formats

/// Joins the runs of a cell's text, without their phonetic hints.
struct CellText {
    static let tooLong = ImportProblem("The workbook has a text of more than 1 MiB once unpacked.")

    private var text = ""
    private var isPhonetic = false

    /// Returns the text when the element `last` ends.
    mutating func take(_ event: XMLReader.Event, until last: String) throws -> String? {
        switch event {
        case .start(let name, _): if name == "rPh" { isPhonetic = true }
        case .end(last, _):
            defer { text = "" }
            return Self.unescaped(text)
        case .end("v", let run), .end("t", let run):
            if !isPhonetic { text += run }
            guard text.utf8.count <= FileLimits.rowByteCountMax else { throw Self.tooLong }
        case .end(let name, _): if name == "rPh" { isPhonetic = false }
        }
        return nil
    }

    /// Spreadsheets write `_x000D_` for a UTF-16 code unit that XML can't hold.
    private static func unescaped(_ text: String) -> String {
        guard text.utf8.contains(UInt8(ascii: "_")) else { return text }
        var (rest, units) = (ArraySlice(text.utf16), [UInt16]())
        while let first = rest.first {
            let isEscape = rest.starts(with: "_x".utf16) && rest.dropFirst(6).first == first
            let unit = isEscape ? UInt16(String(decoding: rest.dropFirst(2).prefix(4), as: UTF16.self), radix: 16) : nil
            units.append(unit ?? first)
            rest.removeFirst(unit == nil ? 1 : 7)
        }
        return String(decoding: units, as: UTF16.self)
    }
}

/// The texts that cells refer to by index, in any order. They are the only large part of a workbook that stays in memory.
struct SharedStrings {
    static let partByteCountMax = 256 << 20

    private var bytes: [UInt8] = []
    private var offsets: [UInt32] = [0]

    init(_ entry: ZipArchive.Entry?) throws {
        bytes.reserveCapacity(entry?.byteCount ?? 0)
        var texts = CellText()
        try XMLReader.read(entry) { event in
            guard let text = try texts.take(event, until: "si") else { return }
            bytes += text.utf8
            offsets.append(UInt32(bytes.count))
        }
    }

    subscript(index: Int) -> String? {
        guard 0..<offsets.count - 1 ~= index else { return nil }
        return String(decoding: bytes[Int(offsets[index])..<Int(offsets[index + 1])], as: UTF8.self)
    }
}
