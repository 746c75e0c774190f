internal import RESP
internal import Sharding

// Unions, intersections and differences of sets.
extension CommandRunner {
    mutating func combine(_ combination: Combination) throws(CommandError) {
        let options = try self.options(of: combination)
        let result = try combined(combination, options)
        try requireReplyRoom(entries: result.count)
        write(result, withScores: options.withScores)
    }

    mutating func store(
        _ combination: Combination, in destination: Argument, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let result = try combined(combination, try options(of: combination))
        try replace(destination, with: result, &record)
        reply.integer(result.count)
    }

    mutating func countIntersection(_ combination: Combination) throws(CommandError) {
        let options = try self.options(of: combination)
        let count = try combined(combination, options, countsOnly: true).count
        reply.integer(options.limit == 0 ? count : min(count, options.limit))
    }

    /// Redis looks at the types of the keys first.
    private func options(of combination: Combination) throws(CommandError) -> Combination.Options {
        for name in combination.keys { _ = try source(name, takesSortedSets: true) }
        return try combination.options.get()
    }

    private func combined(
        _ combination: Combination, _ options: Combination.Options, countsOnly: Bool = false
    ) throws(CommandError) -> [ScoredMember] {
        let weights = options.weights ?? Array(repeating: 1, count: combination.keys.count)
        var sources: [[ScoredMember]] = []
        for (name, weight) in zip(combination.keys, weights) {
            let members = try source(name, takesSortedSets: true).members
            if !countsOnly { for member in members { try member.requireDouble() } }
            sources.append(members.map { ScoredMember(member: $0.member, score: $0.score * weight) })
        }
        // The sum of doubles depends on their order: Redis starts with the smallest set.
        if combination.operation != .difference {
            sources = sources.enumerated().sorted { ($0.element.count, $0.offset) < ($1.element.count, $1.offset) }
                .map(\.element)
        }
        var scores: [[UInt8]: Double] = [:]
        for entry in sources[0] { scores[entry.member] = entry.score.orZero }
        for source in sources.dropFirst() {
            switch combination.operation {
            case .union:
                for entry in source {
                    scores[entry.member] =
                        scores[entry.member].map { options.aggregate.of($0, entry.score.orZero) }
                        ?? entry.score.orZero
                }
            case .intersection:
                var both: [[UInt8]: Double] = [:]
                for entry in source {
                    if let score = scores[entry.member] {
                        // As in Redis, NaN makes the whole sum 0 here, not just one term.
                        both[entry.member] = options.aggregate.of(score, entry.score)
                    }
                }
                scores = both
            case .difference:
                for entry in source { scores[entry.member] = nil }
            }
        }
        return scores.map { ScoredMember(member: $0.key, score: $0.value) }.sorted {
            $0.score != $1.score ? $0.score < $1.score : $0.member.lexicographicallyPrecedes($1.member)
        }
    }
}

extension Combination.Aggregate {
    fileprivate func of(_ left: Double, _ right: Double) -> Double {
        switch self {
        case .sum: (left + right).orZero
        case .min: Swift.min(left, right)
        case .max: Swift.max(left, right)
        }
    }
}

extension Double {
    /// 0 for NaN, which results from infinity times 0, or from minus infinity plus infinity.
    fileprivate var orZero: Double { isNaN ? 0 : self }
}
