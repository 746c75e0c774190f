import Testing

@testable import BackupArchives

struct BurstWatchTests {
    /// - Parameter mebibytes: of log in each period of 70 s
    private func watch(_ mebibytes: [Int]) -> BurstWatch {
        var (watch, total) = (BurstWatch(), 0)
        for (period, growth) in ([0] + mebibytes).enumerated() {
            total += growth << 20
            watch.observe(total, at: Int64(period) * 70_000)
        }
        return watch
    }

    @Test func `a burst outdates the bases that began before it had ended`() {
        let watch = watch([100, 100, 10, 0, 0])
        #expect(watch.outdates(baseBegunAt: 100_000, byteCount: 500 << 20))
        #expect(!watch.outdates(baseBegunAt: 280_000, byteCount: 500 << 20))
    }

    @Test(arguments: [[100, 100, 100], [30, 30, 30, 0], [40, 0]])
    func `steady load and small bursts outdate no base`(mebibytes: [Int]) {
        #expect(!watch(mebibytes).outdates(baseBegunAt: 0, byteCount: 500 << 20))
    }
}
