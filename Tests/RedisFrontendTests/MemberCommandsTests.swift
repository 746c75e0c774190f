import NIOCore
import NodeCalls
import RedisProtocol
import ShardEngine
import ShardModel
import TestSupport
import Testing

@testable import RedisFrontend

@Suite("Parsed commands between nodes")
struct MemberCommandsTests {
    private static let example = ["zadd a 1.5 ann", "zrevrank b bo", "zincrby a 2 ann", "zscore b bo", "zrank a ann"]

    private func message(_ lines: [String]) throws -> MemberCommands {
        var parser = CommandParser(limits: CommandParser.Limits())
        parser.append(ByteBuffer(string: lines.map(multibulk).joined()))
        let (batch, cache) = (CommandBatch(), KeyCache(service: HandShards()))
        _ = try parser.next(into: batch)
        var builder = MemberCommands.Builder()
        for index in batch.indices {
            let (command, key) = try #require(PipelineCommand.parse(batch.contents[index], in: batch.bytes))
            builder.add(command, on: try #require(cache.reference(batch.bytes[key], project: "p")), in: batch.bytes)
        }
        withExtendedLifetime(batch) {}
        return MemberCommands(builder, project: "p", version: .v3)
    }

    private func run(_ commands: MemberCommands, on shards: HandShards) throws -> ShardBatch {
        let part = try commands.part(RedisConfiguration(), KeyCache(service: shards))
        shards.enqueue(part, at: part.place)
        return part
    }

    @Test("The bytes never change")
    func golden() throws {
        let expected: [[UInt8]] = [
            [1, 0x70, 3, 2, 1, 0x61, 1, 0x62, 17], Array("ann1.5boann2boann".utf8), [5],
            [0, 0, 3, 3, 0, 0, 0, 0, 0, 0, 0xF8, 0x3F], [4, 1, 2], [1, 0, 3, 1, 0, 0, 0, 0, 0, 0, 0, 0x40], [2, 1, 2],
            [3, 0, 3],
        ]
        let bytes = try message(Self.example).encoded
        #expect(bytes == Array(expected.joined()))
        #expect(try MemberCommands.decode(bytes).encoded == bytes)
    }

    @Test("After a division that the sender hasn't heard of, only the commands before another shard's key run")
    func divided() throws {
        let keys = HandShards.keys(for: 2)
        let lines = [keys[1], keys[1], keys[0], keys[1]].map { "zincrby \($0) 1 ann" }
        let part = try run(MemberCommands.decode(message(lines).encoded), on: HandShards(count: 2))
        #expect(part.place.index == 1)
        #expect(String(buffer: part.repliesSoFar.bytes) == ",1\r\n,2\r\n")
    }

    @Test("A damaged message is refused or answered in full, but never traps", arguments: UInt64(0)..<3)
    func mutations(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let (example, shards) = (try message(Self.example).encoded, HandShards())
        for _ in 0..<2000 {
            var bytes = example
            for _ in 0...random.below(2) {
                bytes[random.below(bytes.count)] = random.pick([0, 1, 2, 3, 4, 0x7F, 0xFF])
            }
            guard let part = try? run(MemberCommands.decode(bytes), on: shards) else { continue }
            #expect(part.repliesSoFar.count == part.commands.count)
        }
    }
}
