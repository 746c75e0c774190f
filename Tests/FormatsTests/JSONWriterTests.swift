import Testing

@testable import Formats

@Suite struct JSONWriterTests {
    @Test("Decimals have the same digits as their description")
    func decimals() {
        var writer = JSONWriter()
        for step in 0..<20_000 as Range<UInt64> {
            let digits = Double((step &* 0x9E37_79B9_7F4A_7C15) >> (8 + step % 56))
            for value in [digits, digits / 10, -digits / 1e4, digits / 1e5, (digits / 100).nextUp] {
                writer.removeAll(keepingAtMost: 512)
                writer.decimal(value)
                let text = writer.text
                if text != value.description { Issue.record("\(value) is written as \(text)") }
            }
        }
    }

    @Test("Integers of every length have the same digits as their description")
    func integers() {
        var writer = JSONWriter()
        var (powers, power) = ([Int64](), Int64(1))
        for _ in 0..<18 {
            power *= 10
            powers.append(contentsOf: [power - 1, power, -power])
        }
        let quadruples: [Int64] = (0..<10_000).map { $0 * 10_001 }
        for value in powers + quadruples + [Int64.min, Int64.max] {
            writer.removeAll(keepingAtMost: 512)
            writer.integer(value)
            let text = writer.text
            if text != value.description { Issue.record("\(value) is written as \(text)") }
        }
    }

    @Test("A reused writer starts a new document, and frees a large buffer")
    func reuse() {
        var writer = JSONWriter()
        writer.string(String(repeating: "a", count: 5000))
        writer.removeAll(keepingAtMost: 1024)
        writer.object { $0.member("a", "12345678\"") }
        let (text, capacity) = (writer.text, writer.storage.count)
        #expect(text == #"{"a":"12345678\""}"# && capacity <= 1024)
    }
}
