/// Memory for the segments of a large `SlotTable`, in huge pages. In small pages, nearly every look-up would wait for a page walk.
///
/// First fit: there are few holes, and a segment is rebuilt only after hundreds of insertions. Tables don't shrink,
/// so pages are kept to the end.
/// Invariant: `holes` are sorted, and neither overlap nor touch.
@safe
final class LinePool {
    private var pages: [UnsafeMutableRawPointer] = unsafe []
    /// Ranges of addresses.
    private var holes: [Range<UInt>] = []

    deinit {
        for index in unsafe pages.indices { unsafe HugePages.retire(pages[index], byteCount: HugePages.byteCount) }
    }

    /// Precondition: `byteCount` is a multiple of 64, and at most a huge page.
    func allocate(byteCount: Int) -> UnsafeMutableRawPointer {
        guard let index = holes.firstIndex(where: { $0.upperBound &- $0.lowerBound >= byteCount }) else {
            let page = unsafe HugePages.allocate(byteCount: HugePages.byteCount)
            unsafe pages.append(page)
            unsafe release(page, byteCount: HugePages.byteCount)
            return unsafe allocate(byteCount: byteCount)
        }
        let start = holes[index].lowerBound
        holes[index] = holes[index].dropFirst(byteCount)
        if holes[index].isEmpty { holes.remove(at: index) }
        return unsafe UnsafeMutableRawPointer(bitPattern: start)!
    }

    func release(_ memory: UnsafeMutableRawPointer, byteCount: Int) {
        let start = UInt(bitPattern: memory)
        var end = start + UInt(byteCount)
        let next = partitionPoint(of: holes.indices) { holes[$0].lowerBound > start }
        if next < holes.count, holes[next].lowerBound == end { end = holes.remove(at: next).upperBound }
        if next > 0, holes[next - 1].upperBound == start {
            holes[next - 1] = holes[next - 1].lowerBound..<end
        } else {
            holes.insert(start..<end, at: next)
        }
    }
}
