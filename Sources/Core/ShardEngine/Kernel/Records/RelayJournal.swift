import ShardModel

/// The records that a parent has sealed and not relayed yet. Only its owner has them, in memory.
package struct RelayJournal: Sendable {
    struct Entry {
        let number: UInt64
        let payload: [UInt8]
        /// Where each operation begins. Nil for a record that was begun before the journal.
        let starts: [Int]?
    }

    private(set) var entries: [Entry] = []
    package private(set) var byteCount = 0
    private let byteCountMax: Int

    package init(byteCountMax: Int = 256 << 20) { self.byteCountMax = byteCountMax }

    var hasOverflowed: Bool { byteCount > byteCountMax }

    package mutating func add(_ record: borrowing RecordBuilder, number: UInt64) {
        if record.isEmpty { return }
        byteCount += record.byteCount
        if hasOverflowed { return entries.removeAll() }
        let starts = record.starts.map { [count = record.operationCount] in Array($0.prefix(count)) }
        entries.append(Entry(number: number, payload: record.payload, starts: starts))
    }

    /// Removes the oldest records: about as many as one operation can carry.
    mutating func takeSome() -> [Entry] {
        var (count, size) = (0, 0)
        while count < entries.count, size < 200 << 10 {
            size += entries[count].payload.count
            count += 1
        }
        byteCount -= size
        defer { entries.removeFirst(count) }
        return Array(entries[..<count])
    }
}

extension RecordBuilder {
    /// Prepares a record for a `RelayJournal`, unless it already has operations.
    package mutating func trackOperations() { if isEmpty { starts = [] } }

    @inline(never)
    mutating func noteStart() {
        // Operations may have been rolled back.
        let surplus = (starts?.count ?? 0) - operationCount
        let start = writer.count
        starts?.removeLast(surplus)
        starts?.append(start)
    }
}
