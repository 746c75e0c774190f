extension FairShare {
    /// A dictionary in which each entry has an owner. When it is full, the heaviest owner loses their oldest entry.
    ///
    /// Invariant: each owner's entries form a ring, in the order in which they were set.
    /// Caches on hot paths need the `@inlinable` members specialized.
    @usableFromInline
    package struct Table<Key: Hashable & Sendable, Value: Sendable>: Sendable {
        @usableFromInline typealias Entry = (owner: Owner, cost: Int, value: Value, older: Key, newer: Key)

        @usableFromInline package internal(set) var share: FairShare
        @usableFromInline var entries: [Key: Entry] = [:]
        @usableFromInline var oldest: [Owner: Key] = [:]

        package init(capacity: Int) { share = FairShare(capacity: capacity) }

        package var count: Int { entries.count }
        /// In no particular order.
        package var values: [Value] { entries.values.map(\.value) }

        @inlinable package subscript(key: Key) -> Value? { entries[key]?.value }

        package func oldestKey(of owner: Owner) -> Key? { oldest[owner] }
        @inlinable package func newestKey(of owner: Owner) -> Key? { oldest[owner].flatMap { entries[$0]?.older } }

        /// Removes the oldest entry of the owner's victim, if there is one.
        package mutating func evict(for owner: Owner) -> Value? {
            guard let victim = share.victim(of: owner), let key = oldest[victim] else { return nil }
            return remove(key)
        }

        /// Searches from the owner's oldest entry.
        package func firstKey(of owner: Owner, where isWanted: (Key) -> Bool) -> Key? {
            let first = oldest[owner]
            var next = first
            while let key = next, !isWanted(key) { next = entries[key].flatMap { $0.newer == first ? nil : $0.newer } }
            return next
        }

        /// Makes the entry its owner's newest, and returns the values that were evicted, which may include this one.
        @discardableResult
        @inlinable package mutating func set(_ value: Value, for key: Key, owner: Owner, cost: Int = 1) -> [Value] {
            precondition(cost > 0)
            remove(key)
            let (older, newer) = (newestKey(of: owner) ?? key, oldest[owner] ?? key)
            entries[key] = (owner: owner, cost: cost, value: value, older: older, newer: newer)
            entries[older]?.newer = key
            entries[newer]?.older = key
            oldest[owner] = newer
            share.charge(cost, to: owner)
            var evicted: [Value] = []
            while share.free < 0, let key = share.heaviest.flatMap({ oldest[$0] }), let value = remove(key) {
                evicted.append(value)
            }
            return evicted
        }

        @discardableResult
        @inlinable package mutating func remove(_ key: Key) -> Value? {
            guard let entry = entries.removeValue(forKey: key) else { return nil }
            entries[entry.older]?.newer = entry.newer
            entries[entry.newer]?.older = entry.older
            if oldest[entry.owner] == key { oldest[entry.owner] = entry.newer == key ? nil : entry.newer }
            share.release(entry.cost, of: entry.owner)
            return entry.value
        }

        /// Returns the removed values.
        @discardableResult
        package mutating func removeAll(where isRemoved: (Key, Value) -> Bool) -> [Value] {
            var removed: [Value] = []
            for (owner, _) in share.holdings {
                let last = newestKey(of: owner)
                var next = oldest[owner]
                while let key = next, let entry = entries[key] {
                    next = key == last ? nil : entry.newer
                    if isRemoved(key, entry.value), let value = remove(key) { removed.append(value) }
                }
            }
            return removed
        }
    }
}
