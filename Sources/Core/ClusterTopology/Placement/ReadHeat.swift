/// Whether a node's clients read so much of another node's shard that this one should answer them itself.
///
/// A shard gets hot in a moment and cools down slowly, since loading it costs much more than keeping it.
package struct ReadHeat: Hashable, Sendable {
    /// Reads a second; 0 if no shard is ever hot.
    private let threshold: Int
    private var count = 0
    private var countedSince = Duration.zero
    private var hotUntil = Duration.zero

    private static let cooling = Duration.seconds(60)

    package init(threshold: Int) { self.threshold = threshold }

    package mutating func note(_ reads: Int, at now: Duration) {
        if now - countedSince >= .seconds(1) { (count, countedSince) = (0, now) }
        count += reads
        if threshold > 0, count >= threshold { hotUntil = now + Self.cooling }
    }

    package func isHot(at now: Duration) -> Bool { now < hotUntil }
}
