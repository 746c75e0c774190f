import Admission
import TestSupport
import Testing

@Suite("Limits that nodes share")
struct SharedLimitTests {
    private let hourly = try! RateLimit(requests: 10, per: .seconds(3600))
    private let studio = try! RateLimit(requests: 2000, per: .seconds(1), burst: 4000)

    @Test(
        "A cluster admits within 20 % of what a standalone node does, and never 20 % above the limit",
        arguments: [3, 12, 300], LimitSimulation.Spread.allCases)
    func accuracy(nodeCount: Int, spread: LimitSimulation.Spread) throws {
        let rates = [(1, 60, 1), (5, 3600, 5), (10, 3600, 10), (5, 1, 2), (50, 1, 100), (500, 1, 50), (1000, 1, 2000)]
        for (index, (requests, seconds, burst)) in rates.enumerated() {
            let limit = try RateLimit(requests: requests, per: .seconds(seconds), burst: burst)
            for perSecond in [max(2, requests / seconds * 4 / 5), max(500, requests / seconds * 3)] {
                let seed = nodeCount + 1000 * index + perSecond
                let cluster = LimitSimulation(nodeCount: nodeCount, seed: seed)
                let alone = cluster.offer(perSecond: perSecond, seconds: 5, spread, under: limit).alone
                cluster.advance(by: 20)
                #expect(abs(cluster.admittedCount - alone) <= alone / 5, "seed \(seed)")
                #expect(!cluster.exceeds(limit) && cluster.waitingCount == 0, "seed \(seed)")
            }
        }
    }

    @Test("The check notices nodes that count apart")
    func canary() {
        let cluster = LimitSimulation(nodeCount: 2, seed: 1)
        cluster.countsApart = true
        cluster.offer(perSecond: 100, seconds: 1, .even, under: hourly)
        #expect(cluster.admittedCount == 20 && cluster.exceeds(hourly))
    }

    @Test("Credit that nodes have saved stays within the bound", arguments: [1, 29, 31, 40])
    func savedCredit(pauseSeconds: Int) throws {
        let limit = try RateLimit(requests: 600, per: .seconds(86_400))
        let cluster = LimitSimulation(nodeCount: 300, seed: pauseSeconds)
        for node in cluster.living { cluster.request(under: limit, at: node) }
        cluster.advance(by: pauseSeconds * 1000)
        cluster.request(600, under: limit, at: 0)
        cluster.advance(by: 10)
        for node in cluster.living { for _ in 0..<5 { cluster.request(under: limit, at: node) } }
        cluster.advance(by: 20)
        #expect(600...700 ~= cluster.admittedCount)
    }

    @Test("Steady traffic rarely waits for the coordinator", arguments: [3, 12, 300], [1600, 6000])
    func waiting(nodeCount: Int, perSecond: Int) {
        for spread in [LimitSimulation.Spread.even, .oneNode] {
            let cluster = LimitSimulation(nodeCount: nodeCount, seed: perSecond)
            cluster.offer(perSecond: perSecond, seconds: 3, spread, under: studio)
            let waitedCount = cluster.waitedCount
            let count = cluster.offer(perSecond: perSecond, seconds: 3, spread, under: studio).count
            #expect(cluster.waitedCount - waitedCount < count / 50)
        }
    }

    @Test("A flood over a small limit costs each node about one report a second")
    func flood() {
        let cluster = LimitSimulation(nodeCount: 12, seed: 1)
        cluster.offer(perSecond: 5000, seconds: 5, .even, under: hourly)
        #expect(cluster.reportCount <= 12 * 7)
    }

    @Test("Coordinators die, and their successors continue the count", arguments: 0..<5)
    func deaths(seed: Int) {
        for (limit, least) in [(hourly, 10), (studio, 10_000)] {
            let cluster = LimitSimulation(nodeCount: 12, seed: seed)
            for _ in 0..<4 {
                cluster.offer(perSecond: 6000, seconds: 1, .even, under: limit)
                cluster.kill(cluster.coordinator)
            }
            #expect(!cluster.exceeds(limit) && cluster.admittedCount >= least)
        }
    }

    @Test("Streams open and close, and fill their limit exactly", arguments: [1, 4, 300], [2, 100])
    func slots(nodeCount: Int, max: Int) {
        let cluster = LimitSimulation(nodeCount: nodeCount, seed: max)
        var peak = 0
        for step in 0..<3000 {
            cluster.open(max: max, at: cluster.node(for: .skewed))
            if step < 2500, !cluster.admissions.isEmpty, cluster.random.below(4) == 0 { cluster.closeOne() }
            cluster.advance(by: cluster.random.below(12))
            peak = Swift.max(peak, cluster.admissions.count)
        }
        #expect(peak == max && cluster.admissions.count == max)
    }

    @Test("A dead node's slots expire, and a dead coordinator's don't")
    func slotsAfterDeaths() {
        let cluster = LimitSimulation(nodeCount: 8, seed: 1)
        func fill() -> Int {
            for node in cluster.living where node != cluster.coordinator { cluster.open(max: 2, at: node) }
            cluster.advance(by: 20)
            return cluster.admissions.count { cluster.living.contains($0.node) }
        }
        #expect(fill() == 2)
        cluster.kill(cluster.admissions[0].node)
        cluster.advance(by: 10_000)
        #expect(fill() == 2)
        cluster.kill(cluster.coordinator)
        cluster.advance(by: 20)
        #expect(fill() == 2)
    }

    @Test("A node keeps a bounded number of shares, and drops them when they expire")
    func bounded() {
        var shares = LimitShares(capacity: 8)
        var ledger = LimitLedger(id: 1, rates: RateTable(capacity: 64))
        let now = moment(1)
        for number: UInt64 in 1...100 { shares.wait(for: RateClaim(RateIdentity(number), hourly), as: number) }
        var credited = 0
        for report in shares.takeReports(now: now) {
            let grant = ledger.answer(report, from: 1, now: now)
            credited += grant.credit
            #expect(shares.apply(grant, to: report.identity, now: now).map(\.count) == [1])
        }
        #expect(shares.count == 7 && credited == 15)
        var neighbour = RateIdentity(101)
        neighbour.owner = 1
        shares.wait(for: RateClaim(neighbour, hourly), as: 101)
        let grant = ledger.answer(shares.takeReports(now: now)[0], from: 1, now: now)
        _ = shares.apply(grant, to: neighbour, now: now)
        #expect(shares.count == 8 && grant.credit == 1, "the last places are for another project")
        shares.tick(now: now.advanced(by: .seconds(3600)))
        #expect(shares.count == 0)
    }
}
