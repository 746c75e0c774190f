import AdminUseCases
import ClusterTopology
import Formats
import Leaderboards
import NodeCalls
import ShardModel
import StoragePorts

// Regions as operators see them.

extension RegionsState: AdminDocument {
    var json: JSONValue {
        let problems = problems
        let moved: [JSONValue] = sight.moves.map {
            home($0.key.project, $0.key.id).appending(["home": .string($0.to), "done": .boolean($0.home == $0.to)])
        }
        let rules = sight.map.rules.map { home($0.project, $0.leaderboard).appending(["home": .string($0.home)]) }
        return [
            "region": .string(sight.me), "epoch": .number(sight.map.epoch), "healthy": .boolean(problems.isEmpty),
            "problems": .strings(problems), "refused": .optional(sight.refusal),
            "homes": ["default": .string(sight.map.defaultHome), "moved": .array(moved), "rules": .array(rules)],
            "items": .array(regions.map(\.json)), "next": .null,
        ]
    }
}

private func home<Name: CustomStringConvertible>(_ project: Name, _ leaderboard: Name) -> JSONValue {
    ["project": .string(project.description), "leaderboard": .string(leaderboard.description)]
}

extension RegionState {
    var json: JSONValue {
        // The gateways of the node's own region aren't measured.
        let gateways = isHere ? region.gateways.map { GatewaySight($0) } : gateways
        return [
            "name": .string(region.name), "cluster": .string(region.cluster), "state": .string(condition.rawValue),
            "gateway": .optional(chosen?.address.description), "latency_ms": .milliseconds(chosen?.latency),
            "epoch": .number(epoch), "gateways": .array(gateways.map(\.json)),
            "log_domain": .optional(region.logDomain), "mirror": mirror?.json ?? .null,
        ]
    }

    /// Including its leaderboards, and where the logs of its mirror end.
    func fullJSON(_ state: RegionsState) -> JSONValue {
        let rules = state.sight.map.rules.filter { $0.home == region.name }.map { home($0.project, $0.leaderboard) }
        return json.appending([
            "default_home": .boolean(state.sight.map.defaultHome == region.name), "rules": .array(rules),
            "logs": .array((mirror?.logs ?? []).map(\.json)),
        ])
    }
}

extension GatewaySight {
    fileprivate var json: JSONValue {
        [
            "address": .string(address.description), "latency_ms": .milliseconds(latency),
            "failures": .integer(failureCount), "chosen": .boolean(isChosen), "epoch": .number(epoch),
        ]
    }
}

extension MirrorSight {
    fileprivate var json: JSONValue {
        [
            "state": .string(state), "shards": .integer(shardCount), "followed": .integer(followedCount),
            "age_ms": .milliseconds(age),
        ]
    }
}

extension MirrorLogSight {
    fileprivate var json: JSONValue {
        var behind: UInt64?
        if let end, let originEnd { behind = originEnd.value > end.value ? originEnd.value - end.value : 0 }
        return [
            "group": .integer(group), "end": .number(end?.value), "origin_end": .number(originEnd?.value),
            "behind": .number(behind), "problem": .optional(problem),
        ]
    }
}

extension PromotionProgress: AdminDocument {
    var json: JSONValue {
        let (word, names) = step.words
        return [
            "step": .string(word), "streams": .strings(names), "done": .boolean(step == .done),
            "logs": .array(logs.map(\.json)),
            "shards": .array(
                tails.sorted { $0.key.number < $1.key.number }.map { shard, tail in
                    [
                        "shard": .shard(shard), "number": .number(tail.number),
                        "epoch": .number(tail.epoch), "position": .number(tail.position.value),
                        "hash": .string("\(tail.hash)"),
                    ]
                }),
        ]
    }
}

extension PromotionStep {
    fileprivate var words: (step: String, streams: [String]) {
        switch self {
        case .seal(let names): ("seal", names)
        case .catchUp(let names): ("catch_up", names)
        case .note(let names): ("note", names)
        case .cut: ("cut", [])
        case .takeOver(let names): ("take_over", names)
        case .done: ("done", [])
        }
    }
}

extension MirrorState {
    fileprivate var json: JSONValue {
        [
            "name": .string(name), "mirror": .boolean(isMirror), "last": .number(last),
            "origin_last": .number(origin?.last), "origin_sealed": origin.map { .boolean($0.isSealed) } ?? .null,
            "fenced": note.map { .boolean($0.isFenced) } ?? .null, "noted_last": .number(note?.last),
            "loss_window_ms": .milliseconds(note?.lossWindow), "noted_at": .time(note?.at),
        ]
    }
}

extension JSONValue {
    /// With a fraction, since the latency of a near region is below a millisecond.
    fileprivate static func milliseconds(_ duration: Duration?) -> JSONValue {
        guard let duration else { return .null }
        let (seconds, attoseconds) = duration.components
        return .decimal(Double(seconds * 1_000_000 + attoseconds / 1_000_000_000_000) / 1000)
    }
}
