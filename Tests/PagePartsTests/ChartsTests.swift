import PageParts
import Testing

@Suite struct ChartsTests {
    @Test("Scores of any size have a place in a chart")
    func extremeScores() {
        let rankings: [[Double]] = [
            [10, 5, 0], [1e307, 5e306, 0], [1.7e308, 0, -1.7e308], [.infinity, 0, -.infinity],
        ]
        for scores in rankings {
            #expect(Charts.places(scores).map(Charts.short) == ["100", "50", "0"], "\(scores)")
        }
        let isDrawn = Charts.evidence("proof", 1e307, own: [1], best: [2]).map { _ in true } ?? false
        #expect(isDrawn)
    }

    @Test("A coordinate that can't be drawn is 0")
    func wrongCoordinates() {
        let numbers: [Double] = [.nan, .infinity, -1e300]
        #expect(numbers.map(Charts.short) == ["0", "0", "0"])
    }
}
