import ShardModel

/// Neighbouring pages of notes, with their leads close together for the search.
struct NoteBook {
    /// Call `noteLead` after changing one.
    var pages: [NotePage]
    private var leads: [UInt64]
    /// That of the first page.
    private(set) var lead: UInt64 = 0
    /// For the guess, which mustn't wait for the arrays: the last index, and the pages per unit of lead.
    private var lastIndex: Int32 = 0
    private var density: Float = 0
    /// Its share of the totals of `Notes`, so that it can be removed without being read.
    var content = ContentHash.zero
    var byteCount = 0

    /// How far a guess is usually off where keys start with a hash.
    private static let tolerance = 8

    init(_ pages: [NotePage]) {
        (self.pages, leads) = (pages, pages.map { $0.lead })
        measure()
    }

    var halves: [NoteBook] {
        let middle = pages.count / 2
        var (first, second) = (NoteBook(Array(pages[..<middle])), NoteBook(Array(pages[middle...])))
        for page in pages[..<middle] {
            first.content += page.hash(of: page.bytes.indices)
            first.byteCount += page.bytes.count
        }
        (second.content, second.byteCount) = (content, byteCount - first.byteCount)
        second.content -= first.content
        return [first, second]
    }

    mutating func replace(_ range: Range<Int>, with new: [NotePage]) {
        // Grows in small steps: an array would double.
        if case let count = pages.count - range.count + new.count, count > pages.capacity {
            pages.reserveCapacity(count + count / 8)
            leads.reserveCapacity(count + count / 8)
        }
        pages.replaceSubrange(range, with: new)
        leads.replaceSubrange(range, with: new.lazy.map { $0.lead })
        measure()
    }

    mutating func noteLead(ofPage index: Int) {
        guard leads[index] != pages[index].lead else { return }
        leads[index] = pages[index].lead
        measure()
    }

    private mutating func measure() {
        guard let first = leads.first, let last = leads.last else { return }
        (lead, lastIndex) = (first, Int32(leads.count - 1))
        density = Float(lastIndex) / (Float(last &- first) + 1)
    }

    /// The last page that doesn't begin after a key, or the first.
    ///
    /// - Parameter isAfter: decides for a page with the key's lead
    @inline(__always)
    func page(withLead wanted: UInt64, isAfter: (Int) -> Bool) -> Int {
        let leads = leads.withUnsafeBufferPointer { $0 }
        var (low, high) = guess(wanted)
        if leads[low] >= wanted { low = 0 }
        if leads[high] <= wanted { high = leads.count - 1 }
        return Self.last(from: low, through: high) { leads[$0] != wanted ? leads[$0] > wanted : isAfter($0) }
    }

    @inline(__always)
    func leads(near wanted: UInt64) -> Prefetch.Elements {
        let (low, high) = guess(wanted)
        return Prefetch.Elements(of: leads, from: low, count: high - low + 1)
    }

    /// The pages between which a lead is, if leads are spread evenly.
    @inline(__always)
    private func guess(_ wanted: UInt64) -> (low: Int, high: Int) {
        let middle = Int(min(Float(max(wanted, lead) - lead) * density, Float(lastIndex)))
        return (max(middle - Self.tolerance, 0), min(middle + Self.tolerance, Int(lastIndex)))
    }

    /// The last index that isn't after what is searched, or the first.
    @inline(__always)
    static func last(from first: Int, through last: Int, isAfter: (Int) -> Bool) -> Int {
        var (low, count) = (first, last - first + 1)
        while count > 1 {
            let half = count >> 1
            low = isAfter(low &+ half) ? low : low &+ half
            count &-= half
        }
        return low
    }
}
