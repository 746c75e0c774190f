import RedisProtocol
import Testing

@testable import RedisFrontend

@Suite("Cluster slots")
struct ClusterMapTests {
    @Test(
        "Slots match those of Redis Cluster, with or without a hash tag",
        arguments: [
            ("123456789", 12739), ("foo", 12182), ("{user1000}.following", 3443), ("{user1000}.followers", 3443),
            ("foo{}{bar}", 8363), ("foo{{bar}}zap", 4015), ("", 0),
        ])
    func slots(key: String, slot: Int) { #expect(HashSlot.of(key.utf8) == slot) }

    private static let members = (1...5).map { ClusterMap.Member(number: UInt64($0), host: "h", port: $0) }

    @Test("A client gets the nodes of its pool, or else the shared ones, or else all")
    func pools() {
        func numbers(for pool: String, among pools: [String]) -> [UInt64] {
            let members = zip(UInt64(1)..., pools).map { ClusterMap.Member(number: $0, host: "h", port: 1, pool: $1) }
            return ClusterMap(members, me: 1, pool: pool, for: [7]).members.map(\.number).sorted()
        }
        #expect(numbers(for: "gold", among: ["", "gold", "gold", "tin"]) == [2, 3])
        #expect(numbers(for: "", among: ["", "gold", ""]) == [1, 3])
        #expect(numbers(for: "gold", among: ["", "tin"]) == [1])
        #expect(numbers(for: "", among: ["gold", "tin"]) == [1, 2])
    }

    @Test("A client gets the same map from every node, whatever the order in which the node knows the others")
    func agreement() {
        for client in 0..<100 {
            let mark = Array("client \(client)".utf8)
            let map = ClusterMap(Self.members, me: 1, for: mark).members
            #expect(ClusterMap(Self.members.reversed(), me: 2, for: mark).members == map)
            #expect(map.count == 5 && map.dropFirst().map(\.number) == map.dropFirst().map(\.number).sorted())
        }
    }

    @Test("Clients are spread over the nodes, and keep their node when another leaves")
    func spreading() {
        var counts: [UInt64: Int] = [:]
        for client in 0..<1000 {
            let mark = Array("client \(client)".utf8)
            let primary = ClusterMap(Self.members, me: 1, for: mark).members[0]
            counts[primary.number, default: 0] += 1
            for gone in Self.members where gone != primary {
                let rest = ClusterMap(Self.members.filter { $0 != gone }, me: 1, for: mark)
                #expect(rest.members[0] == primary)
            }
        }
        #expect(counts.count == 5 && counts.values.allSatisfy { 120...280 ~= $0 }, "\(counts)")
    }

    @Test("A wildcard address is never sent to a client")
    func wildcards() {
        let hosts = ["0.0.0.0", "::", "10.0.0.3"]
        let members = hosts.enumerated().map {
            ClusterMap.Member(number: UInt64($0.offset + 1), host: $0.element, port: 1)
        }
        let mark = "client".utf8
        let map = ClusterMap(members, me: 1, reachedAt: "10.0.0.1", for: mark)
        #expect(Set(map.members.map(\.host)) == ["10.0.0.1", "10.0.0.3"])
        #expect(ClusterMap(members, me: 2, for: mark).members.map(\.host) == ["10.0.0.3"])
    }

    @Test("A node's id has 40 digits")
    func ids() {
        let member = ClusterMap.Member(number: .max, host: "h", port: 1)
        #expect(member.id == String(repeating: "0", count: 24) + "ffffffffffffffff")
    }

    @Test("A single node replies like a Redis without a cluster")
    func alone() async throws {
        try await TestClient.connect(to: HandShards()) { client in
            for command in ["CLUSTER INFO", "READONLY", "READWRITE"] {
                try await client.send(command)
                let reply = try await client.reply()
                #expect(reply == "-ERR This instance has cluster support disabled")
            }
        }
    }
}
