import Formats
import Leaderboards
import ShardModel

/// A definition as JSON, from which `ObjectReader` reads the same definition.
extension LeaderboardDefinition {
    /// Without id and version.
    var json: JSONValue { .object(members) }

    fileprivate var members: [JSONValue.Member] {
        DefinitionField.allCases.compactMap { field in json(of: field).map { JSONValue.Member(field.rawValue, $0) } }
    }

    /// Nil for a rule that it doesn't have.
    private func json(of field: DefinitionField) -> JSONValue? {
        switch field {
        case .title: title.map(JSONValue.string)
        case .columns: .array(columns.indices.map(json(ofColumn:)))
        case .tie: word(tie, DefinitionWords.ties)
        case .windows: .array(windows.map(\.json))
        case .dimensions: .array(dimensions.map(json(ofDimension:)))
        case .expire: expiry.isEmpty ? nil : expiry.json
        case .attachmentLimit: attachmentByteCountMax.map { JSONValue.integer($0) }
        case .builds: contest.builds == BuildRule() ? nil : contest.builds.json
        case .tournament: contest.tournament?.json
        case .rewards: contest.rewards.isEmpty ? nil : .array(contest.rewards.map(\.json))
        case .claimHold: contest.claimHold.map { word($0, DefinitionWords.claimHolds) }
        case .groups: contest.groups.isEmpty ? nil : .array(contest.groups.map(\.json))
        case .standings: contest.standings?.json
        case .runs: contest.runs?.json
        case .onlyDeclaredLevels: contest.allowsOnlyDeclaredLevels ? .boolean(true) : nil
        case .mainRanking: contest.mainRanking.map { JSONValue.string($0.text) }
        case .rankingsOff: contest.rankingsOff.isEmpty ? nil : .array(contest.rankingsOff.names.map(JSONValue.string))
        }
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
        let (isOfRun, values) = (runDimensions.contains(name), allowedValues[name])
        guard isOfRun || values != nil else { return .string(name) }
        let json: JSONValue = ["name": .string(name), "of": word(isOfRun, DefinitionWords.owners)]
        return json.adding("values", values.map { JSONValue.strings($0) })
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
        let shown = Self.limits.filter { $0.path != \.attachmentDays || attachmentDays != nil }
        return .object(shown.map { JSONValue.Member($0.name, .count(self[keyPath: $0.path])) })
    }
}

extension Column {
    fileprivate var json: JSONValue {
        let json: JSONValue = [
            "name": .string(name), "type": word(type, DefinitionWords.types),
            "order": word(order, DefinitionWords.orders), "operator": word(self.operator, DefinitionWords.operators),
            "min": minimum.map { JSONValue($0) } ?? .null, "max": maximum.map { JSONValue($0) } ?? .null,
        ]
        return json.adding("decimals", decimals.map { JSONValue.integer($0) })
    }
}

extension WindowDefinition {
    fileprivate var json: JSONValue {
        nameAndSchedule.adding("timezone", .string(timeZone))
            .adding("grace", .integer(Int(grace.components.seconds)))
            .adding("snapshots", snapshotsKept.map { JSONValue.integer($0) })
    }

    private var nameAndSchedule: JSONValue {
        switch schedule {
        case .allTime: ["name": .string(name), "every": .string("all_time")]
        case .cron(let expression): ["name": .string(name), "cron": .string(expression.text)]
        case .fixed(let from, let until):
            ["name": .string(name), "from": .string(from.description), "until": .string(until.description)]
        case .every(let cycle):
            [
                "name": .string(name), "every": word(cycle.period, DefinitionWords.periods),
                "count": .integer(cycle.count), "starting": .optional(cycle.anchor?.description),
                "at": .string(cycle.time.description), "weekday": word(cycle.weekday, DefinitionWords.weekdays),
                "day": .integer(cycle.day), "month": .integer(cycle.month),
            ]
        }
    }
}

func word<Value: Equatable>(_ value: Value, _ choices: [(String, Value)]) -> JSONValue {
    .optional(choices.first { $0.1 == value }?.0)
}

extension LeaderboardDescription {
    /// The definition, and the service's own data about the leaderboard.
    var json: JSONValue {
        JSONValue.object([JSONValue.Member("id", .string(key.id))] + definition.members)
            .adding("version", .integer(Int(definition.version)))
            .adding("entry_count", .integer(entryCount))
            .adding("created_at", .string(createdAt.description))
            .adding("updated_at", .string(updatedAt.description))
    }
}
