import Foundation
import Leaderboards
import RedisProtocol

/// Copies sorted sets, strings, hashes and sets with their expiry between a running Redis and Laurel's Redis port.
///
/// It reads with scans, so the source goes on serving, and a key that changes meanwhile may be copied as it never was. Each
/// step handles many keys, so that their writes share a sync.
package final class KeyCopy {
    package private(set) var prunedCount = 0
    /// With the reason for each.
    package private(set) var skipped: [[UInt8]: String] = [:]
    package var copiedCount: Int { seen.count - skipped.count }

    let source: RedisDatabase
    let target: RedisDatabase
    let pattern: String
    private let isDryRun: Bool
    /// The keys that were copied or skipped.
    private var seen: Set<Bytes> = []
    /// The keys that were copied, even incompletely.
    private(set) var written: Set<Bytes> = []

    package init(
        redis: RedisEndpoint, laurel: RedisEndpoint, isReversed: Bool, matching pattern: String, isDryRun: Bool
    ) throws {
        let (redis, laurel) = (try RedisDatabase(redis), try RedisDatabase(laurel))
        // With the two mixed up, the copy would delete what it is to save.
        guard laurel.isLaurel else {
            throw RedisProblem("--to must be the Redis port of a Laurel node. To copy from there, add --reverse.")
        }
        (source, target) = isReversed ? (laurel, redis) : (redis, laurel)
        (self.pattern, self.isDryRun) = (pattern, isDryRun)
        if try !isDryRun && redis.isLaurel && isOneProject() {
            throw RedisProblem(
                "The source and --to are the same project. REDISCLI_AUTH takes a key of the project to read, "
                    + "and --key one of the project to write.")
        }
    }

    /// - Parameter progress: gets the number of keys so far
    package func run(progress: (Int) -> Void) throws {
        for keys in try sourceKeys().chunks(of: RedisDatabase.batchSize) {
            try copy(keys)
            progress(seen.count)
        }
        try source.checkSlots()
    }

    /// Deletes the matching keys that `run` hasn't found in the source. Leaderboards with a definition stay.
    package func prune() throws {
        for keys in try target.keys(matching: pattern).filter({ !seen.contains($0) }).chunks(
            of: RedisDatabase.batchSize)
        {
            let deletions = try storable(keys).map { words("DEL") + [$0] }
            for reply in try isDryRun ? deletions.map({ _ in .integer(1) }) : target.ask(each: deletions) {
                if reply.number == 1 { prunedCount += 1 } else { _ = try refusal(in: reply) }
            }
        }
    }

    func sourceKeys() throws -> Words {
        let keys = try source.keys(matching: pattern)
        guard keys.isEmpty else { return keys }
        // Usually the address lacks its database, and `prune` would then delete the whole copy.
        let name = source.entry.name
        let advice = " A database other than 0 goes into the address, as in redis://\(name)/3."
        throw RedisProblem(
            "No key at \(name) matches '\(pattern)', so nothing was copied or pruned."
                + (source.isCluster || source.isLaurel ? "" : advice))
    }

    /// Replaces whole keys, and deletes this run's copies of those that are gone.
    func copy(_ keys: Words) throws {
        let headers = try source.headers(of: keys)
        try write(headers.filter { $0.obstacle != nil && written.contains($0.key) }.map { words("DEL") + [$0.key] })
        written.subtract(keys)
        for header in headers {
            skipped[header.key] = header.exists ? header.obstacle : nil
            if header.exists { seen.insert(header.key) } else { seen.remove(header.key) }
        }
        let found = headers.filter { $0.obstacle == nil }
        var isCleared = false
        try source.scan(found) { pages in
            // After the first read, so that the earlier copy stays if the source fails.
            if !isCleared { try clear(found.map(\.key)) }
            isCleared = true
            try write(additions(of: pages.filter { written.contains($0.key) }))
        }
        try write(found.filter { $0.deadline != nil && written.contains($0.key) }.map(\.expiry))
    }

    /// The commands that add the entries. Notes what Laurel can't store.
    func additions(of pages: [Page]) throws -> [Words] {
        for key in try source.keysWithExpiringFields(in: pages) {
            skipped[key] = "Some fields expire on their own. In Laurel they last as long as the hash."
        }
        return pages.flatMap { page in
            let arguments = page.entries.compactMap { entry -> Words? in
                guard let obstacle = page.type.obstacle(in: entry) else { return page.type.arguments(toAdd: entry) }
                skipped[page.key] = obstacle
                return nil
            }
            return commands(page.type.commands.add, page.key, arguments: arguments)
        }
    }

    func write(_ commands: [Words]) throws {
        guard !isDryRun else { return }
        for (command, reply) in zip(commands, try target.ask(each: commands)) {
            if let reason = try refusal(in: reply) { skipped[command[1]] = reason }
        }
    }

    /// Deletes the keys. A leaderboard with a definition refuses, and must not get the scores.
    private func clear(_ keys: Words) throws {
        try write(keys.map { words("DEL") + [$0] })
        written.formUnion(keys.filter { skipped[$0] == nil })
    }

    /// Those of the target's keys that Laurel can store. The others never left Redis, so a reverse copy must keep them.
    private func storable(_ keys: Words) throws -> Words {
        if target.isLaurel { return keys }
        let headers = try target.headers(of: keys).filter { $0.obstacle == nil }
        var storable = Set(headers.map(\.key))
        try target.scan(headers) { pages in
            for page in pages where page.entries.contains(where: { page.type.obstacle(in: $0) != nil }) {
                storable.remove(page.key)
            }
        }
        return Array(storable)
    }

    /// Whether the source sees a key that is written to the target. A copy onto itself would delete each key before it
    /// reads it. Comparing addresses or API keys isn't enough, since a project has several of both.
    private func isOneProject() throws -> Bool {
        let marker = "laurel-copy-\(UUID().uuidString)"
        _ = try target.entry.ask(words("SET", marker, "1", "EX", "3600"))
        defer { _ = try? target.entry.ask(words("DEL", marker)) }
        return try source.entry.ask(words("EXISTS", marker)).number != 0
    }

    /// The error about one key. Throws others, such as those of limits and rights.
    private func refusal(in reply: Reply) throws -> String? {
        guard reply.errorText == nil || reply.isRejection else { throw target.entry.unexpected(reply) }
        return reply.errorText
    }
}
