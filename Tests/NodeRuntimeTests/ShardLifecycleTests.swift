import ClusterTopology
import Leaderboards
import NodeCalls
import Testing

@testable import NodeRuntime

@Suite("The states of a shard's actor")
struct ShardLifecycleTests {
    static let events: [ShardLifecycle.Event] = [
        .load, .loaded, .claim, .claimed, .handOver, .drain, .release, .cancelHandOver, .drop, .settle,
        .refuseWrites(until: Timestamp(milliseconds: 1)), .resumeWrites, .stop, .fail(.noSpace), .reload(.noSpace),
        .reloaded, .lend, .takeBack, .freeze, .thaw,
    ]

    @Test("In every reachable state, only a claim makes an owner, and a stopped or failed shard never serves again")
    func reachable() {
        var seen = [ShardLifecycle(isShared: true)]
        var pending = seen
        while let before = pending.popLast() {
            for event in Self.events {
                var after = before
                if !after.apply(event) { #expect(after == before) }
                if after.role == .owner, before.role != .owner { #expect(before.tenure == .claiming) }
                if before.failure != nil { #expect(after.failure != nil) }
                if before.isStopping { #expect(after.isStopping || after.failure != nil) }
                if case .drop = event { #expect(after.role == .vacant) }
                guard !seen.contains(after) else { continue }
                seen.append(after)
                pending.append(after)
            }
        }
        #expect(Set(seen.map(\.tenure)).count == 9)
    }

    @Test("A shard that loses its memory during a claim neither becomes the owner nor loads before the claim returns")
    func droppedClaim() {
        var state = ShardLifecycle(isShared: true)
        let events: [ShardLifecycle.Event] = [.load, .loaded, .claim, .drop, .claimed, .load, .settle, .load]
        let accepted = events.map { state.apply($0) }
        #expect(accepted == [true, true, true, true, false, false, true, true])
    }
}
