import Leaderboards
import PageParts
import Testing

@Suite struct WordsTests {
    @Test("Numbers are as people read them")
    func numbers() {
        #expect([0, 999, 1000, -1_234_567].map { Words.number($0) } == ["0", "999", "1,000", "-1,234,567"])
        #expect(
            [1, 2, 3, 4, 11, 12, 13, 21, 1002].map(Words.ordinal).joined(separator: " ")
                == "1st 2nd 3rd 4th 11th 12th 13th 21st 1,002nd")
        #expect(Numerals.number(.decimal(11.2)) == "11.2")
        #expect(Numerals.number(.decimal(0.1 + 0.2)) == "0.3")
        #expect(Numerals.number(.decimal(4.262042349639481)) == "4.262")
        #expect(Numerals.number(.integer(.min)) == "-9,223,372,036,854,775,808")
        #expect([0, 999, 1500, 30_100_000].map(Words.size) == ["0 B", "999 B", "1.5 KiB", "28.7 MiB"])
        #expect(Words.size(1_048_575) == "1 MiB")
        #expect([0, 100 << 20, 10 << 30, 5_000_000].map(Words.size) == ["0 B", "100 MiB", "10 GiB", "4.8 MiB"])
        let decimals: [Double] = [1_234_567.5, -1234.05, 0.00005, 999.9999]
        #expect(decimals.map { Numerals.number(.decimal($0)) } == ["1,234,567.5", "-1,234.05", "0.00005", "1,000.0"])
    }

    @Test("A list has as few decimals as tell its scores apart")
    func lists() {
        func texts(_ numbers: Double...) -> [String] {
            let scores = numbers.map { Score([.decimal($0)]) }
            let format = ScoreFormat(scores)
            return scores.map { format.text($0) }
        }
        #expect(texts(61.23412, 61.23412, 70.5) == ["61.234", "61.234", "70.5"])
        #expect(texts(61.23412, 61.23441, 70.5, 1200) == ["61.2341", "61.2344", "70.5", "1,200"])
        #expect(texts(-0.0001, -0.0001002) == ["-0.0001", "-0.0001002"])
        #expect(texts(999.9999, 1000) == ["999.9999", "1,000"])
        #expect(texts(0.3, 0.1 + 0.2) == ["0.3", "0.3"])
        #expect(texts(0.3, 0.1 + 0.2, 2.0 / 3) == ["0.3", "0.3", "0.666667"])
        #expect(texts(1.00000000001, 1.00000000002, 2000.0 / 3) == ["1.00000000001", "1.00000000002", "666.666666667"])
        #expect(texts(1.000000000001, 1.000000000002) == ["1.0", "1.0"])
        #expect(Numerals.exact(.decimal(1.000000000001)) == "1.000000000001")
        #expect(texts(1.1e-20, 1.2e-20, .infinity) == ["1.1e-20", "1.2e-20", "inf"])
        let pairs = [Score([.decimal(1.00011), .decimal(2.00011)]), Score([.decimal(1.00021), .decimal(3.5)])]
        #expect(ScoreFormat(pairs).text(pairs[0]) == "1.0001 · 2.0")
        #expect(Numerals.exact(.decimal(1234.00005)) == "1,234.00005")
    }

    @Test("Only zero shows as 0")
    func smallNumbers() {
        let numbers: [Double] = [0, 1.2e-7, -3e-12, 1e-300]
        #expect(numbers.map { Numerals.number(.decimal($0)) } == ["0", "0.0000001", "-0.000000000003", "1e-300"])
        #expect(Numerals.difference(.decimal(5), .decimal(5.00000001)) == "0.00000001")
    }

    @Test("Any two scores have a difference")
    func differences() {
        #expect(Numerals.difference(.integer(3), .integer(1203)) == "1,200")
        #expect(Numerals.difference(.decimal(0.3), .decimal(0.1 + 0.2)) == "0")
        #expect(Numerals.difference(.integer(0), .integer(.max)) == "9,223,372,036,854,775,807")
        #expect(Numerals.difference(.integer(.min), .integer(0)) == Numerals.number(.decimal(0x1p63)))
        #expect(Numerals.difference(.integer(-1), .integer(.max)) == Numerals.number(.decimal(0x1p63)))
        #expect(Numerals.difference(.integer(.max), .integer(.min)) == Numerals.number(.decimal(0x1p64)))
        #expect(Numerals.difference(.decimal(.infinity), .decimal(.infinity)) == "0")
    }

    @Test("Times have their two largest units")
    func times() {
        #expect(
            [0, 59, 3661, 86_400, 313_200].map(Words.shortSpan) == ["now", "59 s", "1 h 1 min", "1 d", "3 d 15 h"])
        #expect(Words.span(90_000) == "1 day 1 hour")
        let now = Timestamp(milliseconds: 1_800_000_000_000)
        #expect(Words.ago(now, now) == "just now")
        #expect(Words.ago(now.advanced(by: .seconds(-7200)), now) == "2 h")
    }

    @Test("A chart of scores shows them all, and none if they say nothing")
    func evidence() throws {
        let chart = try #require(Charts.evidence("c", 11.2, own: [46, 62], best: [38.7, 41])).text
        #expect(
            chart.contains("This score: 11.2. Their other scores: 46 to 62. Other players’ best scores: 38.7 to 41."))
        #expect(chart.split(separator: "<circle").count == 5)
        let close = try #require(Charts.evidence("c", 61.2341, own: [61.2344], best: [])).text
        #expect(close.contains("This score: 61.2341. Their other scores: 61.2344 to 61.2344."))
        #expect(Charts.evidence("c", 5, own: [], best: []) == nil)
        #expect(Charts.evidence("c", 5, own: [5], best: [5]) == nil)
        #expect(Charts.evidence("c", .greatestFiniteMagnitude, own: [-.greatestFiniteMagnitude], best: []) == nil)
    }
}
