import Foundation
import JetStreamSupport
import NATS
import TestSupport
import Testing

extension RealClusters {
    /// Real nodes on a real log that is much smaller than what they write.
    @Suite("A cluster whose log is cut", .timeLimit(.minutes(30)))
    struct LogCuttingTests {
        private static let board = Client.points("b")
        /// Where the board lies.
        private static let shard = 2
        private static let logBytes = 2 << 20
        private static let settings = [
            "cluster-log-bytes=\(logBytes)", "cluster-log-groups=1", "cluster-log-keep=0", "checkpoint-seconds=2",
        ]
        private static let ballast = String(repeating: "x", count: 900)

        /// One score for each of some users, in submissions of about 90 KiB; each is repeated until it is taken.
        private func fill(_ cluster: LaureldCluster, _ rounds: Range<Int>, refusals: inout Int) throws {
            for round in rounds {
                let entries = (0..<100).map {
                    #"{"leaderboard":"b","user":"u\#($0)","score":1,"metadata":{"ballast":"\#(Self.ballast)"}}"#
                }
                let body = #"{"updates":[\#(entries.joined(separator: ","))]}"#
                var refused = 0
                _ = try cluster.ask(first: round) { client in
                    let response = try client.post(
                        "/v1/scores/update", body, headers: [("Idempotency-Key", "round-\(round)")])
                    if response.status == 507 { refused += 1 }
                    return response
                }
                refusals += refused
            }
        }

        private func table(_ found: Client.Response) throws -> [String] {
            let page: Page = try found.decoded()
            return page.entries.map { "\($0.user) \(Int($0.score))" }
        }

        @Test(
            "Several times the log's size is taken; owners that are killed, and nodes whose disks are emptied, find all of it"
        )
        func smallLog() throws {
            let cluster = try LaureldCluster(nodes: 3, settings: Self.settings)
            defer { cluster.stop() }
            #expect(try cluster.ask { try $0.post("/v1/leaderboards", Self.board) }.response.status == 201)
            var refusals = 0
            var rounds = 0
            func fill(_ count: Int) throws {
                try self.fill(cluster, rounds..<(rounds + count), refusals: &refusals)
                rounds += count
            }
            // Four times what the log holds.
            try fill(4 * Self.logBytes / (100 * 1000))
            // The owner dies, most likely soon after a cut.
            let owner = try cluster.ask { try $0.get("/v1/leaderboards/b/top?limit=1") }.node
            cluster.nodes[owner].kill()
            try fill(10)
            try cluster.add(owner)
            try fill(10)
            // A node is replaced by one of the same name with nothing on its disk; then it is the only one.
            let emptied = owner == 1 ? 2 : 1
            cluster.nodes[emptied].kill()
            try cluster.empty(emptied)
            try fill(10)
            try cluster.add(emptied)
            try fill(10)
            // A node that is left alone cuts nothing, and can claim only as long as there is room.
            try eventually("the log was cut") {
                try cluster.byteCount(of: "LRL-test-0") < Self.logBytes / 4 * 3 ? () : nil
            }
            let expected = Set((0..<100).map { "u\($0) \(rounds)" })
            // To stop the others before it has what they have would leave it with nothing to serve, until they come back.
            _ = try eventually("the emptied node follows the leaderboard's shard, or owns it, and has everything") {
                let found = try cluster.ownTop(of: "b", in: Self.shard, at: emptied)
                return try found.map(table).map(Set.init) == expected ? true : nil
            }
            for index in 0..<3 where index != emptied { #expect(try cluster.nodes[index].stop() == .exited(0)) }
            do {
                let found = try eventually("the emptied node serves alone") {
                    let found = try cluster.nodes[emptied].client.get("/v1/leaderboards/b/top?limit=100")
                    return found.status == 200 ? try table(found) : nil
                }
                #expect(Set(found) == expected)
            } catch {
                throw Failure("\(error)\n\(cluster.story)")
            }
        }
    }
}
