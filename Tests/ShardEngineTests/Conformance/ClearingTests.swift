import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Every kind of state when its leaderboard is cleared")
struct ClearingTests {
    /// All other state of a leaderboard goes with its scores.
    private func isCarried(_ sample: any StateSample) -> Bool {
        sample is LeaderboardBanSample || sample is IdempotencyKeySample || sample is LevelSample
    }

    @Test("A clear keeps only what it carries over, and an undo restores the rest", arguments: ConformanceTests.samples)
    func clearAndUndo(sample: any StateSample) {
        for between in [LifecycleOperation.export, .replay, .recovery, .eviction, .split, .move, .erasure] {
            let violations = ConformanceRun.violations(of: sample, clearedDuring: between, isCarried: isCarried(sample))
            #expect(violations == [], "\(between)")
        }
    }

    @Test("Canary: state that is said to be carried over, but isn't, is caught")
    func canary() {
        #expect(!ConformanceRun.violations(of: ClanSample(), clearedDuring: .export, isCarried: true).isEmpty)
    }
}
