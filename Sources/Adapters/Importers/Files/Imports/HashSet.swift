/// A set of hashes, with linear probing. `Set` would hash them again, also whenever it grows.
struct HashSet {
    /// 0 if free. Invariant: their number is a power of two, and a quarter are free.
    private var slots = [UInt64](repeating: 0, count: 1024)
    private var count = 0

    /// Never 0.
    static func hash(of bytes: UnsafeRawBufferPointer, seed: UInt64) -> UInt64 {
        var hash = seed
        for byte in bytes {
            let product = (hash ^ UInt64(byte)).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
            hash = product.high ^ product.low
        }
        return max(hash, 1)
    }

    /// Returns whether each hash was there before.
    mutating func insert(_ hashes: [UInt64], countMax: Int) -> [Bool] {
        // No branch of this loop depends on a slot, so its cache misses overlap.
        var found = hashes.map { slots[Int(truncatingIfNeeded: $0) & (slots.count - 1)] == $0 }
        for index in hashes.indices where !found[index] { found[index] = insert(hashes[index], countMax: countMax) }
        return found
    }

    private mutating func insert(_ hash: UInt64, countMax: Int) -> Bool {
        let index = slot(for: hash)
        guard slots[index] == 0, count < countMax else { return slots[index] != 0 }
        (slots[index], count) = (hash, count + 1)
        guard count > slots.count / 4 * 3 else { return false }
        let larger = [UInt64](repeating: 0, count: 2 * slots.count)
        for old in exchange(&slots, with: consume larger) where old != 0 { slots[slot(for: old)] = old }
        return false
    }

    private func slot(for hash: UInt64) -> Int {
        var index = Int(truncatingIfNeeded: hash) & (slots.count - 1)
        while slots[index] != 0, slots[index] != hash { index = (index + 1) & (slots.count - 1) }
        return index
    }
}
