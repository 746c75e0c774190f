extension Notes {
    /// Calls `body` for each element, after fetching the notes near its lead. The cache misses of a group overlap.
    @inline(__always)
    func visit<Element>(_ elements: [Element], lead: (Element) -> UInt64, _ body: (Element) -> Void) {
        let size = 16
        withUnsafeTemporaryAllocation(of: Probe.self, capacity: size) { probes in
            for start in stride(from: 0, to: elements.count, by: size) {
                let group = 0..<min(size, elements.count - start)
                for index in group { probes[index] = Probe(lead: lead(elements[start + index])) }
                for step in Probe.Step.allCases where step != .books {
                    for index in group { advance(&probes[index], to: step)?.fetch() }
                }
                for index in group { body(elements[start + index]) }
            }
        }
    }
}
