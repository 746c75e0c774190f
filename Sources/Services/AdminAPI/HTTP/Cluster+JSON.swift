import AdminUseCases
import ClusterTopology
import ControlPlane
import Formats
import Leaderboards
import NodeCalls
import ShardModel
import StoragePorts
import UseCases

// Nodes and shards as operators see them. Node numbers are strings, since they need 64 bits.

extension JSONValue {
    static func node(_ number: UInt64) -> JSONValue { .string(String(number)) }
    static func node(_ number: UInt64?) -> JSONValue { .optional(number.map { String($0) }) }
    static func number(_ number: UInt64) -> JSONValue { .integer(Int64(clamping: number)) }
    static func number(_ number: UInt64?) -> JSONValue { .optional(number.map { Int64(clamping: $0) }) }
    static func shard(_ id: ShardID) -> JSONValue { .integer(Int(id.number)) }
}

extension ClusterState {
    /// A list of its nodes or shards.
    func page(of items: [JSONValue]) -> JSONValue {
        ["items": .array(items), "next": .null, "orders_known": .boolean(knowsOrders)]
    }
}

extension NodeSight {
    func json(in state: ClusterState) -> JSONValue {
        var problem: String?
        var shards: [ShardSight]?
        switch report {
        case nil: break
        case .failure(let error): problem = error.text
        case .success(let report):
            if report.state != "ready" { problem = report.state }
            shards = report.shards
        }
        func count(_ isCounted: (ShardSight) -> Bool) -> JSONValue {
            shards.map { .integer($0.count(where: isCounted)) } ?? .null
        }
        return [
            "id": .node(member.id.number), "name": .optional(member.name.isEmpty ? nil : member.name),
            "address": .string(member.address), "zone": .string(member.zone),
            "pool": .string(member.pool.isEmpty ? "none" : member.pool),
            "weight": .integer(member.weight), "state": .string(member.state.rawValue),
            "version": .string(member.version), "load": .optional(member.load.map(Int64.init)),
            "drained": .boolean(state.isDrained(self)), "removed": .boolean(state.isRemoved(self)),
            "owned": count { $0.role == .owner }, "followed": count { $0.role == .follower },
            "quarantined": count { $0.log.quarantine != nil }, "problem": .optional(problem),
        ]
    }
}

extension ShardState {
    var json: JSONValue {
        let followers: [JSONValue] = followers.map {
            ["node": .node($0.node), "number": .number($0.sight.number), "lag": .number(lag(of: $0.sight))]
        }
        let sight = owner?.sight
        return [
            "shard": .shard(id), "state": .string(condition.rawValue), "owner": .node(owner?.node),
            "epoch": .number(sight?.epoch), "number": .number(sight?.number), "checkpoint": .number(sight?.checkpoint),
            "followers": .array(followers), "pinned_to": .node(pin?.node), "target": .node(target),
            "reason": .optional(quarantine ?? sight?.problem),
        ]
    }

    /// Including the view of each node.
    func fullJSON(_ state: ClusterState) -> JSONValue {
        let views = state.nodes.filter { $0.report != nil }.map { node -> JSONValue in
            let number: UInt64 = node.member.id.number
            guard let sight = self.views.first(where: { $0.node == number })?.sight else {
                var problem = "it doesn't have the shard"
                if case .failure(let error)? = node.report { problem = error.text }
                return ["node": JSONValue.node(number), "problem": .string(problem)]
            }
            return sight.json(of: number)
        }
        return json.appending([
            "leaderboards": owner.map { .integer($0.sight.leaderboardCount) } ?? .null,
            "memory_bytes": owner.map { .integer($0.sight.memoryBytes) } ?? .null,
            "orders": .array(state.orders.filter { $0.shard == id }.map(\.json)),
            "orders_known": .boolean(state.knowsOrders), "views": .array(views),
        ])
    }
}

extension ShardSight {
    fileprivate func json(of node: UInt64) -> JSONValue {
        [
            "node": .node(node), "role": .string("\(role)"), "behind": .boolean(isBehind), "epoch": .number(epoch),
            "number": .number(number), "position": .number(position.value), "hash": .string("\(hash)"),
            "leaderboards": .integer(leaderboardCount), "memory_bytes": .integer(memoryBytes),
            "checkpoint": .number(checkpoint), "checkpoint_position": .number(checkpointPosition.value),
            "log_number": .number(log.number), "log_owner": .node(log.owner), "target": .node(log.target),
            "quarantine": .optional(log.quarantine), "problem": .optional(problem),
        ]
    }
}

extension ClusterOrder {
    var json: JSONValue {
        [
            "kind": .string(kind.rawValue), "shard": .optional(shard.map { Int64($0.number) }), "node": .node(node),
            "state": .string(state.rawValue), "reason": .string(reason), "by": .string(by), "at": .time(at),
        ]
    }
}

