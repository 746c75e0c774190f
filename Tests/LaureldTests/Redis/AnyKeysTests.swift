import Foundation
import Testing
import TestSupport

extension RealProcess {
    /// Transactions and commands with keys in several shards. `RedisFrontendTests/Crossings` has a death at each of their steps.
    @Suite("Redis keys without a common tag")
    struct AnyKeysTests {
        @Test("Many clients at once, and large sets, get what they get from a redis-server")
        func program() throws {
            let directory = try TemporaryDirectory()
            defer { directory.remove() }
            let (redis, data) = (try RedisServer(directory: directory.path), directory.path + "/data")
            let laureld = try Laureld(data: data, settings: RedisProtocolTests.settings + Laureld.timedCheckpoints)
            for (port, key) in [(redis.port, ""), (try laureld.redisPort(), laureld.key)] {
                let (status, text) = try Programs.anyKeys(port: port, key: key)
                #expect(status == .exited(0) && text.contains("OK"), "key '\(key)':\n\(text)")
            }
            try redis.stop()
            #expect(try laureld.stop() == .exited(0))
            #expect(try Laureld.verify(data).status == .exited(0))
        }

        @Test("A node that is killed in the middle of RENAME finishes it after its start")
        func killed() throws {
            let directory = try TemporaryDirectory()
            defer { directory.remove() }
            let data = directory.path + "/data"
            let laureld = try Laureld(data: data, settings: RedisProtocolTests.settings + Laureld.timedCheckpoints)
            let talk = Conversation(port: try laureld.redisPort(), key: laureld.key, version: 2)
            let (client, padding) = (try talk.client("a"), String(repeating: "x", count: 50_000))
            for number in 0..<300 { #expect(try client.ask("ZADD current 1 \(padding)\(number)") == ":1") }
            try talk.say("a", "RENAME current last")
            _ = try eventually("it has begun") { try talk.ask("KEYS current").contains("current") ? nil : true }
            try laureld.kill()
            let again = try Laureld(data: data, settings: RedisProtocolTests.settings + Laureld.timedCheckpoints)
            _ = try eventually("it is finished") { try again.cli("zcard", "last") == "300\n" ? true : nil }
            #expect(try again.cli("keys", "*") == "last\n")
            #expect(try again.stop() == .exited(0))
            #expect(try Laureld.verify(data).status == .exited(0))
        }
    }
}

extension Programs {
    static func anyKeys(port: Int, key: String) throws -> (status: ChildProcess.Status, text: String) {
        try ChildProcess.run(
            ["/usr/bin/python3", "-B", "-m", "unittest", "any_keys"],
            environment: ["REDIS_PORT": "\(port)", "REDIS_KEY": key], directory: folder, seconds: 600)
    }
}
