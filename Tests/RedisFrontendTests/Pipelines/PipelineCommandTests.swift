import NIOCore
import Testing

@testable import RedisFrontend
@testable import RedisProtocol

/// Which commands are direct, and how they are parsed.
@Suite("Direct commands")
struct StepTests {
    private func command(_ words: [String]) -> PipelineCommand? {
        withCommand(words) { command, _ in command }
    }

    @discardableResult
    private func withCommand<Result>(_ words: [String], _ body: (PipelineCommand, (ArgumentRange) -> String) -> Result)
        -> Result?
    {
        var (bytes, ranges) = ([UInt8](), [ArgumentRange]())
        for word in words {
            bytes += Array("xx".utf8)
            ranges.append(ArgumentRange(start: bytes.count, count: word.utf8.count))
            bytes += Array(word.utf8)
        }
        return bytes.withUnsafeBytes { bytes in
            ranges.withUnsafeBufferPointer { ranges in
                guard let (command, key) = PipelineCommand.parse(ranges, in: bytes) else { return nil }
                let text = { (range: ArgumentRange) in String(decoding: bytes[range.range], as: UTF8.self) }
                #expect(text(key) == words[1])
                return body(command, text)
            }
        }
    }

    /// Every combination of small and capital letters for a word, but at most a thousand.
    private func casings(_ word: String) -> [String] {
        let letters = Array(word.lowercased())
        return (0..<min(1 << letters.count, 1024)).map { mask in
            String(
                letters.indices.map { index in
                    mask >> index & 1 == 1 ? Character(letters[index].uppercased()) : letters[index]
                })
        }
    }

    @Test("Names are recognized in any case")
    func letterCases() {
        for name in casings("zadd") { #expect(command([name, "k", "1.5", "m"])?.kind == .add) }
        for name in casings("zincrby") { #expect(command([name, "k", "-inf", "m"])?.kind == .increment) }
        for name in casings("zscore") { #expect(command([name, "k", "m"])?.kind == .score) }
        for name in casings("zcard") { #expect(command([name, "k"])?.kind == .count) }
        for (word, isReversed) in [("zrank", false), ("zrevrank", true)] {
            for name in casings(word) {
                let command = command([name, "k", "m"])
                #expect(command?.kind == .rank && command?.isReversed == isReversed, "\(name)")
            }
        }
        for (word, isReversed) in [("zrange", false), ("zrevrange", true)] {
            for name in casings(word) {
                let command = command([name, "k", "0", "-1"])
                #expect(
                    command?.kind == .range && command?.isReversed == isReversed && command?.withScores == false,
                    "\(name)")
            }
        }
        for option in casings("withscores") {
            #expect(command(["ZREVRANGE", "k", "-3", "7", option])?.withScores == true, "\(option)")
        }
    }

    @Test("The key, member and score are located in the command's own bytes")
    func parts() {
        withCommand(["ZADD", "key", "1e3", "ann"]) { command, text in
            #expect(
                command.score == 1000 && text(command.member) == "ann" && command.isDirectWrite && command.hasMember)
        }
        withCommand(["ZINCRBY", "key", "-2.5", "bob"]) { command, text in
            #expect(
                command.score == -2.5 && text(command.member) == "bob" && command.isDirectWrite && command.hasMember)
        }
        withCommand(["ZSCORE", "", ""]) { command, text in
            #expect(text(command.member) == "" && !command.isDirectWrite && command.hasMember)
        }
        withCommand(["ZRANGE", "k", "-9223372036854775808", "9223372036854775807"]) { command, _ in
            #expect(command.first == .min && command.last == .max && !command.hasMember)
        }
        #expect(command(["ZADD", "k", "inf", String(repeating: "m", count: 255)]) != nil)
    }

    @Test(
        "Anything unusual is left to the full parser",
        arguments: [
            "ZADD", "ZADD k", "ZADD k 1", "ZADD k x m", "ZADD k nan m", "ZADD k 1 m 2", "ZADD k NX 1 m",
            "ZADD k 1e999 m",
            "ZADD k 1 ''", "ZADD k '' m", "ZINCRBY k 1", "ZINCRBY k x m", "ZINCRBY k 1 m n", "ZINCRBY k 1 ''",
            "ZSCORE k",
            "ZSCORE k m n", "ZRANK k m WITHSCORE", "ZRANK k", "ZREVRANK k m n", "ZCARD", "ZCARD k l", "ZRANGE k 0",
            "ZRANGE k 0 x", "ZRANGE k 0 1.0", "ZRANGE k 00 1", "ZRANGE k +0 1", "ZRANGE k -0 1", "ZRANGE k ( 1",
            "ZRANGE k 0 9223372036854775808", "ZRANGE k 0 1 REV", "ZRANGE k 0 1 WITHSCORE", "ZRANGE k 0 1 WITHSCORESX",
            "ZRANGE k 0 1 WITHSCORE3", "ZRANGE k 0 1 REV WITHSCORES", "ZREVRANGE k 0 1 BYLEX", "ZRANGE k 0 1 ''",
            "ZADE k 1 m", "ZREVRANGF k 0 1", "ZREM k m", "ZRANGEX k 0 1", "ZREVRANGEBYSCORE k 1 0", "ZSCAN k 0", "PING",
            "ZSCORF k m", "\u{1A}ADD k 1 m", "ZCAR\u{4} k", "[add k 1 m", "ZADD\0 k 1 m", "'' k 1 m",
        ])
    func unusual(line: String) {
        let words = line.split(separator: " ").map { $0 == "''" ? "" : String($0) }
        #expect(command(words) == nil)
    }

    @Test("A member that is too long is left to the full parser")
    func longMembers() {
        #expect(command(["ZADD", "k", "1", String(repeating: "m", count: 256)]) == nil)
        #expect(command(["ZINCRBY", "k", "1", String(repeating: "m", count: 256)]) == nil)
        #expect(command(["ZSCORE", "k", String(repeating: "m", count: 256)]) != nil, "no set has it")
    }
}
