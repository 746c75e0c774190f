import ClusterTopology
import Leaderboards
import TestSupport

/// Three nodes, one shard and a log that accepts an append only if it names the last record. Faults come from one seed:
/// delays, lost replies, nodes that pause, lose the log, crash and come back, clocks of different rates, and wrong
/// gossip.
///
/// `ShardWatch` and `OwnerLease` decide, as they do in a node. An owner has one append on its way at a time, sent again
/// until its outcome is known.
struct OwnershipSimulation {
    struct Faults {
        var cuts = 0.004
        var pauses = 0.004
        var crashes = 0.002
        var lostReplies = 0.1
        /// How often gossip is wrong about a node.
        var rumours = 0.02
        var staleReads = 0.2
    }

    /// The rules that keep the shard safe. The canaries switch one off and expect findings.
    struct Guards {
        /// An owner trusts its lease only while it lasts.
        var lease = true
        /// The log accepts only a record that follows its last one.
        var fencing = true
    }

    struct Findings: Equatable {
        var acknowledged = 0
        var reads = 0
        var owners = 0
        var lost = 0
        var twice = 0
        var stale = 0
        var forks = 0
    }

    private struct Entry {
        var word: LastWord
        var op: Int?
        var serial: Int
    }

    private struct Node {
        var id: NodeID
        var incarnation: UInt64
        var watch: ShardWatch
        var role = ShardRole.vacant
        /// How many entries of the log are in memory.
        var applied = 0
        var lease: OwnerLease
        /// Nil for a process of a version that declares none.
        var declared: DeclaredLease?
        var clockRate: Double
        var isCut = false
        var pausedUntil: Duration = .zero
        var isDown = false
        /// Sent again until its outcome is known.
        var append: (entry: Entry, after: LogPosition?, isClaim: Bool)?
        var queue: [Int] = []
    }

    private enum Event {
        case tick(Int)
        case arrive(Int, serial: Int)
        case reply(Int, serial: Int, committed: LogPosition?)
        case show(Int)
        case write
        case read
    }

    private var random: SplitMix64
    private let terms: LeaseTerms
    private let faults: Faults
    private let guards: Guards
    private var now: Duration = .zero
    /// Sorted by time, and then by the order of scheduling. The next event is last.
    private var events: [(at: Duration, event: Event)] = []
    private var nodes: [Node] = []
    private var log: [Entry] = []
    /// Indices into `log`.
    private var placeOfSerial: [Int: Int] = [:]
    private var firstPlaceOfOp: [Int: Int] = [:]
    /// How many entries a node must have applied to show every acknowledged operation.
    private var appliedMin = 0
    private var serial = 0
    private var nextOp = 0
    private var acknowledgedOps: [Int] = []
    private(set) var findings = Findings()

    init(seed: UInt64, faults: Faults = Faults(), guards: Guards = Guards(), terms: LeaseTerms = LeaseTerms()) {
        random = SplitMix64(seed: seed)
        self.terms = terms
        self.faults = faults
        self.guards = guards
        for number in 1...3 { nodes.append(makeNode(UInt64(number))) }
    }

    private mutating func makeNode(_ number: UInt64) -> Node {
        serial += 1
        let rate = 0.996 + unit() * 0.008
        // As during an upgrade: a third of the processes have the long lease, and know no other.
        let isOld = chance(1 / 3)
        let terms = isOld ? terms : LeaseTerms(duration: .milliseconds(800))
        return Node(
            id: NodeID(number), incarnation: UInt64(serial),
            watch: ShardWatch(terms: terms, at: now * rate, spread: unit()), lease: OwnerLease(terms: terms),
            declared: isOld ? nil : DeclaredLease(terms, incarnation: UInt64(serial)), clockRate: rate)
    }

    private mutating func unit() -> Double { Double(random.next() >> 11) / Double(1 << 53) }
    private mutating func chance(_ probability: Double) -> Bool { unit() < probability }
    private mutating func milliseconds(_ range: ClosedRange<Int>) -> Duration {
        .milliseconds(range.lowerBound + Int(random.next() % UInt64(range.count)))
    }

    /// A node's own clock.
    private func clock(_ node: Node) -> Duration { now * node.clockRate }

    private mutating func schedule(_ event: Event, in delay: Duration) {
        let time = now + delay
        var place = events.count
        while place > 0, events[place - 1].at <= time { place -= 1 }
        events.insert((time, event), at: place)
    }

