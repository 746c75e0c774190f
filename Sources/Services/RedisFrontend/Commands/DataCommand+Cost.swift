extension DataCommand {
    /// Cost in commands on a single member, for fair queueing between projects.
    var cost: Int {
        switch self {
        case .add(let add): add.entries.count
        case .remove(_, let members), .scores(_, let members): members.count
        case .increment, .score, .count, .countRange, .rank, .randomMember, .blockingPop: 1
        case .keyspace(.delete(let keys)), .keyspace(.exists(let keys)): keys.count
        case .keyspace(.rename), .keyspace(.copy): 64
        case .keyspace: 1
        case .value(let command): command.cost
        case .pop(_, _, let count): Self.some(count ?? 1)
        case .popFirst(_, _, let count), .blockingPopFirst(_, _, let count, _): Self.some(count)
        case .randomMembers(_, let count, _): Self.some(count)
        // The number of entries isn't known in advance.
        case .range, .storeRange, .removeRange, .scan: 8
        case .combine, .storeCombination, .countIntersection: 64
        // Its time is charged when it has run.
        case .script: 16
        }
    }

    private static func some(_ count: Int) -> Int { count == .min ? 1024 : min(max(abs(count), 1), 1024) }
}
