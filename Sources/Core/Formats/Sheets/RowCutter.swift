/// Finds the ends of a table's rows as its bytes arrive (RFC 4180). A cell in quotes may hold separators and line ends.
package struct RowCutter {
    /// The byte that ends a row.
    package let end: UInt8
    /// The bytes that may end a cell, to be narrowed once the header has shown which one does.
    package var separators = Cells.separators
    package private(set) var isInQuotes = false
    /// At the beginning of a cell. Only there a quote opens a quoted text; elsewhere it is a character: `5" pipe`.
    private var isAtCell = true

    package init(end: UInt8) { self.end = end }

    /// The end of the current row; nil if it hasn't arrived.
    package mutating func end(in bytes: UnsafeRawBufferPointer) -> Int? {
        for (index, byte) in bytes.enumerated() {
            if isInQuotes {
                // A quote inside the text is doubled, which closes and reopens it.
                if byte == UInt8(ascii: "\"") { (isInQuotes, isAtCell) = (false, true) }
                continue
            }
            if byte == end {
                isAtCell = true
                return index
            }
            if byte == UInt8(ascii: "\""), isAtCell {
                isInQuotes = true
            } else {
                isAtCell = byte == UInt8(ascii: " ") ? isAtCell : separators.contains(byte)
            }
        }
        return nil
    }
}

/// A row's cells, without their quotes.
package struct Cells {
    /// The separators that programs use when they save a table, mostly by the settings of the country.
    package static let separators = Array(",;\t|".utf8)

    package struct Cell {
        package var text: [UInt8]
        var isQuoted = false
    }

    package private(set) var cells: [Cell] = []

    package init(_ row: UnsafeRawBufferPointer, separator: UInt8) {
        var cell = Cell(text: [])
        cells.reserveCapacity(8)
        var isInQuotes = false
        var (index, start) = (0, 0)
        while index < row.count {
            let byte = row[index]
            index += 1
            if isInQuotes {
                if byte != UInt8(ascii: "\"") {
                    cell.text.append(byte)
                } else if index < row.count, row[index] == byte {
                    cell.text.append(byte)
                    index += 1
                } else {
                    isInQuotes = false
                }
            } else if byte == separator {
                append(cell)
                (cell, start) = (Cell(text: []), index)
            } else if byte == UInt8(ascii: "\""), !cell.isQuoted,
                cell.text.reversed().allSatisfy({ $0 == UInt8(ascii: " ") })
            {
                cell = Cell(text: [], isQuoted: true)
                isInQuotes = true
            } else if !cell.isQuoted {
                let first = index - 1
                while index < row.count, row[index] != separator, row[index] != UInt8(ascii: "\"") { index += 1 }
                cell.text.append(contentsOf: UnsafeRawBufferPointer(rebasing: row[first..<index]))
            } else if byte > 0x20 {
                // The quotes were part of the text: `"Ace" de la Cruz`.
                cell = Cell(text: Array(row[start..<index]))
            }
        }
        append(cell)
    }

    /// Removes the spaces around a text without quotes.
    private mutating func append(_ cell: Cell) {
        var cell = cell
        if !cell.isQuoted, let first = cell.text.first, min(first, cell.text[cell.text.count - 1]) <= 0x20 {
            while let last = cell.text.last, last <= 0x20 { cell.text.removeLast() }
            // 0x1A escapes a byte of a member that isn't UTF-8.
            cell.text.removeFirst(cell.text.prefix { $0 <= 0x20 && $0 != 0x1A }.count)
        }
        cells.append(cell)
    }
}
