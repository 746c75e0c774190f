import Leaderboards
import NIOCore
import RedisProtocol
import TestSupport
import Testing

@testable import NodeRuntime
@testable import RedisFrontend

/// The cache always returns the right reference for a key.
@Suite("Key cache")
struct KeyCacheTests {
    private let shards = HandShards(count: 16)

    private func reference(_ cache: KeyCache, _ key: [UInt8], project: String = "p") -> KeyReference? {
        key.withUnsafeBytes { cache.reference($0, project: project) }
    }

    private func isRight(_ reference: KeyReference?, _ key: String, project: String = "p") -> Bool {
        reference.map {
            $0.key.project == project && $0.key.id == key && $0.place == shards.place(of: $0.key)
        } ?? false
    }

    @Test("Far more keys than the cache can hold, several times and for several projects", arguments: UInt64(0)..<4)
    func collisions(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let cache = KeyCache(service: shards)
        for _ in 0..<30_000 {
            // Many keys share one of 4096 cache slots; some are used again at once, some after others took their slot.
            let key = "key-\(random.chance(3) ? random.below(20_000) : random.below(50))"
            let project = random.pick(["p", "q", ""])
            let found = reference(cache, Array(key.utf8), project: project)
            if !isRight(found, key, project: project) { Issue.record("\(project) \(key)") }
        }
    }

    @Test("A cached key isn't looked up again, and another key with the same cache slot isn't mistaken for it")
    func remembering() throws {
        let cache = KeyCache(service: shards)
        let first = try #require(reference(cache, Array("a".utf8)))
        #expect(reference(cache, Array("a".utf8)) === first)
        #expect(reference(cache, Array("a".utf8), project: "q") !== first)
        // The other project's key took the slot.
        #expect(reference(cache, Array("a".utf8)) !== first)
        var displaced: String?
        for number in 0..<100_000 where displaced == nil {
            let before = try #require(reference(cache, Array("a".utf8)))
            _ = reference(cache, Array("other-\(number)".utf8))
            if reference(cache, Array("a".utf8)) !== before { displaced = "other-\(number)" }
        }
        let other = try #require(displaced, "none of 100,000 keys shares a slot of 4096 with this one")
        for _ in 0..<3 {
            #expect(isRight(reference(cache, Array(other.utf8)), other))
            #expect(isRight(reference(cache, Array("a".utf8)), "a"))
        }
    }

    @Test("Keys of the maximum length, of length 0, and of any text")
    func unusual() {
        let cache = KeyCache(service: shards)
        for key in [
            "", String(repeating: "k", count: 512), "\u{0}\r\n", "schlüssel-🗝", String(repeating: "ü", count: 256),
        ] {
            #expect(isRight(reference(cache, Array(key.utf8)), key))
        }
        #expect(reference(cache, Array(repeating: 0x6B, count: 513)) == nil)
    }

    @Test(
        "Keys that aren't UTF-8 work, also after and before others",
        arguments: [[0xFF], [0xC3], [0x61, 0x80], [0xED, 0xA0, 0x80]] as [[UInt8]])
    func notText(bytes: [UInt8]) {
        let cache = KeyCache(service: shards)
        for _ in 0..<2 {
            #expect(reference(cache, bytes)?.key.name == bytes)
            #expect(isRight(reference(cache, Array("a".utf8)), "a"))
        }
    }

    @Test("A value's key has the same place by its bytes, whichever project was asked about before")
    func placesOfValues() {
        var random = SplitMix64(seed: 1)
        let cache = KeyCache(service: shards)
        for _ in 0..<2000 {
            let id = (0..<random.below(9)).map { _ in random.pick(["{", "}", "a", "player:0123456789"]) }.joined()
            let project = random.pick(["p", "q", "p~redis", "q~redis"])
            let place = Array(id.utf8).withUnsafeBytes { cache.place(of: $0, project: project) }
            #expect(place == shards.place(of: LeaderboardKey(project: project, id: id)), "\(project) \(id)")
        }
    }

    @Test("Spare parts are limited in number, and keep no commands")
    func spareParts() {
        var spare = SpareParts()
        let place = shards.place(of: LeaderboardKey(project: "p", id: "a"))
        for _ in 0...SpareParts.countMax {
            let part = ShardBatch(
                at: place, project: "p", CommandBatch(), replies: ReplyWriter(), replyByteCountMax: 64)
            part.add(answer: ByteBuffer(string: "+OK\r\n"))
            spare.put(part)
        }
        let parts = Array(AnyIterator { spare.take() })
        #expect(parts.count == SpareParts.countMax)
        #expect(parts.allSatisfy { $0.batch == nil && $0.commands.isEmpty })
    }

    @Test("Direct and other commands reply the same error to an invalid key")
    func errors() async throws {
        try await TestClient.connect(to: shards) { client in
            let long = String(repeating: "k", count: 513)
            try await client.send("ZCARD \(long)", "ZREM \(long) a", "ZADD k 1 a", "ZCARD k")
            let error = "-ERR a key can have at most 512 bytes"
            #expect(try await client.replies() == "\(error) \(error) :1 :1")
            try await client.send(command("ZCARD", [0xFF]))
            try await client.send(command("EXISTS", [0xFF]))
            #expect(try await client.replies() == ":0 :0")
        }
    }
}

/// A command with a name and one argument of any bytes.
private func command(_ name: String, _ argument: [UInt8]) -> ByteBuffer {
    let start = "*2\r\n$\(name.utf8.count)\r\n\(name)\r\n$\(argument.count)\r\n"
    return ByteBuffer(bytes: Array(start.utf8) + argument + Array("\r\n".utf8))
}
