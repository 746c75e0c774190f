import Leaderboards
import Testing

@Suite("The shared merge sort")
struct SortedTests {
    @Test("It orders as the standard library does, also among equal elements", arguments: [0, 1, 2, 3, 20, 129, 1000])
    func order(count: Int) {
        let words = (0..<count).map { String(($0 + 1) * 7919 % 1009) }
        var (byText, byLength) = (words, words)
        byText.sort()
        byLength.sort { $0.count < $1.count }
        #expect(words.sorted() == byText)
        #expect(words.sorted { $0.count < $1.count } == byLength)
    }

    @Test("A comparison's error reaches the caller")
    func failure() {
        #expect(throws: CancellationError.self) { try ["b", "a"].sorted { _, _ in throw CancellationError() } }
    }
}
