/// A dictionary for keys that count up. It grows by segments, so that no insertion rehashes a million entries.
///
/// Consecutive keys share a segment, so the segments grow one after the other. The order of iteration is arbitrary.
struct SegmentedDictionary<Value> {
    typealias Segment = [UInt32: Value]

    /// A `Dictionary` of this size is just full.
    private static var runLength: UInt32 { 3072 }
    private static var segmentCountMax: UInt32 { 4096 }

    /// Apart, so that a small one allocates no more than a `Dictionary`.
    private var head = Segment()
    private var rest: [Segment] = []
    private(set) var count = 0

    var isEmpty: Bool { count == 0 }
    var capacity: Int { rest.reduce(head.capacity + rest.capacity) { $0 + $1.capacity } }
    var keys: some Sequence<UInt32> { lazy.map { $0.key } }
    var values: some Sequence<Value> { lazy.map { $0.value } }

    subscript(key: UInt32) -> Value? {
        get {
            if key < Self.runLength { return head[key] }
            return Self.place(of: key) < rest.count ? rest[Self.place(of: key)][key] : nil
        }
        set { withSegment(of: key) { $0[key] = newValue } }
    }

    mutating func removeValue(forKey key: UInt32) -> Value? { withSegment(of: key) { $0.removeValue(forKey: key) } }

    /// `body` may change only that key.
    mutating func withSegment<Result>(of key: UInt32, _ body: (inout Segment) -> Result) -> Result {
        if key < Self.runLength {
            count -= head.count
            defer { count += head.count }
            return body(&head)
        }
        let place = Self.place(of: key)
        while rest.count <= place { rest.append([:]) }
        count -= rest[place].count
        defer {
            count += rest[place].count
            // Keys that have been passed may never be used again.
            if rest[place].count < rest[place].capacity / 8 {
                rest[place] = Segment(uniqueKeysWithValues: Array(rest[place]))
            }
        }
        return body(&rest[place])
    }

    private static func place(of key: UInt32) -> Int { Int((key / runLength - 1) % segmentCountMax) }
}

extension SegmentedDictionary: Sequence {
    struct Iterator: IteratorProtocol {
        fileprivate var current: Segment.Iterator
        fileprivate var rest: IndexingIterator<[Segment]>

        mutating func next() -> Segment.Element? {
            while true {
                if let element = current.next() { return element }
                guard let segment = rest.next() else { return nil }
                current = segment.makeIterator()
            }
        }
    }

    func makeIterator() -> Iterator { Iterator(current: head.makeIterator(), rest: rest.makeIterator()) }

    func filter(_ isIncluded: (Segment.Element) -> Bool) -> Self {
        reduce(into: Self()) { if isIncluded($1) { $0[$1.key] = $1.value } }
    }
}
