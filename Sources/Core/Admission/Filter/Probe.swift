/// One way in which a rule can match: how such a match starts, and a test for one place of a text.
///
/// Invariant: the test fails, and has no effect, wherever none of the starts is.
struct Probe: Sendable {
    /// In the order in which verdicts list them. Of a rule's probes, the first one with a match is reported.
    static let all = paths + sql + markup + lines + programs

    let rule: FilterRule
    /// In lower case.
    let starts: [[UInt8]]
    let matches: @Sendable (inout TextScan, Int) -> Bool

    init(
        _ rule: FilterRule, startingWith starts: [String], _ matches: @escaping @Sendable (inout TextScan, Int) -> Bool
    ) {
        self.rule = rule
        self.starts = starts.map { Array($0.utf8) }
        self.matches = matches
    }

    /// Tests the longest of the keywords at a place.
    init(
        _ rule: FilterRule, _ keywords: Keywords,
        _ isMatch: @escaping @Sendable (TextScan, _ start: Int, _ end: Int) -> Bool
    ) {
        self.rule = rule
        starts = keywords.words
        matches = { text, start in
            guard let end = keywords.end(in: text, at: start) else { return false }
            return isMatch(text, start, end)
        }
    }
}
