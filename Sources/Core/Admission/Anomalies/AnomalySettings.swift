/// How large a change must be to count as an anomaly.
///
/// The defaults assume intervals of a minute.
package struct AnomalySettings: Hashable, Sendable {
    /// The time without reports at the start: a day, to learn its course and its countries.
    package let learningIntervals: Int
    /// How far back the running means reach. Short enough to follow the course of a day, which therefore needs no
    /// model.
    package let memoryIntervals: Int
    /// The bound for requests and shares, in standard deviations.
    package let deviations = 6.0
    /// The bound for a score, in standard deviations. Scores have longer tails than counts.
    package let scoreDeviations = 8.0
    /// The smallest surge, as a multiple of the recent mean.
    package let surgeFactor = 3.0
    /// A surge has more requests than this: ten times almost nothing is still nothing.
    package let surgeRequestCountMin = 30
    /// The smallest rise of the share of errors or top scores: 0.2 is from 3 % to 23 %.
    package let shareRise = 0.2

    package init(learningIntervals: Int = 1440, memoryIntervals: Int = 32) {
        self.learningIntervals = (10...100_000).clamping(learningIntervals)
        self.memoryIntervals = (4...10_000).clamping(memoryIntervals)
    }
}

/// The requests and scores of an identity in one interval.
package struct IntervalCounts: Sendable {
    /// The maximum of countries that are examined in an interval.
    package static let countryCountMax = 64

    package var requests: UInt64
    /// Requests that failed with an error of the client. At most `requests` are counted.
    package var errors: UInt64
    /// The countries of the requests, each once, as reported by a trusted proxy.
    package var countries: [CountryCode]
    /// The submitted scores, in the tally that `AnomalyState.tally` returned at the start of the interval.
    package var scores: ScoreTally?

    package init(requests: UInt64 = 0, errors: UInt64 = 0, countries: [CountryCode] = [], scores: ScoreTally? = nil) {
        self.requests = requests
        self.errors = errors
        self.countries = countries
        self.scores = scores
    }
}
