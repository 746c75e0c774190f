import Formats

/// Puts the names of nodes in place of their numbers. A node keeps its number if it has no name, or shares it.
struct NodeNames: Sendable {
    private var names: [String: String] = [:]

    init(_ nodes: [Node]) {
        var counts: [String: Int] = [:]
        for node in nodes { counts[node.name ?? "", default: 0] += 1 }
        for node in nodes {
            guard let name = node.name, !name.isEmpty, counts[name] == 1 else { continue }
            names[node.id] = name
        }
    }

    func title(_ id: String) -> String { names[id] ?? id }

    func named(_ shard: Shard) -> Shard {
        var copy = shard
        copy.owner = shard.owner.map(title)
        copy.pinnedTo = shard.pinnedTo.map(title)
        copy.target = shard.target.map(title)
        copy.followers = shard.followers.map { Shard.Follower(node: title($0.node), lag: $0.lag) }
        return copy
    }

    func named(_ record: JSONValue) -> JSONValue {
        ["node", "from", "to"].reduce(record) { record, field in
            guard case .string(let id) = record[field: field] else { return record }
            return record.setting(field, to: .string(title(id)))
        }
    }

    func named(_ order: Order) -> Order {
        var copy = order
        copy.node = order.node.map(title)
        return copy
    }

    func named(_ checkpoint: Answer<StoredCheckpoint>) -> Answer<StoredCheckpoint> {
        var copy = checkpoint
        copy.content.node = title(checkpoint.content.node)
        return copy
    }

    func named(_ record: LogInspection.Record) -> LogInspection.Record {
        var copy = record
        copy.node = title(record.node)
        return copy
    }

    func named(_ comparison: ShardComparison) -> ShardComparison {
        var copy = comparison
        copy.owner = comparison.owner.map(title)
        copy.followers = comparison.followers?.map {
            ShardComparison.Follower(node: title($0.node), finding: $0.finding, differences: $0.differences)
        }
        return copy
    }
}
