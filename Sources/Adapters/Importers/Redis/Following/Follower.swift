import Foundation
import Leaderboards
import RedisProtocol

/// Keeps a copy current while its source is written to (docs/internals/redis.md).
///
/// The feed only tells what has changed; the values are read from the source afterwards. Invariant: between steps, each
/// entry in the target either equals the source's or has a change on its way through the feed.
package final class Follower {
    private let copy: KeyCopy
    private let feed: ChangeFeed

    /// If a command has removed more members of a sorted set than this without naming them, the set is copied again.
    private static let removedCountMax = 1 << 16

    /// Precondition: the copy hasn't run yet.
    package init(of copy: KeyCopy, isMonitoring: Bool) throws {
        self.copy = copy
        for server in copy.source.servers + copy.target.servers { try server.enableReconnecting() }
        feed = try ChangeFeed(of: copy.source, matching: copy.pattern, isMonitoring: isMonitoring)
    }

    /// Copies all changes so far.
    /// - Returns: a copied key that a client has written since the last step, if there is one
    @discardableResult package func step() throws -> String? {
        try feed.synchronize()
        let changes = feed.takeChanges()
        // A new master's writes would be missed.
        try copy.source.checkSlots()
        for keys in Array(changes.keys).chunks(of: RedisDatabase.batchSize) {
            let patched = try patch(
                keys.filter { changes[$0]?.isPartial == true && copy.written.contains($0) }, changes)
            try copy.copy(keys.filter { !patched.contains($0) })
        }
        return changes.first { $0.value.isFromClient && copy.written.contains($0.key) }?.key.text
    }

    /// Steps until the backlog no longer shrinks.
    /// - Returns: how long the last step took
    package func catchUp() throws -> Duration {
        var previous: Duration?
        while true {
            let lag = try ContinuousClock().measure { try step() }
            if let previous, lag < .milliseconds(100) || lag >= previous { return lag }
            previous = lag
        }
    }

    /// Compares the copied keys, apart from the entries that change meanwhile.
    package func compare() throws -> Comparison {
        try Comparison(of: copy, keys: Array(copy.written.subtracting(copy.skipped.keys)), excusing: feed)
    }

    /// Copies the last changes, and then watches the source briefly.
    /// - Returns: a key that is still being written, if there is one
    package func finish() throws -> String? {
        try step()
        usleep(100_000)
        return try step()
    }

    /// Copies only the changed entries and the deadlines.
    /// - Returns: the keys for which that was enough
    private func patch(_ keys: Words, _ changes: [Bytes: KeyChange]) throws -> Set<Bytes> {
        let headers = try lasting(copy.source.headers(of: keys).filter { $0.type != nil })
        // The copy may have expired just before its deadline was extended, so extend it first and then look for it.
        try copy.write(headers.map(\.expiry))
        let types = try copy.target.read(headers.map { words("TYPE") + [$0.key] })
        var intact: [Bytes: KeyChange] = [:]
        for (header, type) in zip(headers, types) where type.text == header.typeName {
            intact[header.key] = changes[header.key]
        }
        try nameRemovedMembers(in: &intact)
        let selections = headers.compactMap { header -> Selection? in
            guard let change = intact[header.key], let type = header.type, type != .string else { return nil }
            return Selection(key: header.key, type: type, names: Array(change.names))
        }
        // A key that expires meanwhile is created again by the writes, without a deadline.
        try copy.write(writes(toRefresh: selections) + headers.filter { $0.deadline != nil }.map(\.expiry))
        return Set(selections.map(\.key))
    }

    /// Leaves out the keys that may have expired unnoticed in the source, whose clock can be ahead, and been created again.
    private func lasting(_ headers: [KeyHeader]) throws -> [KeyHeader] {
        guard feed.isMonitoring else { return headers }
        let times = try copy.target.read(headers.map { words("PTTL") + [$0.key] })
        return zip(headers, times).filter { !(0...KeyChange.clockSkewMillisecondsMax).contains($1.number ?? 0) }.map(
            \.0)
    }

    private func writes(toRefresh selections: [Selection]) throws -> [Words] {
        var (pages, removals) = ([Page](), [Words]())
        for (one, values) in zip(selections, try copy.source.values(of: selections)) {
            let entries = zip(one.names, values).compactMap { name, value in value.map { (name: name, value: $0) } }
            pages.append(Page(key: one.key, type: one.type, entries: entries))
            let gone = zip(one.names, values).filter { $1 == nil && one.type.obstacle(in: ($0, [])) == nil }
            removals += commands(one.type.commands.remove, one.key, arguments: gone.map { [$0.0] })
        }
        return try copy.additions(of: pages) + removals
    }

    /// Finds the members of each removal in the target, which still has them. Drops the keys that have lost too many.
    ///
    /// A removal takes adjacent members. So it ends before the first member that is still in the source and that no
    /// command has named since.
    private func nameRemovedMembers(in changes: inout [Bytes: KeyChange]) throws {
        var open = changes.flatMap { key, change in change.removals.map { (key: key, removal: $0) } }
        var count = 16
        while !open.isEmpty, count <= Self.removedCountMax, count * open.count <= 16 * Self.removedCountMax {
            let ranges = try copy.target.read(open.map { $0.removal.range(of: $0.key, count: count) })
            let candidates = zip(open, ranges).map {
                Selection(key: $0.key, type: .zset, names: $1.elements?.compactMap(\.bytes) ?? [])
            }
            let scores = try copy.source.values(of: candidates)
            try feed.synchronize()
            open = open.indices.filter { index in
                let (key, members) = (open[index].key, zip(candidates[index].names, scores[index]))
                changes[key]?.names.formUnion(members.filter { $1 == nil }.map(\.0))
                let hasEnded = members.contains { name, _ in
                    changes[key]?.affects(name) == false && !feed.hasChange(to: key) { $0.names.contains(name) }
                }
                return !hasEnded && scores[index].count == count
            }.map { open[$0] }
            count *= 8
        }
        for (key, _) in open { changes[key] = nil }
    }
}

extension KeyChange.Removal {
    /// The command that reads the first members that may have been removed.
    fileprivate func range(of key: Bytes, count: Int) -> Words {
        switch self {
        case .lowest: words("ZRANGE") + [key] + words("0", String(count - 1))
        case .highest: words("ZREVRANGE") + [key] + words("0", String(count - 1))
        case .scores(let min, let max): words("ZRANGEBYSCORE") + [key, min, max] + words("LIMIT", "0", String(count))
        }
    }
}
