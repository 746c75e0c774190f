package import Leaderboards

/// Scores: `score` for one column, `scores` for several. A number that would lose digits as a double is also written as
/// a string.
extension JSONWriter {
    package mutating func score(_ score: Score) {
        if score.count == 1 {
            member("score", "score_string", of: score)
        } else {
            members("scores", "score_strings", of: score)
        }
    }

    package mutating func previousScore(_ score: Score?, columnCount: Int) {
        guard let score else {
            name(columnCount == 1 ? "previous_score" : "previous_scores")
            return null()
        }
        if columnCount == 1 {
            member("previous_score", "previous_score_string", of: score)
        } else {
            members("previous_scores", "previous_score_strings", of: score)
        }
    }

    private mutating func member(_ numberName: StaticString, _ textName: StaticString, of score: Score) {
        name(numberName)
        number(score.value(0))
        guard score.needsStrings else { return }
        name(textName)
        quoted(score.value(0))
    }

    private mutating func members(_ numbersName: StaticString, _ textsName: StaticString, of score: Score) {
        name(numbersName)
        array(0..<score.count) { $0.number(score.value($1)) }
        guard score.needsStrings else { return }
        name(textsName)
        array(0..<score.count) { $0.quoted(score.value($1)) }
    }
}

extension Score {
    /// Whether an integer is beyond ±2^53.
    fileprivate var needsStrings: Bool {
        for index in 0..<count {
            if case .integer(let integer) = value(index), integer.magnitude > 1 << 53 { return true }
        }
        return false
    }
}
