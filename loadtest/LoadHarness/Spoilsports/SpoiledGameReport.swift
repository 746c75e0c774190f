/// The measurements of a game with spoilsports, and the checks that failed.
package struct SpoiledGameReport: Encodable {
    struct Tally: Encodable {
        var sent = 0
        /// By error code.
        var refused: [String: Int] = [:]

        var refusedCount: Int { refused.values.reduce(0, +) }

        mutating func count(_ refusal: String?) {
            sent += 1
            if let refusal { refused[refusal, default: 0] += 1 }
        }

        var text: String {
            let codes = refused.sorted { $0.key < $1.key }.map { ", \(Figures.count($0.value)) \($0.key)" }
            return "\(Figures.count(sent - refusedCount)) of \(Figures.count(sent)) accepted\(codes.joined())"
        }
    }

    /// By the kind of request.
    typealias Tallies = [String: Tally]

    struct Period: Encodable {
        var endSeconds = 0.0
        var honest: Tallies = [:]
        var spoilsports: Tallies = [:]
        var neighbour: Tallies = [:]
        var neighbourMicroseconds = LatencySummary()
        /// Of each node.
        var residentBytes: [Int] = []

        var text: String {
            let (memory, latency) = (
                residentBytes.map { String($0 >> 20) }.joined(separator: ", "), neighbourMicroseconds
            )
            var text = "\(Figures.seconds(endSeconds)): memory \(memory) MiB, "
            text += "neighbour p50 \(Figures.latency(latency.p50)), p99 \(Figures.latency(latency.p99))\n"
            for (group, tallies) in [("honest", honest), ("spoilsports'", spoilsports), ("neighbour's", neighbour)] {
                for (kind, tally) in tallies.sorted(by: { $0.key < $1.key }) {
                    text += "  \(group) \(kind): \(tally.text)\n"
                }
            }
            return text
        }
    }

    /// How far a node's memory in the last three periods may exceed its earlier peak.
    private static let growthMax = 0.05
    private static let slowdownMax = 2.0

    /// The first is the baseline.
    let periods: [Period]
    let neighbourMicroseconds: LatencySummary
    package private(set) var failures: [String] = []

    init(_ periods: [Period], neighbour: LatencySummary, plannedRequests: Int) {
        self.periods = periods
        neighbourMicroseconds = neighbour
        let required = [
            ("honest scores", total { $0.honest["scores"] }), ("honest sign-ins", total { $0.honest["sign-ins"] }),
            ("neighbour's requests", total { $0.neighbour["requests"] }),
        ]
        for (name, tally) in required where tally.sent == 0 || tally.refusedCount > 0 {
            failures.append("\(name): \(tally.text)")
        }
        for node in periods[0].residentBytes.indices {
            let sizes = periods.map { $0.residentBytes[node] }
            guard let early = sizes.dropLast(3).max(), let late = sizes.suffix(3).max() else { continue }
            if Double(late) > Double(early) * (1 + Self.growthMax) {
                failures.append("the memory of node \(node) still grows: from \(early >> 20) to \(late >> 20) MiB")
            }
        }
        if neighbour.p99 > Self.slowdownMax * periods[0].neighbourMicroseconds.p99 {
            failures.append("the neighbour's p99 more than doubled")
        }
        let sent = periods.flatMap(\.spoilsports.values).reduce(0) { $0 + $1.sent }
        if sent < plannedRequests * 9 / 10 {
            failures.append("the spoilsports sent only \(sent) of \(plannedRequests) requests")
        }
    }

    package var text: String {
        var lines = ["scores", "reads"].map { kind in "honest \(kind): \(total { $0.honest[kind] }.text)" }
        lines += Spoilsport.Move.allCases.map { move in
            "spoilsports' \(move.rawValue): \(total { $0.spoilsports[move.rawValue] }.text)"
        }
        let (before, after) = (periods[0].neighbourMicroseconds.p99, neighbourMicroseconds.p99)
        lines.append(
            "neighbour's p99: \(Figures.latency(before)) without spoilsports, \(Figures.latency(after)) with them")
        lines += failures.map { "FAILED: \($0)" }
        if failures.isEmpty {
            lines.append(
                "passed: no honest score was refused, memory levelled off, and the neighbour's p99 at most doubled")
        }
        return lines.joined(separator: "\n") + "\n"
    }

    private func total(_ tally: (Period) -> Tally?) -> Tally {
        periods.compactMap(tally).reduce(Tally()) {
            Tally(sent: $0.sent + $1.sent, refused: $0.refused.merging($1.refused, uniquingKeysWith: +))
        }
    }
}