    /// Runs for some time, then checks the log and the answers.
    mutating func run(for duration: Duration) -> Findings {
        for index in nodes.indices { schedule(.tick(index), in: milliseconds(0...100)) }
        schedule(.write, in: .milliseconds(10))
        schedule(.read, in: .milliseconds(10))
        while let event = events.popLast() {
            now = event.at
            if now > duration { break }
            handle(event.event)
        }
        check()
        return findings
    }

    private mutating func handle(_ event: Event) {
        switch event {
        case .tick(let index):
            schedule(.tick(index), in: .milliseconds(100))
            misfortune(index)
            if isAwake(index) { step(index) }
        case .arrive(let index, let serial): arrive(index, serial)
        case .reply(let index, let serial, let committed):
            if nodes[index].isDown { return }
            // A paused node sees replies when it goes on.
            if now < nodes[index].pausedUntil {
                return schedule(event, in: nodes[index].pausedUntil - now + .milliseconds(1))
            }
            reply(index, serial, committed)
        case .show(let index):
            if isAwake(index), !nodes[index].isCut { look(index) }
        case .write:
            schedule(.write, in: milliseconds(5...60))
            let index = Int(random.next() % 3)
            if isAwake(index), nodes[index].role == .owner {
                nodes[index].queue.append(nextOp)
                nextOp += 1
                send(index)
            }
        case .read:
            schedule(.read, in: milliseconds(5...40))
            let index = Int(random.next() % 3)
            if isAwake(index), nodes[index].role == .owner { read(index) }
        }
    }

    private func isAwake(_ index: Int) -> Bool { !nodes[index].isDown && now >= nodes[index].pausedUntil }

    private mutating func misfortune(_ index: Int) {
        if nodes[index].isDown {
            if chance(0.02) {
                nodes[index] = makeNode(nodes[index].id.number)
            }
            return
        }
        if chance(faults.cuts) {
            nodes[index].isCut = true
        } else if nodes[index].isCut, chance(0.04) {
            nodes[index].isCut = false
        }
        if chance(faults.pauses) { nodes[index].pausedUntil = now + milliseconds(100...6000) }
        if chance(faults.crashes) { nodes[index].isDown = true }
    }

    // MARK: Deciding

    private mutating func step(_ index: Int) {
        if nodes[index].isCut {
            nodes[index].watch.lostSight(at: clock(nodes[index]), spread: unit())
            return
        }
        look(index)
        var standings: [NodeID: Standing] = [:]
        for other in nodes {
            let isWrong = chance(faults.rumours)
            let isGone = other.isDown || now < other.pausedUntil
            standings[other.id] = isGone != isWrong ? .gone : .alive
        }
        standings[nodes[index].id] = .alive
        let target = nodes.map(\.id).first { standings[$0] == .alive }
        if nodes[index].role == .owner { renew(index) }
        let surroundings = ShardWatch.Surroundings(
            me: nodes[index].id, incarnation: nodes[index].incarnation, target: target, follows: true,
            lease: nodes[index].declared == nil ? nil : nodes.first { $0.id == nodes[index].watch.last?.node }?.declared
        ) { standings[$0] ?? .gone }
        if let writer = nodes[index].watch.last?.node, let lease = surroundings.lease {
            nodes[index].watch.hear([writer: lease])
        }
        switch nodes[index].watch.step(as: nodes[index].role, among: surroundings, at: clock(nodes[index])) {
        case .follow, .catchUp:
            nodes[index].role = .follower
            nodes[index].applied = log.count
        case .claim(let position): claim(index, after: position)
        case .wait, .vacate, .handOver, .quarantine: break
        }
    }

    /// Reads the log, which may not show its newest records yet.
    private mutating func look(_ index: Int) {
        var seen = log.count
        if chance(faults.staleReads), seen > 0 { seen -= Int(random.next() % 3) % (seen + 1) }
        guard seen > 0 else { return }
        nodes[index].watch.saw(log[seen - 1].word, at: clock(nodes[index]), spread: unit())
        if nodes[index].role == .follower { nodes[index].applied = max(nodes[index].applied, seen) }
        // An owner that sees another node's claim makes sure by appending.
        if nodes[index].role == .owner, log[seen - 1].word.node != nodes[index].id { send(index, evenEmpty: true) }
    }

    // MARK: Appending

    private mutating func claim(_ index: Int, after position: LogPosition?) {
        guard nodes[index].append == nil, last(of: nodes[index])?.position == position else { return }
        begin(index, op: nil, epoch: (last(of: nodes[index])?.epoch ?? 0) + 1, isClaim: true)
    }

