internal import CIntrinsics

/// A growing array of plain values. Growing copies at most one page, so that no command waits for ten million values to
/// move. Elements that were never written read as `absent`.
///
/// The first page starts small and doubles, so that a board with ten members takes a few hundred bytes.
package struct PagedColumn<Element: FixedWidthInteger>: ~Copyable {
    private static var pageShift: Int { 10 }
    package static var pageCount: Int { 1 << pageShift }
    private static var firstPageCount: Int { 4 }

    private var pages: [UnsafeMutablePointer<Element>?] = []
    /// Number of elements in page 0, the only one that may be smaller.
    private var firstCount = 0
    private let absent: Element
    package private(set) var memoryBytes = 0

    package init(absent: Element) { self.absent = absent }

    deinit {
        for page in pages { page?.deallocate() }
    }

    package subscript(index: Int) -> Element {
        @inline(__always) get {
            let page = index >> Self.pageShift
            guard page < pages.count, page > 0 || index < firstCount, let elements = pages[page] else { return absent }
            return elements[index & (Self.pageCount - 1)]
        }
        @inline(__always) set {
            let page = index >> Self.pageShift
            if page >= pages.count || pages[page] == nil || (page == 0 && index >= firstCount) { makeRoom(for: index) }
            pages[page]![index & (Self.pageCount - 1)] = newValue
        }
    }

    /// Writes consecutive elements. They must not cross a multiple of `pageCount`.
    package mutating func set(_ elements: UnsafeBufferPointer<Element>, from first: Int) {
        guard let last = elements.indices.last else { return }
        precondition(first >> Self.pageShift == (first + last) >> Self.pageShift, "elements of two pages")
        // Writing the last element first allocates the page if necessary.
        self[first + last] = elements[last]
        (pages[first >> Self.pageShift]! + (first & (Self.pageCount - 1))).update(
            from: elements.baseAddress!, count: elements.count)
    }

    /// Prefetches an element.
    @inline(__always)
    package func prefetch(_ index: Int) {
        let page = index >> Self.pageShift
        guard page < pages.count, let elements = pages[page] else { return }
        intrinsic_prefetch(elements + (index & (Self.pageCount - 1)))
    }

    @inline(never)
    private mutating func makeRoom(for index: Int) {
        let page = index >> Self.pageShift
        while pages.count <= page { pages.append(nil) }
        var count = page == 0 ? max(firstCount, Self.firstPageCount) : Self.pageCount
        while page == 0, count <= index { count *= 2 }
        let elements = UnsafeMutablePointer<Element>.allocate(capacity: count)
        elements.initialize(repeating: absent, count: count)
        memoryBytes += count * MemoryLayout<Element>.stride
        if page == 0 {
            if let old = pages[0] {
                elements.update(from: old, count: firstCount)
                old.deallocate()
                memoryBytes -= firstCount * MemoryLayout<Element>.stride
            }
            firstCount = count
        }
        pages[page] = elements
    }
}
