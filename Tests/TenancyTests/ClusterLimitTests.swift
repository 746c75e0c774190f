import AccessSupport
import Admission
import ControlPlane
import ShardModel
import Synchronization
import Testing

@testable import Tenancy

/// Four gatekeepers with the same project, whose reports are function calls.
private final class Nodes: Sendable {
    struct Peers: LimitPeers {
        let node: UInt64
        let nodes: Nodes

        func candidates() -> [UInt64] { [0, 1, 2, 3] }

        func send(_ request: [UInt8], to other: UInt64) async -> [UInt8]? {
            let isCut = nodes.silent.withLock { $0 == node || $0 == other }
            return isCut ? nil : nodes.gatekeepers[Int(other)].cluster?.answer(request)
        }
    }

    let gatekeepers: [Gatekeeper]
    /// A node that is dead, cut off or of an older release.
    let silent = Mutex<UInt64?>(nil)

    /// The project has 5 requests an hour, and key 2 has 2.
    private init() async throws {
        var configuration = Gatekeeper.Configuration()
        (configuration.sharesLimits, configuration.rateCapacity) = (true, 4096)
        var settings = ProjectSettings()
        settings.rate = Rate(requests: 5, seconds: 3600, burst: 5)
        let places = (0..<4).map { _ in AccessPlace(configuration: configuration) }
        for place in places {
            try await place.addProject("games", settings)
            try await place.addKey(1, of: "games")
            try await place.addKey(2, of: "games", rate: Rate(requests: 2, seconds: 3600, burst: 2))
        }
        gatekeepers = places.map(\.gatekeeper)
    }

    static func run(_ body: (Nodes) async throws -> Void) async throws {
        let nodes = try await Nodes()
        try await withThrowingDiscardingTaskGroup { group in
            for (index, gatekeeper) in nodes.gatekeepers.enumerated() {
                let limits = try #require(gatekeeper.cluster)
                group.addTask { await limits.run(with: Peers(node: UInt64(index), nodes: nodes)) }
                while limits.state.withLock({ $0.peers == nil }) { await Task.yield() }
            }
            try await body(nodes)
            group.cancelAll()
        }
    }

    /// Sends 20 requests to each of these nodes at once, and counts the admitted ones.
    func flood(_ indices: [Int] = [0, 1, 2, 3], key: UInt8) async -> Int {
        let request = AccessRequest(credential: AccessPlace.key(key).text, scope: .read)
        return await withTaskGroup(of: Int.self) { group in
            for number in 0..<20 * indices.count {
                let gatekeeper = gatekeepers[indices[number % indices.count]]
                group.addTask { if case .admitted = await gatekeeper.admit(request) { 1 } else { 0 } }
            }
            return await group.reduce(0, +)
        }
    }
}

@Suite("Limits of a cluster", .timeLimit(.minutes(20)))
struct ClusterLimitTests {
    @Test("A flood that a key's limit refuses leaves the project's limit to others")
    func allOrNothing() async throws {
        try await Nodes.run { nodes in
            let (first, second) = (await nodes.flood(key: 2), await nodes.flood(key: 1))
            #expect(first == 2 && 3...4 ~= second)
        }
    }

    @Test("Nodes agree on another coordinator, and one that is cut off counts alone", arguments: 0..<4)
    func silence(node: Int) async throws {
        try await Nodes.run { nodes in
            nodes.silent.withLock { $0 = UInt64(node) }
            let together = await nodes.flood((0..<4).filter { $0 != node }, key: 2)
            let alone = await nodes.flood([node], key: 2)
            #expect(together == 2 && alone == 2)
        }
    }

    @Test("A ticket stays used whichever node dies", arguments: 0..<4)
    func tickets(dead: Int) async throws {
        try await Nodes.run { nodes in
            let first = await nodes.gatekeepers[dead].isFirstUse(ofTicket: "a", lifetime: .seconds(60))
            nodes.silent.withLock { $0 = UInt64(dead) }
            let survivor = nodes.gatekeepers[(dead + 1) % 4]
            let second = await survivor.isFirstUse(ofTicket: "a", lifetime: .seconds(60))
            let other = await survivor.isFirstUse(ofTicket: "b", lifetime: .seconds(60))
            #expect(first && !second && other)
        }
    }

    @Test("Messages keep their bytes, and truncated ones are refused")
    func messages() throws {
        func word(_ low: UInt8) -> [UInt8] { [low, 0, 0, 0, 0, 0, 0, 0] }
        let (identity, debt) = (RateIdentity(high: 2, low: 3), RateDebt(nanoseconds: 7, ledger: 8))
        let limit = try RateLimit(requests: 10, per: .seconds(60), burst: 5)
        let reports = LimitReports(
            node: 1,
            reports: [
                LimitReport(identity, .rate(limit, used: -1, known: debt), wanted: 4),
                LimitReport(identity, .slots(max: 9, held: 6), wanted: 1),
            ])
        let parts: [[UInt8]] = [
            word(1), [2], word(2), word(3), [4, 0, 10, 60, 5, 255, 255, 255, 255, 7], word(8), word(2), word(3),
            [1, 1, 9, 6],
        ]
        let bytes = Array(parts.joined())
        #expect(reports.encoded == bytes)
        #expect(try LimitReports.decode(bytes) == reports)
        for count in bytes.indices { #expect((try? LimitReports.decode(Array(bytes[..<count]))) == nil) }
        let owned = try LimitReports.decode(bytes + [5, 0, 6, 0])
        #expect(owned.reports.map(\.identity.owner) == [5, 6])
        #expect(owned.encoded == bytes + [5, 0, 6, 0])
        let grants = LimitGrants(grants: [LimitGrant(count: 2, credit: 3, debt: debt)])
        #expect(try LimitGrants.decode([1, 2, 3, 7] + word(8)) == grants)
    }
}