    private mutating func renew(_ index: Int) {
        if nodes[index].lease.takeRenewal(at: clock(nodes[index])) { send(index, evenEmpty: true) }
    }

    private mutating func send(_ index: Int, evenEmpty: Bool = false) {
        guard nodes[index].append == nil, evenEmpty || !nodes[index].queue.isEmpty else { return }
        let op = nodes[index].queue.isEmpty ? nil : nodes[index].queue.removeFirst()
        begin(index, op: op, epoch: last(of: nodes[index])?.epoch ?? 1, isClaim: false)
    }

    private func last(of node: Node) -> LastWord? { node.applied == 0 ? nil : log[node.applied - 1].word }

    private mutating func begin(_ index: Int, op: Int?, epoch: UInt64, isClaim: Bool) {
        let node = nodes[index]
        let last = last(of: node)
        serial += 1
        let word = LastWord(
            position: LogPosition((last?.position.value ?? 0) + 1), epoch: epoch, number: (last?.number ?? 0) + 1,
            node: node.id, incarnation: node.incarnation)
        nodes[index].append = (Entry(word: word, op: op, serial: serial), last?.position, isClaim)
        nodes[index].lease.beginAppend(at: clock(node))
        schedule(.arrive(index, serial: serial), in: milliseconds(1...30))
    }

    /// An attempt reaches the log, unless a fault prevents it. It is repeated until its outcome is known.
    private mutating func arrive(_ index: Int, _ serial: Int) {
        guard let append = nodes[index].append, append.entry.serial == serial else { return }
        if nodes[index].isDown { return }
        schedule(.arrive(index, serial: serial), in: milliseconds(255...270))
        if nodes[index].isCut || now < nodes[index].pausedUntil { return }
        var committed: LogPosition?
        if let place = placeOfSerial[serial] {
            committed = log[place].word.position
        } else if log.last?.word.position == append.after || !guards.fencing {
            var entry = append.entry
            if !guards.fencing { entry.word.position = LogPosition(UInt64(log.count + 1)) }
            placeOfSerial[serial] = log.count
            if let op = entry.op, firstPlaceOfOp[op] == nil { firstPlaceOfOp[op] = log.count }
            log.append(entry)
            committed = entry.word.position
        }
        if chance(faults.lostReplies) { return }
        schedule(.reply(index, serial: serial, committed: committed), in: milliseconds(1...30))
    }

    private mutating func reply(_ index: Int, _ serial: Int, _ committed: LogPosition?) {
        guard let append = nodes[index].append, append.entry.serial == serial else { return }
        nodes[index].append = nil
        nodes[index].lease.endAppend(isAccepted: committed != nil)
        guard let committed else {
            // Another node wrote.
            nodes[index].role = .vacant
            nodes[index].lease.revoke()
            nodes[index].queue = []
            return
        }
        if append.isClaim {
            nodes[index].role = .owner
            findings.owners += 1
        }
        nodes[index].applied = Int(committed.value)
        nodes[index].watch.saw(append.entry.word, at: clock(nodes[index]), spread: unit())
        if let op = append.entry.op {
            acknowledgedOps.append(op)
            appliedMin = max(appliedMin, firstPlaceOfOp[op].map { $0 + 1 } ?? .max)
            findings.acknowledged += 1
        }
        send(index)
    }

    // MARK: Reading

    private mutating func read(_ index: Int) {
        let isCovered = nodes[index].lease.use(at: clock(nodes[index]))
        guard isCovered || !guards.lease else { return send(index, evenEmpty: true) }
        findings.reads += 1
        if nodes[index].applied < appliedMin { findings.stale += 1 }
    }

    // MARK: The end

    private mutating func check() {
        var counts: [Int: Int] = [:]
        for op in log.compactMap(\.op) { counts[op, default: 0] += 1 }
        findings.lost = acknowledgedOps.count { counts[$0] == nil }
        findings.twice = counts.values.count { $0 > 1 }
        for (earlier, later) in zip(log, log.dropFirst()) {
            let isClaim = later.word.epoch > earlier.word.epoch
            let isSameOwner = later.word.node == earlier.word.node && later.word.incarnation == earlier.word.incarnation
            if later.word.number != earlier.word.number + 1 || (!isClaim && !isSameOwner) { findings.forks += 1 }
        }
    }
}
