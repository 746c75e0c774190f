import Formats

/// How the submissions of an upload are separated. The API asks for one a line. The other layouts are what tools and
/// editors make of it, and the first bytes tell which one it is.
enum UploadLayout {
    /// Each submission ends with this byte: a line feed, a carriage return (old Macs), or the record separator of RFC
    /// 7464.
    case lines(end: UInt8)
    /// Objects that span several lines, as `jq` prints them, or the elements of one array.
    case objects(ObjectCutter)
    /// The rows of a table.
    case rows(RowCutter)

    static let lineFeed = UInt8(ascii: "\n")
    static let carriageReturn = UInt8(ascii: "\r")
    static let recordSeparator: UInt8 = 0x1E

    /// Returns the layout, and how many bytes come before the first submission. Nil if more bytes are needed to tell.
    ///
    /// - Parameter isWhole: nothing more will arrive, or a whole line should be here by now
    static func found(in text: UnsafeRawBufferPointer, isWhole: Bool) -> (layout: UploadLayout, start: Int)? {
        let start = contentStart(of: text)
        guard start < text.count else { return isWhole ? (.lines(end: lineFeed), 0) : nil }
        if text[start] == UInt8(ascii: "[") { return (.objects(ObjectCutter(isArray: true)), start + 1) }
        guard let end = lineEnd(of: text, from: start, isWhole: isWhole) else { return nil }
        // A line with only an opening brace.
        let line = text[start...].prefix { $0 >= 0x20 || $0 == 0x09 }
        if line.first == UInt8(ascii: "{"), line.endIndex < text.count, line.dropFirst().allSatisfy({ $0 <= 0x20 }) {
            return (.objects(ObjectCutter(isArray: false)), start)
        }
        return (.lines(end: end), end == recordSeparator ? start : 0)
    }

    /// The same for a table.
    static func ofTable(in text: UnsafeRawBufferPointer, isWhole: Bool) -> (layout: UploadLayout, start: Int)? {
        let start = text.starts(with: byteOrderMark) ? byteOrderMark.count : 0
        guard let end = lineEnd(of: text, from: contentStart(of: text), isWhole: isWhole) else { return nil }
        return (.rows(RowCutter(end: end)), start)
    }

    private static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

    private static func contentStart(of text: UnsafeRawBufferPointer) -> Int {
        var start = text.starts(with: byteOrderMark) ? byteOrderMark.count : 0
        while start < text.count, text[start] <= 0x20 { start += 1 }
        return start
    }

    /// The byte that ends the line that begins at `start`; nil if it hasn't arrived.
    private static func lineEnd(of text: UnsafeRawBufferPointer, from start: Int, isWhole: Bool) -> UInt8? {
        guard let end = text[start...].firstIndex(where: { $0 < 0x20 && $0 != 0x09 }) else {
            return isWhole ? lineFeed : nil
        }
        switch text[end] {
        case recordSeparator: return recordSeparator
        case carriageReturn:
            // On Windows a line feed follows, after one or more carriage returns if the file was converted twice.
            guard let next = text[end...].first(where: { $0 != carriageReturn }) else {
                return isWhole ? lineFeed : nil
            }
            return next == lineFeed ? lineFeed : carriageReturn
        default: return lineFeed
        }
    }
}

/// Finds the ends of objects by their brackets, as the bytes arrive. Whether an object is valid is checked by its
/// reader.
struct ObjectCutter {
    /// The objects are separated by commas, and a bracket ends the array. Otherwise each object ends with its own
    /// brace.
    let isArray: Bool
    private var depth = 0
    private var isInString = false
    private var isEscaped = false

    init(isArray: Bool) { self.isArray = isArray }

    /// The end of the current object, and how many separating bytes follow it. Nil if its end hasn't arrived.
    mutating func end(in bytes: UnsafeRawBufferPointer) -> (end: Int, gap: Int, isLast: Bool)? {
        for (index, byte) in bytes.enumerated() {
            if isInString {
                if isEscaped {
                    isEscaped = false
                } else if byte == UInt8(ascii: "\\") {
                    isEscaped = true
                } else if byte == UInt8(ascii: "\"") {
                    isInString = false
                }
                continue
            }
            switch byte {
            case UInt8(ascii: "\""): isInString = true
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: ",") where isArray && depth == 0: return (index, 1, false)
            case UInt8(ascii: "]") where isArray && depth == 0: return (index, 1, true)
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                depth = max(0, depth - 1)
                if depth == 0, !isArray { return (index + 1, 0, false) }
            default: break
            }
        }
        return nil
    }
}
