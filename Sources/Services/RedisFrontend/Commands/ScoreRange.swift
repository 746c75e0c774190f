/// The scores between two bounds, as in `ZCOUNT key (1.5 +inf`.
struct ScoreRange: Equatable, Sendable {
    let min: ScoreBound
    let max: ScoreBound

    init(min: Argument, max: Argument) throws(CommandError) {
        guard let min = ScoreBound(min), let max = ScoreBound(max) else { throw .invalidScoreBound }
        self.min = min
        self.max = max
    }
}

/// A number, after "(" if the range excludes it.
struct ScoreBound: Equatable, Sendable {
    let score: Double
    let isExclusive: Bool
    /// The number as the client wrote it.
    let text: Argument

    init?(_ text: Argument) {
        isExclusive = text.first == 0x28
        self.text = isExclusive ? text.dropFirst() : text
        guard let score = self.text.boundDouble else { return nil }
        self.score = score
    }
}
