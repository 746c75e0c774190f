/// A number, after "(" if the range excludes it.
struct ScoreBound: Equatable, Sendable {
    let score: Double
    let isExclusive: Bool
    /// The number as the client wrote it.
    let text: Argument

    init(_ text: Argument) throws(CommandError) {
        isExclusive = text.first == 0x28
        self.text = isExclusive ? text.dropFirst() : text
        guard let score = self.text.boundDouble else { throw .invalidScoreBound }
        self.score = score
    }
}
