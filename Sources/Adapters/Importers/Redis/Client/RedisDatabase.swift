import Formats
import Foundation
import Leaderboards
import RedisProtocol

/// The servers that together hold all keys of a running Redis: the one at the address, or every master of its cluster.
///
/// `SCAN` covers one server, so it can miss the keys of a hash slot that moves between masters. A read is complete only if
/// each slot has one master before it, and the same master after it.
package final class RedisDatabase {
    /// The server at the address.
    let entry: RedisSocket
    let isLaurel: Bool
    /// Empty unless it is a Redis Cluster.
    private var masters: [(server: RedisSocket, node: RedisClusterNode)] = []
    /// For each hash slot, an index into `masters`.
    private var owners: [Int] = []
    /// Optional commands that the server lacks or denies.
    private var unavailable: Set<Bytes> = []

    package init(_ endpoint: RedisEndpoint) throws {
        entry = try RedisSocket(endpoint)
        isLaurel = try entry.info("persistence")["durability"] != nil
        // Each node of Laurel serves all keys.
        guard !isLaurel, let nodes = try clusterNodes() else { return }
        for listed in nodes where !listed.slots.isEmpty {
            let server = try listed.isMyself ? entry : connect(to: listed)
            let node = try Self.node(at: server)
            guard node.id == listed.id else {
                throw RedisProblem("The server at \(server.name) isn't the master that \(entry.name) lists there.")
            }
            masters.append((server, node))
        }
        let slots = masters.indices.flatMap { owner in
            masters[owner].node.slots.joined().map { (slot: $0, owner: owner) }
        }
        .sorted { $0.slot < $1.slot }
        owners = slots.map(\.owner)
        guard slots.map(\.slot).elementsEqual(0..<HashSlot.count) else {
            throw RedisProblem(
                "Not every hash slot of the Redis Cluster at \(entry.name) has exactly one master, so keys could be "
                    + "missed. Check it with redis-cli --cluster check.")
        }
    }

    var isCluster: Bool { !masters.isEmpty }
    var servers: [RedisSocket] { isCluster ? masters.map(\.server) : [entry] }

    /// Calls `take` with each member of the matching sorted sets, in the order of their keys. A member may come twice.
    package func forEachScore(
        matching pattern: String, _ take: (_ key: String, _ member: String, _ score: String) throws -> Void
    ) throws {
        func name(_ bytes: Bytes) -> String { String(decoding: bytes.withUnsafeBytes(UserName.encoded), as: UTF8.self) }
        for key in try keys(matching: pattern, words("TYPE", "zset")).sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            try servers[owner(of: key)].scan(words("ZSCAN") + [key]) { items in
                for entry in KeyType.zset.entries(in: items) { try take(name(key), name(entry.name), entry.value.text) }
            }
        }
        try checkSlots()
    }

    func keys(matching pattern: String, _ options: Words = []) throws -> Words {
        var keys: Set<Bytes> = []
        for server in servers {
            try server.scan(words("SCAN"), words("MATCH", pattern) + options) { keys.formUnion($0) }
        }
        try checkSlots()
        return Array(keys)
    }

    /// Sends each command to the server that has its key, which is its second word.
    func ask(each commands: [Words]) throws -> [Reply] {
        var replies = [Reply](repeating: .null, count: commands.count)
        for (owner, indices) in Dictionary(grouping: commands.indices, by: { owner(of: commands[$0][1]) }) {
            for (index, reply) in zip(indices, try servers[owner].ask(each: indices.map { commands[$0] })) {
                replies[index] = reply
            }
        }
        return replies
    }

    /// Nil if the server lacks or denies the commands, which all have the same name.
    func askIfAvailable(each commands: [Words]) throws -> [Reply]? {
        guard let name = commands.first?[0] else { return [] }
        if unavailable.contains(name) { return nil }
        let replies = try ask(each: commands)
        guard let text = replies[0].errorText, text.hasPrefix("ERR") || text.hasPrefix("NOPERM") else { return replies }
        // A key that is too long or forbidden says nothing about the command.
        if text.contains("command") { unavailable.insert(name) }
        return nil
    }

    /// Throws if reads so far may have missed keys.
    func checkSlots() throws {
        for (server, before) in masters {
            let now = try Self.node(at: server)
            // The epoch reveals a slot that has left and returned.
            guard now.slots == before.slots, now.epoch == before.epoch else { throw server.movingSlots }
        }
    }

    private func owner(of key: Bytes) -> Int { isCluster ? owners[HashSlot.of(key)] : 0 }

    /// Nil if the server isn't part of a cluster.
    private func clusterNodes() throws -> [RedisClusterNode]? {
        let reply = try entry.ask(each: [words("CLUSTER", "NODES")])[0]
        guard case .error(let text) = reply else { return try RedisClusterNode.all(in: reply) }
        if text.contains("cluster support disabled") { return nil }
        // An ACL can deny CLUSTER and INFO, but not HELLO.
        guard case .array(let fields) = try entry.ask(each: [words("HELLO", "2")])[0],
            zip(fields, fields.dropFirst()).contains(where: { $0.text == "mode" && $1.text == "cluster" })
        else { return nil }
        throw RedisProblem("Finding the masters of the Redis Cluster at \(entry.name) needs CLUSTER NODES: \(text)")
    }

    private func connect(to node: RedisClusterNode) throws -> RedisSocket {
        do {
            return try RedisSocket(entry.endpoint.moved(to: node))
        } catch let problem as RedisProblem {
            throw RedisProblem("All masters of the Redis Cluster at \(entry.name) are needed. \(problem.description)")
        }
    }

    /// A node's own line. Other nodes learn of changes later, and never of a migration in progress.
    private static func node(at server: RedisSocket) throws -> RedisClusterNode {
        let nodes = try RedisClusterNode.all(in: server.ask(words("CLUSTER", "NODES")))
        guard let node = nodes.first(where: \.isMyself) else {
            throw RedisProblem("The server at \(server.name) doesn't list itself in CLUSTER NODES.")
        }
        if node.isMigrating { throw server.movingSlots }
        return node
    }
}
