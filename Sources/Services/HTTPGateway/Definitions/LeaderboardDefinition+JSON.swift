import Formats
import Leaderboards
import ShardModel

/// A definition as JSON, from which `ObjectReader` reads the same definition.
extension LeaderboardDefinition {
    /// Without id and version.
    var json: JSONValue { .object(members) }

    fileprivate var members: [JSONValue.Member] {
        var members: [JSONValue.Member] = [
            JSONValue.Member("columns", .array(columns.indices.map(json(ofColumn:)))),
            JSONValue.Member("tie", word(tie, DefinitionWords.ties)),
            JSONValue.Member("windows", .array(windows.map(\.json))),
            JSONValue.Member("dimensions", .array(dimensions.map(json(ofDimension:)))),
        ]
        if let title { members.insert(JSONValue.Member("title", .string(title)), at: 0) }
        if !expiry.isEmpty { members.append(JSONValue.Member("expire", expiry.json)) }
        return members + contest.members
    }

    private func json(ofColumn index: Int) -> JSONValue {
        guard let notation = notations[index] else { return columns[index].json }
        return columns[index].json.adding("format", notation.format.map { JSONValue.string($0.rawValue) })
            .adding("unit", notation.unit.map { JSONValue.string($0) })
    }

    /// Nil if there are none.
    var warningsJSON: JSONValue? {
        let all: [JSONValue] = (warnings() + prizeWarnings).map {
            ["field": .string($0.field), "code": .string($0.code), "message": .string($0.message)]
        }
        return all.isEmpty ? nil : .array(all)
    }

    private var prizeWarnings: [DefinitionProblem] {
        contest.rewards.enumerated().compactMap { index, reward in
            guard reward.prize?.withUnsafeBytes({ try? JSONValue($0) })?.hasHugeNumber == true else { return nil }
            return DefinitionProblem(
                field: "rewards[\(index)].prize", code: "rounded_number",
                message: "The prize of \(reward.name) has a number beyond ±2^63, which is rounded. Use a string.")
        }
    }

    private func json(ofDimension name: String) -> JSONValue {
        guard runDimensions.contains(name) else { return .string(name) }
        return .object([JSONValue.Member("name", .string(name)), JSONValue.Member("of", .string("run"))])
    }
}

extension JSONValue {
    fileprivate var hasHugeNumber: Bool {
        switch self {
        case .decimal(let number): abs(number) >= 0x1p63
        case .array(let elements): elements.contains(where: \.hasHugeNumber)
        case .object(let members): members.contains(where: \.value.hasHugeNumber)
        default: false
        }
    }
}

extension Expiry {
    fileprivate var json: JSONValue {
        ["idle_days": .optional(idleDays.map(Int64.init)), "seasons_kept": .optional(seasonsKept.map(Int64.init))]
    }
}

extension Column {
    fileprivate var json: JSONValue {
        JSONValue.object([
            JSONValue.Member("name", .string(name)),
            JSONValue.Member("type", word(type, DefinitionWords.types)),
            JSONValue.Member("order", word(order, DefinitionWords.orders)),
            JSONValue.Member("operator", word(self.operator, DefinitionWords.operators)),
            JSONValue.Member("min", minimum.map { JSONValue($0) } ?? .null),
            JSONValue.Member("max", maximum.map { JSONValue($0) } ?? .null),
        ]).adding("decimals", decimals.map { JSONValue.integer($0) })
    }
}

extension WindowDefinition {
    fileprivate var json: JSONValue {
        .object(
            [JSONValue.Member("name", .string(name))] + schedule.members + [
                JSONValue.Member("timezone", .string(timeZone)),
                JSONValue.Member("grace", .integer(Int(grace.components.seconds))),
            ] + (snapshotsKept.map { [JSONValue.Member("snapshots", .integer($0))] } ?? []))
    }
}

extension WindowSchedule {
    fileprivate var members: [JSONValue.Member] {
        switch self {
        case .allTime: [JSONValue.Member("every", .string("all_time"))]
        case .cron(let expression): [JSONValue.Member("cron", .string(expression.text))]
        case .fixed(let from, let until):
            [
                JSONValue.Member("from", .string(from.description)),
                JSONValue.Member("until", .string(until.description)),
            ]
        case .every(let cycle):
            [
                JSONValue.Member("every", word(cycle.period, DefinitionWords.periods)),
                JSONValue.Member("count", .integer(cycle.count)),
                JSONValue.Member("starting", .optional(cycle.anchor?.description)),
                JSONValue.Member("at", .string(cycle.time.description)),
                JSONValue.Member("weekday", word(cycle.weekday, DefinitionWords.weekdays)),
                JSONValue.Member("day", .integer(cycle.day)),
                JSONValue.Member("month", .integer(cycle.month)),
            ]
        }
    }
}

func word<Value: Equatable>(_ value: Value, _ choices: [(String, Value)]) -> JSONValue {
    .optional(choices.first { $0.1 == value }?.0)
}

extension LeaderboardDescription {
    /// The definition, and the service's own data about the leaderboard.
    var members: [JSONValue.Member] {
        [JSONValue.Member("id", .string(key.id))] + definition.members + [
            JSONValue.Member("version", .integer(Int(definition.version))),
            JSONValue.Member("entry_count", .integer(entryCount)),
            JSONValue.Member("created_at", .string(createdAt.description)),
            JSONValue.Member("updated_at", .string(updatedAt.description)),
        ]
    }
}
