import Synchronization

/// What waits to be exported. Nobody waits for room: what doesn't fit is counted and dropped.
package final class SignalQueue<Item: Sendable>: Sendable {
    static var countMax: Int { 4096 }

    private let signal: Signal
    private let items = Mutex<[Item]>([])

    package init(_ signal: Signal) { self.signal = signal }

    package func add(_ item: Item) {
        items.withLock { if $0.count < Self.countMax { $0.append(item) } else { Instrument.drop(1, of: signal) } }
    }

    /// The oldest.
    package func take(atMost count: Int) -> [Item] {
        items.withLock { items in
            defer { items.removeFirst(min(count, items.count)) }
            return Array(items.prefix(count))
        }
    }
}