extension Administration.Ordered: AdminDocument {
    var json: JSONValue {
        let moves: [JSONValue] = moves.map {
            ["shard": .shard($0.shard), "from": .node($0.from?.number), "to": .node($0.to.number)]
        }
        return ["done": .boolean(isDone), "orders": .array(orders.map(\.json)), "moves": .array(moves)]
    }
}

extension ShardComparison: AdminDocument {
    var json: JSONValue {
        [
            "shard": .integer(shard), "owner": .node(owner), "number": .number(number), "hash": .string("\(hash)"),
            "same": .boolean(followers.allSatisfy { $0.finding == .same }),
            "followers": .array(
                followers.map { node, finding in
                    switch finding {
                    case .same: ["node": .node(node), "finding": .string("same"), "differences": .array([])]
                    case .differs(let names):
                        ["node": .node(node), "finding": .string("differs"), "differences": .strings(names)]
                    case .unknown(let reason):
                        ["node": .node(node), "finding": .string("unknown"), "differences": .strings([reason])]
                    }
                }),
        ]
    }
}

extension LogInspection {
    func json(of shard: ShardID) -> JSONValue {
        [
            "shard": .shard(shard), "items": .array(lines.map(\.json)),
            "problems": .strings(problems), "next": .optional(next.map { Int64(clamping: $0.value) }),
        ]
    }
}

extension LogInspection.Line {
    fileprivate var json: JSONValue {
        [
            "number": .number(number), "position": .number(position.value), "epoch": .number(epoch),
            "kind": .string(kind.word), "node": .node(node), "incarnation": .node(incarnation),
            "bytes": .integer(byteCount), "hash": .string("\(hash)"),
        ]
    }
}

extension LogRecord.Kind {
    fileprivate var word: String {
        switch self {
        case .claim: "claim"
        case .data: "data"
        case .lease: "lease"
        case .release: "release"
        case .checkpointMark: "checkpoint-mark"
        }
    }
}

extension CheckpointSight {
    func json(of node: UInt64) -> JSONValue {
        var (content, problem): (String?, String?) = (nil, nil)
        switch verdict {
        case .unknown: break
        case .sound(let hash): content = "\(hash)"
        case .damaged(let reason): problem = reason
        }
        return [
            "node": .node(node), "shard": .shard(shard), "generation": .number(generation),
            "number": .number(number), "position": .number(position.value), "epoch": .number(epoch),
            "hash": .string("\(hash)"), "leaderboards": .integer(leaderboardCount), "entries": .integer(entryCount),
            "bytes": .integer(byteCount), "content": .optional(content), "problem": .optional(problem),
        ]
    }
}

extension LogCondition {
    var json: JSONValue {
        [
            "name": .string(name), "leader": .optional(leader), "records": .number(recordCount),
            "bytes": .number(byteCount), "bytes_max": .number(byteCountMax),
            "replicas": .integer(replicas.count), "replicas_current": .integer(replicas.count { !$0.isMissing }),
            "problem": .optional(problem),
        ]
    }
}

extension ClusterStatus: AdminDocument {
    var json: JSONValue {
        var counts: [JSONValue.Member] = []
        for condition in [ShardState.Condition.owned, .preparing, .moving, .unowned, .quarantined, .failed] {
            counts.append(.init(condition.rawValue, .integer(shards.count { $0.condition == condition })))
        }
        let moving = shards.filter { $0.condition == .moving || $0.condition == .preparing }
        let quarantines: [JSONValue] = shards.filter { $0.quarantine != nil }.map {
            ["shard": .shard($0.id), "reason": .optional($0.quarantine)]
        }
        let problems = problems
        return [
            "cluster": .string(state.cluster), "healthy": .boolean(problems.isEmpty), "problems": .strings(problems),
            "warnings": .strings(warnings),
            "nodes": .array(state.listed.map { $0.json(in: state) }), "shards": .object(counts),
            "logs": .array(logGroups.map(\.json)), "consumers": .array(consumers.map(\.json)),
            "quarantines": .array(quarantines),
            "moves": .array(
                moving.map {
                    [
                        "shard": .shard($0.id), "from": .node($0.owner?.node),
                        "to": .node($0.condition == .moving ? $0.target : $0.pin?.node),
                        "state": .string($0.condition.rawValue),
                    ]
                }),
            "orders": .array(state.orders.map(\.json)), "division": state.division?.json ?? .null,
        ]
    }
}

extension ShardLayout: AdminDocument {
    var json: JSONValue {
        [
            "from": .integer(from), "to": .integer(to),
            "divided": .integer(isDividing ? dividedCount * from / parentCount : from),
            "done": .boolean(!isDividing),
        ]
    }
}
