import NIOCore
import TestSupport
import Testing

@testable import RedisProtocol

/// The fast path for commands that have arrived completely, compared with the scanner, which handles all others.
@Suite("Complete commands")
struct WholeCommandsTests {
    /// Commands in the usual form, and the end of each.
    private struct Pipeline {
        var bytes: [UInt8] = []
        var commands: [[[UInt8]]] = []
        var ends: [Int] = []

        init(_ random: inout SplitMix64) {
            for _ in 0..<(1 + random.below(6)) {
                let command = (0..<(1 + random.below(random.chance(5) ? 30 : 4))).map { _ in
                    let count = random.chance(8) ? 95 + random.below(20) : random.below(12)
                    return (0..<count).map { _ in random.pick(Array("a\r\n*$0".utf8) + [0, 255]) }
                }
                bytes += multibulk(command)
                commands.append(command)
                ends.append(bytes.count)
            }
        }
    }

    @Test("Short commands have the range of all their bytes", arguments: UInt64(0)..<20)
    func ranges(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let pipeline = Pipeline(&random)
        var start = 0
        let ranges = try ranges(of: pipeline.bytes)
        for (index, command) in pipeline.commands.enumerated() {
            let range = command.count < 10 ? start..<pipeline.ends[index] : nil
            #expect(ranges[index] == range)
            start = pipeline.ends[index]
        }
    }

    @Test(
        "Commands that arrived in another form have no range",
        arguments: [
            "zcard k\r\n", "zcard      k\r\n", "zcard  $5  k\r\n", "zadd k 1 m\n",
            // The earlier bytes look like the start of a command.
            "*1\r\n$6\r\n*2\r\n$5\r\nzcard      k\r\n", "*1\r\n$8\r\na\r\n*2\r\n$5\r\nzcard k\r\n",
        ])
    func otherCommands(text: String) throws {
        #expect(try ranges(of: Array(text.utf8)).last == .some(nil))
    }

    private func ranges(of bytes: [UInt8]) throws -> [Range<Int>?] {
        var parser = CommandParser()
        parser.append(ByteBuffer(bytes: bytes))
        let batch = CommandBatch()
        _ = try parser.next(into: batch)
        return batch.withContents { bytes, contents in batch.indices.map { contents.wholeRange(of: $0, in: bytes) } }
    }

    @Test(
        "From a pipeline that ends anywhere, only complete commands are taken", arguments: UInt64(0)..<20
    )
    func everyCut(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let pipeline = Pipeline(&random)
        for cut in 0...pipeline.bytes.count {
            let whole = pipeline.ends.prefix { $0 <= cut }
            let (commands, taken) = takeWhole(Array(pipeline.bytes[..<cut]))
            #expect(taken == whole.last ?? 0, "cut at \(cut)")
            #expect(commands == Array(pipeline.commands[..<whole.count]), "cut at \(cut)")
        }
    }

    @Test("Input that arrives byte by byte is left to the scanner, with the same result", arguments: UInt64(0)..<20)
    func byScanner(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let pipeline = Pipeline(&random)
        // The first byte alone isn't a complete command, and after it the scanner is no longer at the start of one.
        #expect(takeWhole(Array(pipeline.bytes[..<1])).taken == 0)
        #expect(parse(pipeline.bytes.map { [$0] }) == Outcome(commands: pipeline.commands))
        #expect(scan(pipeline.bytes).commands == pipeline.commands)
        #expect(parse([pipeline.bytes]) == Outcome(commands: pipeline.commands))
    }

    @Test("From damaged input nothing is taken that the scanner wouldn't accept", arguments: UInt64(0)..<400)
    func damaged(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        var bytes = Pipeline(&random).bytes
        for _ in 0..<(1 + random.below(3)) {
            let place = random.below(bytes.count)
            switch random.below(3) {
            case 0: bytes[place] = random.pick(Array("0123456789-+*$ \r\n".utf8))
            case 1: bytes.remove(at: place)
            default: bytes.insert(random.pick(Array("019*$\r\n".utf8)), at: place)
            }
            if bytes.isEmpty { bytes = [0x2A] }
        }
        for limits in [CommandParser.Limits(), Self.smallLimits] {
            let (commands, taken) = takeWhole(bytes, limits)
            let scanned = scan(bytes, limits)
            #expect(scanned.commands.starts(with: commands), "seed \(seed)")
            #expect(taken == 0 || scanned.ends.contains(taken), "seed \(seed)")
            let atOnce = parse([bytes], limits: limits)
            #expect(atOnce == parse(bytes.map { [$0] }, limits: limits), "seed \(seed)")
        }
    }

