/// How healthy this node itself seems to be; 0 is healthy. The higher the score, the longer it waits before it blames
/// others for not answering, since it may be slow itself (Lifeguard's *local health multiplier*).
struct LocalHealth: Hashable, Sendable {
    static let max = 8

    private(set) var score = 0
    let isUsed: Bool

    /// Factor for timeouts.
    var multiplier: Int { score + 1 }

    mutating func worsen(by steps: Int = 1) {
        guard isUsed else { return }
        score = min(score + steps, Self.max)
    }

    mutating func improve() { score = Swift.max(score - 1, 0) }
}
