import NodeCalls
import NodeRuntime
import Synchronization

/// A node's share of the jobs, at most 100 ms old. Finding it asks every shard, and jobs need it many times a second.
final class JobShareCache: Sendable {
    private let last = Mutex<(share: JobShare, at: ContinuousClock.Instant)?>(nil)

    func share(of node: Node) async -> JobShare {
        if let known = last.withLock({ $0 }), .now < known.at + .milliseconds(100) { return known.share }
        return await renew(of: node)
    }

    @discardableResult
    func renew(of node: Node) async -> JobShare {
        let now = ContinuousClock.now
        let share = await node.jobShare()
        last.withLock { $0 = (share, now) }
        return share
    }
}
