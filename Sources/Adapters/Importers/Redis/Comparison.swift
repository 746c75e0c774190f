import Leaderboards
import RedisProtocol

/// Compares the types, deadlines and entries of keys in a copy's source and target, a page at a time.
package final class Comparison {
    /// The first difference of each key.
    package private(set) var differences: [[UInt8]: String] = [:]
    package private(set) var keyCount = 0

    private struct Difference {
        let key: Bytes
        let reason: String
        /// Whether a change that is yet to be copied accounts for it.
        var isExplained: (KeyChange) -> Bool = { _ in true }
    }

    private let source: RedisDatabase
    private let target: RedisDatabase
    private let feed: ChangeFeed?

    /// Compares all matching keys of both sides.
    package convenience init(of copy: KeyCopy) throws {
        let keys = try Set(copy.source.keys(matching: copy.pattern)).union(copy.target.keys(matching: copy.pattern))
        guard !keys.isEmpty else { throw RedisProblem("No key on either side matches '\(copy.pattern)'.") }
        try self.init(of: copy, keys: Array(keys), excusing: nil)
    }

    init(of copy: KeyCopy, keys: Words, excusing feed: ChangeFeed?) throws {
        (source, target, self.feed, keyCount) = (copy.source, copy.target, feed, keys.count)
        for key in keys where key.count > KeyHeader.keyByteCountMax {
            differences[key] = "The key is too long for Laurel."
        }
        for batch in keys.filter({ differences[$0] == nil }).chunks(of: RedisDatabase.batchSize) { try compare(batch) }
    }

    private func compare(_ keys: Words) throws {
        let pairs = Array(zip(try source.headers(of: keys), try target.headers(of: keys)))
        let found = pairs.compactMap { original, copy in
            Self.difference(between: original, and: copy).map { Difference(key: original.key, reason: $0) }
        }
        try note(found)
        let alike = pairs.filter { $0.type != nil && $0.type == $1.type }.map(\.0)
        try source.scan(alike) { try note(mismatches(of: $0, in: target)) }
        // With equal counts, the target has no further entries.
        let counts = alike.compactMap { header in header.type.map { words($0.commands.count) + [header.key] } }
        let isEqual = zip(try source.read(counts), try target.read(counts)).map { $0 == $1 }
        try target.scan(zip(alike, isEqual).filter { !$1 }.map(\.0)) { try note(mismatches(of: $0, in: source)) }
        // A key that has expired meanwhile was read on one side only.
        let soon = unixMilliseconds + 1000
        func isGone(_ header: KeyHeader) -> Bool { !header.exists || header.deadline ?? .max <= soon }
        for (original, copy) in pairs where differences[copy.key] != nil && isGone(copy) {
            try feed?.synchronize()
            if isGone(original) || feed?.hasChange(to: copy.key, where: { _ in true }) == true {
                differences[copy.key] = nil
            }
        }
    }

    private static func difference(between original: KeyHeader, and copy: KeyHeader) -> String? {
        if original.exists != copy.exists { return "Only the \(original.exists ? "source" : "target") has the key." }
        if original.typeName != copy.typeName {
            return "The source has a \(original.typeName), and the target a \(copy.typeName)."
        }
        let tolerance: Int64 = original.isDeadlineEstimated || copy.isDeadlineEstimated ? 1000 : 0
        return abs((original.deadline ?? 0) - (copy.deadline ?? 0)) > tolerance ? "The expiry times differ." : nil
    }

    private func mismatches(of pages: [Page], in other: RedisDatabase) throws -> [Difference] {
        for page in pages {
            guard let obstacle = page.entries.lazy.compactMap(page.type.obstacle).first else { continue }
            try note([Difference(key: page.key, reason: obstacle)])
        }
        let pages = pages.filter { differences[$0.key] == nil }
        let isFromTarget = other === source
        var found: [Difference] = []
        for (page, values) in zip(pages, try other.values(of: pages.map(\.selection))) {
            for (entry, value) in zip(page.entries, values) where !page.type.isEqual(entry.value, to: value) {
                let name = page.type == .string ? "the string" : "'\(entry.name.text.prefix(40))'"
                let reason =
                    value == nil
                    ? "Only the \(isFromTarget ? "target" : "source") has \(name)." : "The values of \(name) differ."
                found.append(
                    Difference(key: page.key, reason: reason) {
                        $0.affects(entry.name) || isFromTarget && !$0.removals.isEmpty
                    })
            }
        }
        return found
    }

    private func note(_ found: [Difference]) throws {
        guard !found.isEmpty else { return }
        try feed?.synchronize()
        for one in found
        where differences[one.key] == nil && feed?.hasChange(to: one.key, where: one.isExplained) != true {
            differences[one.key] = one.reason
        }
    }
}
