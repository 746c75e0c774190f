internal import Leaderboards
internal import NIOCore
import NodeCalls
import ShardEngine
internal import ShardModel

extension ShardActor {
    /// Holds back a leaderboard's requests until the next step has a later time than all its scores, as `Clearing`
    /// requires. Returns false if something got in between. Otherwise the caller must take that step without suspending.
    func outlastScores(before request: ClearRequest) async throws(ServiceError) -> Bool {
        let (key, holder) = (request.key, environment.clock.randomNumber())
        guard let count = shard.clearing.changeCount(of: key) else { return true }
        if shard.holds.bars(key) { return false }
        shard.holds.take([key], for: holder)
        scheduleLook()
        defer {
            if hasHeldKeys { shard.holds.release([key], of: holder) }
            // Runs after the caller's step.
            eventLoop.execute { self.assumeIsolated { $0.retryParked() } }
        }
        let last = currentTime
        try? await environment.clock.sleep(for: .milliseconds(2))
        // The shard's time stands still while the clock is behind it.
        recordTimeMin = max(recordTimeMin, last.advanced(by: .milliseconds(1)))
        try await awaitNextRecord()
        try admitWrite()
        return shard.clearing.changeCount(of: key) == count && request.missing(in: shard, at: currentTime).isEmpty
    }
}
