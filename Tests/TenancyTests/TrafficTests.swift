import AccessSupport
import Admission
import ControlPlane
import Leaderboards
import ShardModel
import Synchronization
import Testing

@testable import Tenancy

@Suite("Recent traffic, and turns for pages")
struct TrafficTests {
    private let one = TrafficReport.Counts(requests: 1)
    private let start = Timestamp(seconds: 0)

    @Test("Heavy callers stand out in a crowd, and nobody is counted too often", arguments: [1, 2, 3] as [UInt64])
    func crowd(seed: UInt64) {
        var table = HeavyCallers(seed: seed)
        for number in 0..<50_000 {
            table.add(one, for: .player(Array("passer-by \(number)".utf8)), at: start)
            if number % 4 == 0 { table.add(one, for: .player(Array("heavy \(number % 5)".utf8)), at: start) }
        }
        let counts = table.rows.map(\.counts.requests)
        #expect(counts.count == 128)
        #expect(counts.count { 2400...2500 ~= $0 } == 5 && counts.count { $0 == 1 } == 123)
    }

    @Test("An IPv6 site is one address, reasons are bounded, and all is forgotten within an hour")
    func expiry() throws {
        let traffic = RecentTraffic()
        for host: UInt64 in 1...60 {
            traffic.add(one, player: [1], address: IPAddress(high: 0x2001_0DB8 << 32 | host, low: host), at: start)
            traffic.add(TrafficReport.Reason(code: "rate_limited", detail: "\(host)", count: 1, lastAt: start))
        }
        for minute: Int64 in 1...30 { traffic.expire(at: Timestamp(seconds: 60 * minute)) }
        let report = try TrafficReport.decode(traffic.report.encoded)
        #expect(report.addresses.map(\.name) == [Array("2001:db8::/48".utf8)])
        #expect(report.players.map(\.counts.requests) == [60] && report.refusals.count == 50)
        for minute: Int64 in 31...60 { traffic.expire(at: Timestamp(seconds: 60 * minute)) }
        #expect(traffic.report.encoded == TrafficReport().encoded)
    }

    @Test("Downloads beyond the allowance wait, but not the tenant's pages or another's downloads")
    func pacing() async throws {
        let place = AccessPlace()
        // An unknown tenant has the free plan.
        let (acme, other) = (TenantID(unchecked: "acme"), TenantID(unchecked: "other"))
        func waits(_ payer: PagePayer, _ tenant: TenantID, units: Int) async throws -> Bool {
            let turn = try #require(await place.gatekeeper.turn(of: payer))
            let task = Task { try await place.gatekeeper.pace(turn, of: tenant, byteCount: units * 4096) }
            task.cancel()
            if case .failure = await task.result { return true } else { return false }
        }
        #expect(try await !waits(.transfers(acme), acme, units: 4000))
        #expect(try await waits(.transfers(acme), acme, units: 200))
        #expect(try await !waits(.members(acme), acme, units: 200))
        #expect(try await !waits(.transfers(other), other, units: 200))
        place.clock.advance(bySeconds: 1)
        #expect(try await !waits(.transfers(acme), acme, units: 200))
    }

    @Test("A fifth download waits for a turn, but the tenant's pages don't", .timeLimit(.minutes(20)))
    func turns() async {
        let (gate, tenant) = (PageTurn.makeGate(), TenantID(unchecked: "acme"))
        var downloads: [PageTurn?] = []
        for _ in 0..<4 { downloads.append(await PageTurn(of: .transfers(tenant), at: gate)) }
        let fifth = Mutex<Bool?>(nil)
        gate.enter(.transfers(tenant)) { isAdmitted in fifth.withLock { $0 = isAdmitted } }
        #expect(await PageTurn(of: .members(tenant), at: gate) != nil)
        #expect(fifth.withLock { $0 } == nil)
        downloads.removeAll()
        #expect(fifth.withLock { $0 } == true)
    }
}
