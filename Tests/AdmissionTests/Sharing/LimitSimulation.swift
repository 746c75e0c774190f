import Admission
import TestSupport

/// Nodes that share one limit, in steps of a millisecond. Messages take 1 to 3 steps, and every node has its own clock.
final class LimitSimulation {
    var random: SplitMix64
    private(set) var step = 0
    /// When and where requests or slots were admitted.
    private(set) var admissions: [(step: Int, node: Int, count: Int)] = []
    /// The requests that had to wait for the coordinator, and those that still do.
    private(set) var waitedCount = 0
    private(set) var waitingCount = 0
    private(set) var reportCount = 0
    private(set) var living: [Int]
    /// The canary: every node coordinates the limit for itself.
    var countsApart = false

    private var dead: Set<Int> = []
    private let identity: RateIdentity
    private var shares: [LimitShares]
    private var ledgers: [LimitLedger]
    private var messages: [Int: [(LimitSimulation) -> Void]] = [:]

    init(nodeCount: Int, seed: Int) {
        random = SplitMix64(seed: UInt64(seed))
        identity = RateIdentity(high: random.next(), low: random.next())
        living = Array(0..<nodeCount)
        shares = living.map { _ in LimitShares(capacity: 16) }
        ledgers = living.map { LimitLedger(id: UInt64($0 + 1), rates: RateTable(capacity: 16)) }
    }

    var admittedCount: Int { admissions.reduce(0) { $0 + $1.count } }
    private(set) lazy var coordinator = elect()

    func request(_ cost: Int = 1, under limit: RateLimit, at node: Int) {
        let claims = [RateClaim(identity, limit, cost: cost)]
        if let allowance = shares[node].take(claims.span, now: now(node)) {
            admit(allowance.count, at: node)
        } else {
            shares[node].wait(for: claims[0], as: nextWaiter())
        }
        report(from: node)
    }

    func open(max: Int, at node: Int) {
        shares[node].waitForSlot(of: identity, max: max, as: nextWaiter())
        report(from: node)
    }

    /// Releases a slot, which leaves `admissions`.
    func closeOne() {
        let node = admissions.remove(at: random.below(admissions.count)).node
        shares[node].releaseSlot(of: identity)
        report(from: node)
    }

    func kill(_ dead: Int) {
        living.removeAll { $0 == dead }
        self.dead.insert(dead)
        coordinator = elect()
        for node in living {
            shares[node].coordinatorsChanged(now: now(node))
            report(from: node)
        }
    }

    func advance(by count: Int = 1) {
        for _ in 0..<count {
            step += 1
            for deliver in messages.removeValue(forKey: step) ?? [] { deliver(self) }
            guard step % 100 == 0 else { continue }
            for node in living {
                shares[node].tick(now: now(node))
                ledgers[node].tick(now: now(node))
                report(from: node)
            }
        }
    }

    /// Whether some period has over 20 % more admissions than the burst and the rate allow in it.
    func exceeds(_ limit: RateLimit) -> Bool {
        let drain = 1.2 * Double(limit.requests) / (limit.period / .milliseconds(1))
        var (level, last) = (0.0, 0)
        return admissions.contains {
            level = max(0, level - drain * Double($0.step - last)) + Double($0.count)
            last = $0.step
            return level > 1.2 * Double(limit.burst)
        }
    }

    private func elect() -> Int { Int(identity.coordinator(among: living.map { UInt64($0) })!) }

    private func now(_ node: Int) -> MonotonicTime {
        MonotonicTime(nanoseconds: UInt64(step + 1 + node * 7_654_321) * 1_000_000)
    }

    private func nextWaiter() -> UInt64 {
        waitedCount += 1
        waitingCount += 1
        return UInt64(waitedCount)
    }

    private func admit(_ count: Int, at node: Int) { if count > 0 { admissions.append((step, node, count)) } }

    private func send(_ deliver: @escaping (LimitSimulation) -> Void) {
        messages[step + 1 + random.below(3), default: []].append(deliver)
    }

    private func report(from node: Int) {
        guard !dead.contains(node) else { return }
        for report in shares[node].takeReports(now: now(node)) {
            reportCount += 1
            let target = countsApart ? node : coordinator
            send { $0.receive(report, from: node, at: target) }
        }
    }

    private func receive(_ message: LimitReport, from node: Int, at target: Int) {
        guard !dead.contains(target) else {
            shares[node].reportFailed(of: identity)
            return report(from: node)
        }
        let grant = ledgers[target].answer(message, from: UInt64(node), now: now(target))
        send { $0.receive(grant, at: node) }
    }

    private func receive(_ grant: LimitGrant, at node: Int) {
        for outcome in shares[node].apply(grant, to: identity, now: now(node)) {
            waitingCount -= 1
            admit(outcome.count, at: node)
        }
        report(from: node)
    }
}

extension LimitSimulation {
    /// How clients choose their nodes.
    enum Spread: CaseIterable {
        case even, oneNode, skewed
        /// All use one node, and another one every second.
        case moving
        /// Even, in pipelines of up to 15 commands.
        case pipelined
    }

    /// Sends requests at random times. Returns their number, and how many of them a standalone node admits.
    @discardableResult
    func offer(perSecond: Int, seconds: Int, _ spread: Spread, under limit: RateLimit) -> (count: Int, alone: Int) {
        let standalone = RateTable(capacity: 16)
        let divisor = spread == .pipelined ? 8000 : 1000
        var (count, alone) = (0, 0)
        for _ in 0..<seconds * 1000 {
            for _ in 0..<(perSecond + random.below(divisor)) / divisor {
                let cost = spread == .pipelined ? 1 + random.below(15) : 1
                request(cost, under: limit, at: node(for: spread))
                count += cost
                // In unoptimised code, iterating over a range costs more than the decision.
                var left = cost
                while left > 0 {
                    if standalone.decide(identity, limit, now: now(0)).isAllowed { alone += 1 }
                    left -= 1
                }
            }
            advance()
        }
        return (count, alone)
    }

    func node(for spread: Spread) -> Int {
        switch spread {
        case .even, .pipelined: living[random.below(living.count)]
        case .oneNode: living[0]
        case .skewed: living[random.below(random.below(5) == 0 ? living.count : 1)]
        case .moving: living[step / 1000 % living.count]
        }
    }
}
