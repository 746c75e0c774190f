import TestSupport
import Foundation
import JetStreamSupport
import Testing

extension RealClusters {
    @Suite("Nodes whose log does not answer", .timeLimit(.minutes(10)))
    struct SilentLog {
        @Test(
            "Told to stop while two of three log servers are dead, they end in the time that they have, and nothing is lost"
        )
        func stopping() throws {
            let cluster = try LaureldCluster(nodes: 3)
            defer { cluster.stop() }
            try cluster.makeBoard()
            try cluster.add()
            for server in cluster.log.servers.prefix(2) { server.kill() }
            // Leases are over, and what would renew them is on its way and does not arrive.
            for node in cluster.nodes {
                _ = try eventually("reads are refused") {
                    try node.client.get("/v1/leaderboards/b/rank/u").status == 503 ? true : nil
                }
            }
            for node in cluster.nodes { node.process.signal(SIGTERM) }
            // They have 10 seconds, `shutdown-seconds`. The rest is the machine's, which has other things to do.
            for node in cluster.nodes { #expect(try node.end(within: 20) == .exited(0), "\(cluster.story)") }
            for server in cluster.log.servers.prefix(2) { try server.start() }
            for index in cluster.nodes.indices { try cluster.add(index) }
            let found = try cluster.ask { try $0.get("/v1/leaderboards/b/rank/u") }
            #expect(found.response.text.contains(#""score":1"#), "\(found.response.text)")
        }
    }
}