    @Test(
        "Headers in an unusual form are left to the scanner",
        arguments: [
            "*01\r\n$1\r\na\r\n", "*1\rx$1\r\na\r\n", "*1\r\n$01\r\na\r\n", "*1\r\n$+1\r\na\r\n", "*1\r\n$-1\r\n",
            "*0\r\n",
            "*-1\r\n", "*\r\n", "*1\r\n$\r\n\r\n", "*1\r\n$0000000001\r\na\r\n", "*1\r\n$12345678901\r\n", "\r\n",
            "*1\r\n:1\r\na\r\n", "*1048577\r\n$1\r\na\r\n", "*1\r\n$67108865\r\n", "*1\n$1\na\n",
        ])
    func unusual(text: String) {
        #expect(takeWhole(Array(text.utf8)).taken == 0)
    }

    @Test("Inline commands are split and limited as by the scanner")
    func inline() {
        #expect(takeWhole(Array("PING\r\nGET  player:12345\nGET".utf8)).taken == 24)
        var random = SplitMix64(seed: 56)
        var limits = CommandParser.Limits()
        let usual = ["a", "player:1", "ü", "(", " ", " ", "\r\n", "\n"]
        let rare = ["\r", "\t", "\u{B}", "\0", "'", "\"", "$", "*"]
        for _ in 0..<1000 {
            limits.inlineBytesMax = 8 + random.below(40)
            let bytes = (0..<12).flatMap { _ in Array((random.chance(8) ? random.pick(rare) : random.pick(usual)).utf8)
            }
            let atOnce = parse([bytes], limits: limits)
            #expect(atOnce.commands == scan(bytes, limits).commands, "\(bytes)")
            #expect(atOnce == parse(bytes.map { [$0] }, limits: limits), "\(bytes)")
        }
    }

    @Test("Limits are the same either way")
    func limits() {
        let limits = Self.smallLimits
        for command in [["a", "b", "c", "d", "e"], ["123456789"], ["12345678", "12345678", "12345678"]] {
            let bytes = multibulk(command.map { Array($0.utf8) })
            #expect(takeWhole(bytes, limits).taken == 0)
            #expect(parse([bytes], limits: limits).error != nil)
        }
        let fitting = multibulk("1234567", "1234567")
        #expect(takeWhole(fitting, limits).taken == fitting.count)
        #expect(takeWhole(fitting + fitting + fitting, limits).commands.count == 2, "as many as fit in a batch")
    }

    private static var smallLimits: CommandParser.Limits {
        var limits = CommandParser.Limits()
        limits.argumentCountMax = 4
        limits.bulkBytesMax = 8
        limits.commandBytesMax = 40
        limits.commandsPerBatch = 2
        return limits
    }

    private func takeWhole(
        _ bytes: [UInt8], _ limits: CommandParser.Limits = .init()
    ) -> (commands: [[[UInt8]]], taken: Int) {
        let batch = CommandBatch()
        let taken = bytes.withUnsafeBytes {
            batch.appendWholeCommands(of: $0, countMax: limits.commandsPerBatch, shiftedBy: 0, limits)
        }
        batch.refer(to: ByteBuffer(bytes: bytes), from: 0)
        return (contents(of: batch), taken)
    }

    /// The scanner's results alone, up to the first error, and the end of each command.
    private func scan(
        _ bytes: [UInt8], _ limits: CommandParser.Limits = .init()
    ) -> (commands: [[[UInt8]]], ends: Set<Int>) {
        var (commands, ends) = ([[[UInt8]]](), Set<Int>())
        var start = 0
        var scanner = CommandScanner()
        while start < bytes.count {
            let rest = Array(bytes[start...])
            guard (try? scanner.scan(rest.span, limits)) == true else { break }
            let source = scanner.rewritten.isEmpty ? rest : scanner.rewritten
            let command = scanner.arguments.map { Array(source[$0.range]) }
            if !command.isEmpty { commands.append(command) }
            start += scanner.position
            ends.insert(start)
            scanner.reset()
        }
        return (commands, ends)
    }
}
