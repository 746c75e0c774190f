import Foundation
import Testing
import TestSupport

extension RealClusters {
    /// Clients that know Redis Cluster, in the mode that they have for it.
    @Suite("Redis cluster clients", .timeLimit(.minutes(20)))
    struct ClusterClientTests {
        @Test(
            "Cluster clients of Python, Go and Node do all that they do with a Redis Cluster, and others use any keys")
        func clients() throws {
            let ports = try (0..<3).map { _ in try freePort() }
            let cluster = try LaureldCluster(nodes: 3) { ["redis=127.0.0.1:\(ports[$0])", "admin=127.0.0.1:0"] }
            defer { cluster.stop() }
            _ = try cluster.ask { try $0.post("/v1/leaderboards", Client.points("b")) }
            let shopKey = try createProject("shop~redis", in: cluster)
            for (project, key) in [("default", cluster.nodes[0].client.key), ("shop~redis", shopKey)] {
                let common: [String: String] = [
                    "REDIS_PORTS": ports.map(String.init).joined(separator: ","), "REDIS_KEY": key,
                    "REDIS_PROJECT": project,
                ]
                func run(_ command: [String], _ more: [String: String]) throws {
                    let (status, text) = try ChildProcess.run(
                        command, environment: common.merging(more) { $1 }, directory: Programs.folder, seconds: 300)
                    #expect(
                        status == .exited(0) && text.contains("OK"),
                        "\(project), \(command), \(more):\n\(text)\n\(cluster.story)")
                }
                for client in Python.all {
                    try run(
                        ["/usr/bin/python3", "-B", "-m", "unittest", "cluster"],
                        [
                            "REDIS_PROTOCOL": "\(client.version)", "REDIS_PARSER": client.parser,
                            "PYTHONPATH": client.isNewer ? Programs.newer + "/python" : "",
                        ])
                }
                try run(
                    ["/usr/bin/go", "run", "cluster.go"],
                    ["GO111MODULE": "off", "GOPATH": "/usr/share/gocode", "GOCACHE": cluster.data(of: 0) + "-go"])
                try run(["node", "cluster.js"], ["NODE_PATH": "/usr/share/nodejs"])
            }
            let (status, text) = try Programs.anyKeys(port: ports[1], key: cluster.nodes[0].client.key)
            #expect(status == .exited(0) && text.contains("OK"), "\(text)\n\(cluster.story)")
        }

        /// Returns a key of the project, once every node accepts it.
        private func createProject(_ id: String, in cluster: LaureldCluster) throws -> String {
            let data = cluster.data(of: 0)
            let address = try AdminNode.address(of: cluster.nodes[0].process)
            for words in [
                "projects create --tenant default --name Shop --id \(id)",
                "keys create --project \(id) --name test --scopes read,write,admin --key-file shop.key",
            ] {
                let outcome = try AdminNode.run(
                    words.components(separatedBy: " "),
                    environment: ["LAUREL_ADMIN": address, "LAUREL_TOKEN": "@operator.key"], directory: data)
                try #require(outcome.code == 0, "\(outcome.complaint)")
            }
            let key = try String(contentsOfFile: data + "/shop.key", encoding: .utf8).trimmingCharacters(in: .newlines)
            try cluster.catchUp("access", "placement")
            for node in cluster.nodes {
                let client = Client(port: node.client.port, key: key)
                let response = try client.get("/v1/leaderboards")
                try #require(response.status == 200, "\(response.text)")
            }
            return key
        }
    }
}
