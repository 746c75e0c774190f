import AsyncIO
import NIOCore
import Testing

@testable import Sockets

struct WakePolicyTests {
    private var policy = WakePolicy()
    private var now = NIODeadline.uptimeNanoseconds(1_000_000_000)

    /// The changes during 500 rounds.
    private mutating func changes(reading reads: Int, every gap: TimeAmount) -> [SchedulingPolicy] {
        (0..<500).compactMap { _ in
            now = now + gap
            return policy.count(reads: reads, at: now)
        }
    }

    @Test("A loop is scheduled as a batch only while it is busy")
    mutating func followsTheLoad() {
        let found = [1, 2, 50, 1].map { changes(reading: $0, every: .milliseconds(1)) }
        #expect(found == [[], [.batch], [], [.normal]])
    }

    @Test("The first read after a pause ends batch scheduling")
    mutating func pause() {
        let busy = changes(reading: 4, every: .milliseconds(1))
        let afterPause = policy.count(reads: 1, at: now + .seconds(1))
        #expect(busy == [.batch] && afterPause == .normal)
    }
}
