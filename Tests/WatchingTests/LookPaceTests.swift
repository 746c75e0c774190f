import Testing

@testable import UseCases

struct LookPaceTests {
    @Test(
        "Pages never go out faster than they can be sent, nor more often than the interval allows",
        arguments: [1, 100, 1400, 3000, 10_000, 50_000])
    func even(watcherCount: Int) {
        let pace = LookPace(interval: .milliseconds(240), watcherCount: watcherCount)
        let round = pace.pause(afterPages: 0, watcherCount: 0, turnCount: Audiences.turnCount)
        #expect(round >= LookPace.timeForWatcher * watcherCount)
        #expect(round * pace.lookCount >= .milliseconds(240))
        #expect(pace.pause(afterPages: 1, watcherCount: 100, turnCount: 1) >= LookPace.timeForWatcher * 100)
    }
}
