import HTTPConventions

/// The sorted sets of a running Redis or Valkey. `SCAN` and `ZSCAN` read them in small steps, so that it goes on serving. A member
/// may come twice.
package final class RedisSets: ScoreSource {
    package let kind = "sorted sets of Redis"
    package let names = ["leaderboard", "user", "score"]
    package let hasTexts = false
    private let pattern: String
    private let server: RedisSocket

    package init(_ address: String, password: String?, matching pattern: String) throws {
        self.pattern = pattern
        server = try RedisSocket(address, password: password)
    }

    package func forEachRow(_ body: (Int, [Cell]) throws -> Void) throws {
        var keys: Set<[UInt8]> = []
        try server.scan(words("SCAN"), words("MATCH", pattern, "TYPE", "zset")) { keys.formUnion($0) }
        var number = 0
        for key in keys.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            try server.scan(words("ZSCAN") + [key]) { items in
                for index in stride(from: 1, to: items.count, by: 2) {
                    number += 1
                    try body(number, [.text(text(key)), .text(text(items[index - 1])), .number(text(items[index]))])
                }
            }
        }
    }

    private func text(_ bytes: [UInt8]) -> String {
        String(decoding: bytes.withUnsafeBytes(UserName.encoded), as: UTF8.self)
    }
}
