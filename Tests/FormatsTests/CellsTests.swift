import Formats
import Testing

struct CellsTests {
    private static let rows: [(String, [String])] = [
        ("", [""]), (" a long first cell , b ,\r", ["a long first cell", "b", ""]),
        (#" " a,""b"" " ,c"#, [#" a,"b" "#, "c"]), (#"5" pipe,"""#, [#"5" pipe"#, ""]),
        (#""Ace,1" de la Cruz ,"open,"#, [#""Ace,1" de la Cruz"#, "open,"]),
    ]

    @Test func `A character is found at any offset of a text of any length`() {
        for count in 0...50 {
            for offset in 0...count {
                let bytes: [UInt8] = (0..<count).map { $0 >= offset ? 44 : [43, 45, 0, 255][$0 % 4] }
                #expect(bytes.withUnsafeBytes { $0.count(before: ",") } == offset)
            }
        }
    }

    @Test func `Quotes protect separators and spaces only if they enclose the cell`() {
        for (row, expected) in Self.rows {
            var cells: [String] = []
            row.scanned { Cells.forEach(in: $0, separator: UInt8(ascii: ",")) { cells.append($0) } }
            #expect(cells == expected)
        }
    }
}
