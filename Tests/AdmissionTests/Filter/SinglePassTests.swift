import Testing

@testable import Admission

@Suite struct SinglePassTests {
    /// The checksum comes from a filter that makes one pass for each rule (commit 15bbc503). It changes with any rule.
    @Test("Rules, places and scores on seeded texts are the recorded ones")
    func recorded() {
        var texts = RandomTexts(seed: 56)
        let (sum, rules) = texts.checksum(ofVerdicts: 10_000)
        #expect(sum == 14_014_306_477_188_209_931)
        #expect(rules == Set(FilterRule.allCases).subtracting([.hugeText]))
    }

    @Test("One pass finds what trying every probe at every place finds")
    func everyPlace() {
        var texts = RandomTexts(seed: 57)
        var matched = Set<Int>()
        // The random texts have these only percent-encoded, and a scan doesn't decode.
        let lines = ["a\r\nSet-Cookie:", "a\nhttp/", "a\n[", "a\n 2020-1", "a\u{85}warn "].map { Array($0.utf8) }
        for text in lines + (0..<2000).map({ _ in texts.next() }) {
            text.withUnsafeBytes { bytes in
                let found = ProbeTable.shared.scan(bytes, lanes: ProbeTable.shared.lanes(of: .all)).matches
                let expected = Probe.all.enumerated().compactMap { index, probe in
                    var scan = TextScan(bytes: bytes)
                    return bytes.indices.first { probe.matches(&scan, $0) }.map { [index, $0] }
                }
                #expect(found.sorted(by: <).map { [$0.probe, $0.place] } == expected, "\(text)")
                matched.formUnion(found.map(\.probe))
            }
        }
        #expect(matched.count == Probe.all.count)
    }

    @Test("Malformed text is what the standard library refuses")
    func malformed() {
        for first in UInt8(0x80)...0xFF {
            for second: UInt8 in [0x41, 0x80, 0x8F, 0x90, 0x9F, 0xA0, 0xBF, 0xC0] {
                for rest: [UInt8] in [[], [0x80], [0xC0], [0xBF, 0x80]] {
                    let text = [first, second] + rest + " and some more".utf8
                    let isFound = RequestFilter.all.verdict(on: text).matches.contains { $0.rule == .malformedText }
                    #expect(isFound == (String(validating: text, as: UTF8.self) == nil), "\(text)")
                }
            }
        }
    }
}
