import Leaderboards
import NodeCalls
import ShardModel
import Testing

@Suite("Searches between nodes")
struct SearchMessageTests {
    private static let five = Score([.integer(5)])
    private static let searches: [any RankingSearch] = [
        ScoreSearch(five, radius: 2), RangeSearch(from: five, through: Score(), offset: 1, limit: 2),
        HistogramSearch(from: Score(), through: five, bucketCount: 3),
        TierSearch(.millionths, bounds: [.integer(300_000)], user: [0x61]),
    ]

    @Test("A search and its finding are the same after their way in bytes", arguments: searches)
    func roundTrip(search: any RankingSearch) throws { try check(search) }

    private func check<Search: RankingSearch>(_ search: Search) throws {
        let entries = (1...9).map {
            Entry(rank: Rank($0), user: [0x61], score: Score([.integer(Int64(10 - $0))]), updatedAt: nil, metadata: nil)
        }
        let ranking = try SortedRows(.points(), isReversed: false) { request, _ in
            let places = if case .from(let offset, let limit) = request { offset..<offset + limit } else { 7..<8 }
            return Page(
                entries: Array(entries[places]), offset: places.lowerBound, total: 9, season: "s", nextReset: nil,
                columns: [])
        }
        var question = SearchQuestion(.a, BoardSelector(window: "w"), ReadOptions(metadata: true), search)
        (question.isReversed, question.viewer) = (true, [0x62])
        let received = try SearchQuestion<Search>.decode(question.encoded)
        #expect(received.encoded == question.encoded)
        let answer = try SearchQuestion<Search>.Answer.decode(received.answer(from: ranking).encoded)
        #expect(try answer.encoded == question.answer(from: ranking).encoded)
    }
}
