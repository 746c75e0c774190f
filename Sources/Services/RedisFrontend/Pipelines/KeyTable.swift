internal import Leaderboards

/// The keys of a part's direct commands. Consecutive commands on the same key share an entry.
///
/// Invariant: the first `distinctCountMax` keys differ from each other.
struct KeyTable: Sendable {
    private var references: [KeyReference] = []

    /// A value for each of the first keys.
    typealias Distinct<Value> = InlineArray<8, Value>
    static var distinctCountMax: Int { Distinct<Bool>.count }

    var count: Int { references.count }

    subscript(index: Int32) -> KeyReference { references[Int(index)] }

    mutating func reserve(_ count: Int) { references.reserveCapacity(count) }

    mutating func removeAll() { references.removeAll(keepingCapacity: references.capacity <= 16) }

    mutating func add(_ reference: KeyReference) -> Int32 {
        let distinct = 0..<min(count, Self.distinctCountMax)
        for index in distinct where references[index] === reference { return Int32(index) }
        // A key gets a new reference after the cache has evicted it.
        if count < Self.distinctCountMax, let index = references.firstIndex(where: { $0.key == reference.key }) {
            return Int32(index)
        }
        references.append(reference)
        return Int32(count - 1)
    }
}
