import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Leaderboards that the feed keeps in memory")
struct FeedBoardsTests {
    private func board(_ number: UInt32, version: UInt32 = 1) -> FeedBoard {
        let points = Column(name: "points", type: .integer, order: .descending, operator: .best)
        return FeedBoard(
            key: LeaderboardKey(project: "p", id: "board-\(number)"),
            definition: LeaderboardDefinition(columns: [points], version: version))
    }

    @Test("Equal definitions are in memory once, and each leaderboard keeps its own name and version")
    func sharing() throws {
        var boards = FeedBoards()
        for number in 0..<100 as Range<UInt32> { boards.learn(number, board(number)) }
        for number in 100..<200 as Range<UInt32> { boards.change(number, to: board(number, version: 1 + number % 2)) }
        var addresses: Set<UnsafeRawPointer?> = []
        for number in 0..<200 as Range<UInt32> {
            let found = try #require(try boards.board(number))
            #expect(found == board(number, version: number < 100 ? 1 : 1 + number % 2))
            found.definition.columns.withUnsafeBytes { _ = addresses.insert($0.baseAddress) }
        }
        #expect(addresses.count == 2)
    }

    @Test(
        "Beyond a maximum of leaderboards or of definitions, all are looked up again",
        arguments: [(FeedBoards.countMax, false), (FeedBoards.definitionCountMax, true)])
    func maximum(countMax: Int, differs: Bool) {
        var boards = FeedBoards()
        for number in 1...UInt32(countMax) { boards.learn(number, board(number, version: differs ? number : 1)) }
        boards.forgetIfMany()
        #expect(boards.isKnown(1))
        boards.learn(0, board(0, version: differs ? 0 : 1))
        boards.forgetIfMany()
        #expect(!boards.isKnown(1))
    }

    @Test("Replaced definitions aren't kept")
    func replaced() {
        var boards = FeedBoards()
        for version in 0...UInt32(FeedBoards.definitionCountMax) {
            boards.learn(1, board(1, version: version))
            boards.forgetIfMany()
            #expect(boards.isKnown(1))
        }
    }
}
