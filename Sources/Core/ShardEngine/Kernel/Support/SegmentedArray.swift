/// An array that grows by segments, so that no append copies a million elements.
///
/// Invariant: all segments but the last are full.
struct SegmentedArray<Element> {
    private static var length: Int { 4096 }

    /// Apart, so that a small one allocates no more than an `Array`.
    private var head: [Element] = []
    private var rest: [[Element]] = []

    var count: Int { rest.count * Self.length + (rest.last ?? head).count }
    var capacity: Int { rest.count * Self.length + (rest.last ?? head).capacity }

    subscript(index: Int) -> Element {
        @inline(__always) get { index < Self.length ? head[index] : rest[index / Self.length - 1][index % Self.length] }
        @inline(__always) _modify {
            if index < Self.length {
                yield &head[index]
            } else {
                yield &rest[index / Self.length - 1][index % Self.length]
            }
        }
    }

    mutating func append(_ element: Element) {
        if head.count < Self.length { return Self.append(element, to: &head) }
        if count.isMultiple(of: Self.length) { rest.append([]) }
        Self.append(element, to: &rest[rest.count - 1])
    }

    private static func append(_ element: Element, to segment: inout [Element]) {
        // Doubling could overshoot the length.
        if segment.count == length / 2 { segment.reserveCapacity(length) }
        segment.append(element)
    }
}
