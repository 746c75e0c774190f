internal import NIOCore
internal import Synchronization

/// Carries out the `CommitDelay` of one project's pipelines.
final class BulkLoad: Sendable {
    let project: String
    let delay = Mutex(CommitDelay<ShardActor>())

    /// The clock of the event loops' timers.
    static var now: Duration { .nanoseconds(NIODeadline.now().uptimeNanoseconds) }

    init(of project: String) { self.project = project }

    /// True if the shard should wait for `endDelay`.
    func enter(_ shard: ShardActor) -> Bool {
        let (isDelayed, count, gap) = delay.withLock { ($0.enter(shard, at: Self.now), $0.members.count, $0.gap) }
        if isDelayed, count == 1 { decide(in: gap, on: shard.eventLoop) }
        return isDelayed
    }

    private func decide(in time: Duration, on eventLoop: any EventLoop) {
        eventLoop.scheduleTask(in: TimeAmount(time)) { [self] in
            switch delay.withLock({ $0.decide(at: Self.now) }) {
            case .wait(let time): decide(in: time, on: eventLoop)
            case .append(let shards): for shard in shards { shard.onItsLoop { $0.endDelay() } }
            }
        }
    }
}

/// A node's bulk loads. Each lives for as long as a shard refers to it.
final class BulkLoads: Sendable {
    private struct Entry { weak var load: BulkLoad? }

    private let entries = Mutex<[String: Entry]>([:])
    private let fastestAppend = Mutex(Duration.seconds(1))

    func load(of project: String) -> BulkLoad {
        entries.withLock { entries in
            if let load = entries[project]?.load { return load }
            let load = BulkLoad(of: project)
            entries = entries.filter { $0.value.load != nil }
            entries[project] = Entry(load: load)
            return load
        }
    }

    func noteAppend(taking time: Duration, for load: BulkLoad?) {
        let fastest = fastestAppend.withLock { fastest in
            fastest = min(fastest, time)
            return fastest
        }
        load?.delay.withLock { $0.noteAppend(taking: time, fastest: fastest) }
    }
}
