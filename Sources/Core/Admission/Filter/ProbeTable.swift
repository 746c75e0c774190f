/// Finds, in one pass, the places of a text at which any probe can start (docs/internals/http.md).
///
/// It is the shift-and algorithm on the first four bytes of the starts. Each bit of a word, a *lane*, has the starts of
/// one probe that are equally long. They overlay each other, so a lane reports a few places too many, but misses none.
struct ProbeTable: Sendable {
    typealias Lanes = UInt64

    static let shared = ProbeTable()
    /// The lane of percent escapes, which has no probe.
    static let escapeLane: Lanes = 1 << 63
    private static let width = 4

    /// For each byte and each of the four positions, the lanes that accept it there.
    private var accepting = [Lanes](repeating: 0, count: 256 * width)
    /// For each lane, an index of `Probe.all`.
    private var probeIndices: [Int] = []

    struct Findings {
        /// The first match of each probe that has one.
        var matches: [(probe: Int, place: Int)] = []
        /// If true, the probes were abandoned at the first escape.
        var hasEscapes = false
    }

    private init() {
        for (index, probe) in Probe.all.enumerated() {
            for length in 1...Self.width {
                let starts = probe.starts.filter { min($0.count, Self.width) == length }
                if starts.isEmpty { continue }
                fill(1 << probeIndices.count) { byte, position in
                    position >= length || starts.contains { $0[position] == byte.asciiLowercased }
                }
                probeIndices.append(index)
            }
        }
        precondition(probeIndices.count < Lanes.bitWidth)
        fill(Self.escapeLane) { byte, position in
            position == 0 ? byte == UInt8(ascii: "%") : position == 3 || byte.hexadecimalValue != nil
        }
    }

    private mutating func fill(_ lane: Lanes, accepts: (UInt8, _ position: Int) -> Bool) {
        for byte in 0...UInt8.max {
            for position in 0..<Self.width where accepts(byte, position) {
                accepting[Int(byte) * Self.width + position] |= lane
            }
        }
    }

    func lanes(of rules: FilterRuleSet) -> Lanes { lanes { rules.contains(Probe.all[$0].rule) } }

    private func lanes(ofProbes isIncluded: (Int) -> Bool) -> Lanes {
        var lanes: Lanes = 0
        for (lane, probe) in probeIndices.enumerated() where isIncluded(probe) { lanes |= 1 << lane }
        return lanes
    }

    func scan(_ bytes: UnsafeRawBufferPointer, lanes: Lanes) -> Findings {
        // Checked once instead of for each byte.
        precondition(accepting.count == 256 * Self.width)
        var (text, findings, open) = (TextScan(bytes: bytes), Findings(), lanes)
        // The lanes that accept the last one, two and three bytes.
        var (one, two, three): (Lanes, Lanes, Lanes) = (0, 0, 0)
        @inline(__always) func step(_ byte: UInt8, at index: Int) {
            let row = Int(byte) * Self.width
            let four = three & accepting[row + 3]
            (three, two, one) = (two & accepting[row + 2], one & accepting[row + 1], accepting[row])
            if _slowPath(four != 0) { open &= ~test(four & open, at: index &- 3, of: &text, &findings) }
        }
        var index = 0
        // Unrolled, so that the lanes stay in their registers.
        while index &+ 4 <= bytes.count {
            if open == 0 { return findings }
            step(bytes[index], at: index)
            step(bytes[index &+ 1], at: index &+ 1)
            step(bytes[index &+ 2], at: index &+ 2)
            step(bytes[index &+ 3], at: index &+ 3)
            index &+= 4
        }
        for index in index..<bytes.count { step(bytes[index], at: index) }
        for extra in 0..<3 { step(0, at: bytes.count &+ extra) }
        return findings
    }

    /// Returns the lanes that are of no further interest.
    @inline(never)
    private func test(_ candidates: Lanes, at place: Int, of text: inout TextScan, _ findings: inout Findings) -> Lanes
    {
        guard candidates & Self.escapeLane == 0 else {
            findings.hasEscapes = true
            return .max
        }
        var (rest, done, previous) = (candidates, Lanes(0), -1)
        while rest != 0 {
            let probe = probeIndices[rest.trailingZeroBitCount]
            if probe != previous, Probe.all[probe].matches(&text, place) {
                findings.matches.append((probe, place))
                done |= lanes { $0 == probe }
            }
            (rest, previous) = (rest & (rest - 1), probe)
        }
        return done
    }
}
