internal import NIOCore
import NodeCalls
internal import Synchronization

/// Runs a batch of joint work by visiting each of its shards twice.
///
/// The first visit checks the parts and holds their projects' keys. It waits for nothing: work that meets an obstacle
/// leaves the round. The second visit runs the remaining parts, in the same order everywhere, and frees the keys.
///
/// Sendable because an event loop accesses only its own visits, except for the one that ends a pass.
final class JointRound: @unchecked Sendable {
    private let queue: JointQueue
    private let entries: [JointQueue.Entry]
    private var tours: [(eventLoop: any EventLoop, visits: [JointVisit])] = []
    private var visitCount = 0
    /// Event loops in the first pass, and visits in the second.
    private let pendingCount = Atomic(0)
    private let openByteCount = Atomic(0)

    /// Work that is delayed more often takes its place in line as a crossing.
    private static let delayCountMax = 4
    /// Keeps a tie near the usual size of a group.
    private static let openByteCountMax = 4 << 20

    /// Precondition: there are entries.
    init(_ entries: [JointQueue.Entry], among shards: [ShardActor], of queue: JointQueue) {
        self.queue = queue
        self.entries = entries
        var visits = [Int: JointVisit](minimumCapacity: entries.count + 4)
        for (index, entry) in entries.enumerated() {
            for part in entry.parts {
                let place = part.place.index
                let visit = visits[place] ?? addVisit(to: shards[place])
                if visit.items.isEmpty { visits[place] = visit }
                visit.items.append(JointVisit.Item(part: part, entry: index, hadTurn: entry.delayCount > 0))
            }
        }
    }

    private func addVisit(to actor: ShardActor) -> JointVisit {
        let visit = JointVisit(actor)
        visitCount += 1
        if let index = tours.firstIndex(where: { $0.eventLoop === actor.eventLoop }) {
            tours[index].visits.append(visit)
        } else {
            tours.append((actor.eventLoop, [visit]))
        }
        return visit
    }

    func start() {
        pendingCount.store(tours.count, ordering: .relaxed)
        onEachLoop { [self] visits in
            for visit in visits { visit.host.hold(visit, in: self) }
            if countDown() { run() }
        }
    }

    /// Whether the round may tie an open record of this size.
    func admitsRecord(of byteCount: Int) -> Bool {
        byteCount == 0
            || openByteCount.add(byteCount, ordering: .relaxed).newValue <= Self.openByteCountMax
    }

    func visitEnded() { if countDown() { queue.roundEnded() } }

    private func run() {
        let visits = tours.flatMap(\.visits)
        removeObstructedWork(from: visits)
        let tied = visits.filter { $0.items.contains { entries[$0.entry].needsTie && $0.part.isChanging } }
        if !tied.isEmpty {
            queue.tieBegan()
            let tie = RecordTie(recordCount: tied.count, log: queue.log) { [queue] in queue.tieEnded() }
            for visit in tied { visit.tie = tie }
        }
        pendingCount.store(visitCount, ordering: .relaxed)
        onEachLoop { [self] visits in
            for visit in visits { visit.host.run(visit, in: self) }
        }
    }

    private func removeObstructedWork(from visits: [JointVisit]) {
        var declined: Set<Int> = []
        var delayed: [Int: [(part: any JointPart, actor: ShardActor)]] = [:]
        for visit in visits {
            declined.formUnion(visit.declined)
            for item in visit.delayed { delayed[item.entry, default: []].append((item.part, visit.actor)) }
        }
        if declined.isEmpty, delayed.isEmpty { return }
        declined.formUnion(delayed.keys.filter { entries[$0].delayCount == Self.delayCountMax })
        for visit in visits { visit.items.removeAll { declined.contains($0.entry) || delayed[$0.entry] != nil } }
        for (index, entry) in entries.enumerated() {
            if declined.contains(index) {
                entry.work.decline()
            } else if let parts = delayed[index] {
                JointDelay(entry, returningTo: queue).wait(for: parts)
            }
        }
    }

    /// Other event loops get their visits first, so that all work at the same time.
    private func onEachLoop(_ body: @escaping @Sendable ([JointVisit]) -> Void) {
        var own: [JointVisit]?
        for (eventLoop, visits) in tours {
            if eventLoop.inEventLoop { own = visits } else { eventLoop.execute { body(visits) } }
        }
        if let own { body(own) }
    }

    private func countDown() -> Bool { pendingCount.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 }
}

/// The parts that a round has for one shard. Sendable because the round passes it from one thread to the next.
final class JointVisit: @unchecked Sendable {
    struct Item {
        let part: any JointPart
        /// Index of its work in the round.
        let entry: Int
        let hadTurn: Bool
    }

    let actor: ShardActor
    var items: [Item] = []
    var delayed: [Item] = []
    var declined: [Int] = []
    /// Nil if the shard's record may enter the log alone.
    var tie: RecordTie?

    init(_ actor: ShardActor) { self.actor = actor }

    var host: any VisitedShard { actor }
}
