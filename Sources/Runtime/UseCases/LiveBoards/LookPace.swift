/// How often pages are looked at.
///
/// With few watchers that is several times an interval, so the first change after a pause is told soon. Many watchers
/// need the whole interval: if their pages went out in a part of it, scores would wait behind them.
struct LookPace {
    private static let lookCountMax = 5
    /// A page takes some 30 microseconds. So a quarter of one core is for them, and then they are looked at less often.
    private static let timeForPage = Duration.microseconds(120)
    /// To send it takes 25. So no more than three quarters of one core are for all who watch.
    static let timeForWatcher = Duration.microseconds(35)

    /// How often a page is looked at in the shortest time between two that somebody gets.
    let lookCount: Int
    /// The time for all turns.
    private let round: Duration

    init(interval: Duration, watcherCount: Int) {
        let sending = Self.timeForWatcher * max(1, watcherCount)
        lookCount = max(1, min(Self.lookCountMax, Int(interval / sending)))
        round = max(interval, sending) / lookCount
    }

    /// The time from a turn with this many pages and watchers to the one that is `turnCount` later.
    func pause(afterPages pageCount: Int, watcherCount: Int, turnCount: Int) -> Duration {
        max(round * turnCount / Audiences.turnCount, Self.timeForPage * pageCount, Self.timeForWatcher * watcherCount)
    }
}
