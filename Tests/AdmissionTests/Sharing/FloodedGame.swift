import Admission
import TestSupport

/// A game on the free plan, in steps of 10 ms. It has 200 honest guests, 30 of them behind one address, and after 20 s a
/// flood from 20 addresses with fresh guests. Nodes exchange their reports every 100 ms.
struct FloodedGame {
    /// The canary: every request may use the plain burst.
    var treatsAllAlike = false
    var floodGuestCount = 1200
    /// By the pool, and by the reserve.
    private(set) var admittedCount = 0
    private(set) var reserveCount = 0
    private(set) var refusedScoreCount = 0
    /// The flood's admitted scores: those in batches during its first 5 s, and all after its first 20 s.
    private(set) var onsetCount = 0
    private(set) var lateCount = 0
    /// During the flood, a guest at home or in the classroom has 100 offline scores every 30 s, and tries every 5 s.
    var hasBacklogs = false
    private(set) var backlogs: [Int] = []
    /// Of honest guests during the flood. Each polls about every 10 s.
    private(set) var homeReads: [Bool] = []
    private(set) var classroomReads: [Bool] = []

    private let limit = try! RateLimit(requests: 50, per: .seconds(1), burst: 100)
    private let pool = try! RateLimit(requests: 50, per: .seconds(1), burst: 100 * DeviceUse.poolBursts)
    private let overflow = try! RateLimit(requests: 5, per: .seconds(1), burst: 1000)
    private let table = RateTable(capacity: 16)
    private var ledger = LimitLedger(id: 1, rates: RateTable(capacity: 16))
    private var nodes: [(use: DeviceUse, shares: LimitShares)]
    private var random: SplitMix64
    private var now = MonotonicTime(nanoseconds: 0)

    init(nodeCount: Int, seed: Int) {
        nodes = Array(repeating: (DeviceUse(), LimitShares(capacity: 16)), count: nodeCount)
        random = SplitMix64(seed: UInt64(seed))
    }

    mutating func play(seconds: Int, floodPerSecond: Int, batchSizes: [Int], readPercent: Int = 33) {
        for step in 0..<100 * seconds {
            now = now.advanced(by: .milliseconds(10))
            if random.below(10) == 0, !sendHonest(.write, as: random.below(200)) { refusedScoreCount += 1 }
            if random.below(5) == 0 { poll(as: random.below(200), isCounted: step >= 2000) }
            for _ in step * floodPerSecond / 100..<(step + 1) * floodPerSecond / 100 where step >= 2000 {
                let (guest, isRead) = (1000 + random.below(floodGuestCount), random.below(100) < readPercent)
                let cost = isRead ? 1 : batchSizes[random.below(batchSizes.count)]
                guard send(isRead ? .read : .write, cost: cost, from: 1000 + guest % 20, as: guest), !isRead else {
                    continue
                }
                if step < 2500, cost > 1 { onsetCount += cost }
                if step >= 4000 { lateCount += cost }
            }
            if hasBacklogs, step > 0, step % 3000 == 0 { backlogs.append(step / 150) }
            if step % 500 == 0 { backlogs = backlogs.filter { !sendHonest(.write, cost: 100, as: $0) } }
            if step % 10 == 0 { exchangeReports() }
        }
    }

    private mutating func poll(as guest: Int, isCounted: Bool) {
        let isAdmitted = sendHonest(.read, as: guest)
        guard isCounted else { return }
        if guest < 30 { classroomReads.append(isAdmitted) } else { homeReads.append(isAdmitted) }
    }

    private mutating func sendHonest(_ kind: DeviceRequest.Kind, cost: Int = 1, as guest: Int) -> Bool {
        send(kind, cost: cost, from: guest < 30 ? 0 : guest, as: guest)
    }

    private mutating func send(_ kind: DeviceRequest.Kind, cost: Int, from address: Int, as guest: Int) -> Bool {
        let node = random.below(nodes.count)
        guard admit(.made(kind, from: address, as: guest), at: node) else { return false }
        return cost == 1 || admit(batch: .made(kind, cost: cost - 1, from: address, as: guest), at: node)
    }

    private mutating func admit(batch: DeviceRequest, at node: Int) -> Bool {
        let depth = nodes[node].use.depth(for: batch, under: limit, isInCluster: nodes.count > 1, now: now)
        let part = min(batch.cost, limit.burst / 2)
        guard draw(RateClaim(RateIdentity(1), pool, cost: part), depth: depth, at: node) else {
            let depth = DeviceUse.overflowDepth(for: batch, depth: depth, under: limit)
            return draw(RateClaim(RateIdentity(3), overflow, cost: batch.cost), depth: depth, at: node)
        }
        admittedCount += part
        return draw(RateClaim(RateIdentity(3), overflow, cost: batch.cost - part), depth: .max, at: node)
    }

    private mutating func admit(_ request: DeviceRequest, at node: Int) -> Bool {
        let cost = request.cost
        let depth =
            treatsAllAlike
            ? limit.burst : nodes[node].use.depth(for: request, under: limit, isInCluster: nodes.count > 1, now: now)
        if draw(RateClaim(RateIdentity(1), pool, cost: cost), depth: depth, at: node) {
            admittedCount += cost
            return true
        }
        let reserve = nodes[node].use.reserveDepth(for: request, under: limit, isInCluster: nodes.count > 1)
        guard !treatsAllAlike, reserve > 0, draw(RateClaim(RateIdentity(2), pool, cost: cost), depth: reserve, at: node)
        else {
            return false
        }
        reserveCount += cost
        return true
    }

    private mutating func draw(_ claim: RateClaim, depth: Int, at node: Int) -> Bool {
        let decision =
            nodes.count == 1
            ? table.draw(claim, depth: depth, now: now) : nodes[node].shares.draw(claim, depth: depth, now: now)
        return decision.isAllowed
    }

    private mutating func exchangeReports() {
        for node in nodes.indices {
            nodes[node].shares.tick(now: now)
            for report in nodes[node].shares.takeReports(now: now) {
                let grant = ledger.answer(report, from: UInt64(node), now: now)
                _ = nodes[node].shares.apply(grant, to: report.identity, now: now)
            }
        }
    }
}

extension DeviceRequest {
    static func made(_ kind: Kind, cost: Int = 1, from address: Int, as player: Int) -> DeviceRequest {
        func hash(_ number: Int) -> Int {
            var mixed = SplitMix64(seed: UInt64(number))
            return Int(truncatingIfNeeded: mixed.next())
        }
        return DeviceRequest(kind, cost: cost, address: hash(address), player: hash(player))
    }
}
