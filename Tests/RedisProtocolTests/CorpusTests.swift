import Foundation
import Testing

@testable import ParserProperties

/// Replays the fuzzer's inputs: the initial ones, and those that once revealed a defect.
@Suite("The fuzzer's corpus")
struct CorpusTests {
    @Test("No input in the corpus violates a property")
    func corpus() throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path).sorted()
        #expect(names.count > 50)
        for name in names {
            let input = try Data(contentsOf: Self.folder.appending(path: name))
            // All the ways in which the fuzzer might cut it, not just the one that it used.
            for seed in UInt8(0)...15 {
                let changed = Array(input.prefix(1)) + [seed] + input.dropFirst(2)
                let violation = ParserProperties.violation(of: changed)
                #expect(violation == nil, "\(name), cut by seed \(seed)")
            }
        }
    }

    @Test("The corpus covers every choice of parser, limits and authentication")
    func choices() throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: Self.folder.path)
        let first = try names.compactMap { try Data(contentsOf: Self.folder.appending(path: $0)).first }
        #expect(Set(first).isSuperset(of: [0, 1, 2, 3, 4, 8]))
    }

    @Test(
        "Canary: a difference between the pieces and the whole is reported", arguments: [":17\r\n", "ZADD a 17 b\r\n"])
    func canary(text: String) {
        let bytes = Array(text.utf8)
        func violation(_ pieces: [ArraySlice<UInt8>]) -> String? {
            text.hasPrefix(":")
                ? ParserProperties.violationOfReplies(bytes, in: pieces, [])
                : ParserProperties.violationOfCommands(bytes, in: pieces, [])
        }
        #expect(violation([bytes[..<2], bytes[2...]]) == nil)
        #expect(violation([bytes[..<2], bytes[3...]]) != nil)
        #expect(violation([bytes[..<2]]) != nil)
    }

    private static let folder = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "../Fuzzing/Corpus").standardized
}
