import Formats
import Leaderboards

extension BuildRule {
    var json: JSONValue { ["refused": .strings(refused), "required": .boolean(isRequired)] }
}

extension Tournament {
    var json: JSONValue {
        var json: JSONValue = ["window": .string(window), "join_required": .boolean(needsJoining)]
        for (name, limit) in Self.limits { json = json.adding(name, .count(self[keyPath: limit])) }
        return json.adding("match", .optional(match)).adding("leagues", leagues?.json ?? .null)
            .adding("close_after_duration", closesAfterDuration ? .boolean(true) : nil)
    }
}

extension Leagues {
    var json: JSONValue {
        let json: JSONValue = [
            "names": .strings(names), "promote": .integer(promoted), "demote": .integer(demoted),
            "idle_seasons": .count(idleSeasons),
        ]
        return json.adding("min_score", minimumScore.map { JSONValue($0) })
    }
}

extension Reward {
    var json: JSONValue {
        let json: JSONValue = [
            "name": .string(name), "window": .string(window), "rank": .count(rank),
            "percent": millionths.map { .decimal(Double($0) / 10_000) } ?? .null, "league": .optional(league),
            "prize": prize?.withUnsafeBytes { try? JSONValue($0) } ?? .null,
        ]
        return json.adding("min_score", minimumScore.map { JSONValue($0) })
            .adding("dimension", dimension.map(JSONValue.string)).adding("value", value.map(JSONValue.string))
            .adding("standings", isForStandings ? .boolean(true) : nil)
            .adding("ranking", clans.map { _ in JSONValue.string(scope.name.text) })
    }
}

extension GroupRule {
    var json: JSONValue {
        [
            "dimension": .string(dimension), "score": word(isAverage, DefinitionWords.groupScores), "top": .count(top),
            "switching": word(switchesNextSeason, DefinitionWords.switchings),
        ]
    }
}

extension StandingsRule {
    var json: JSONValue {
        let json: JSONValue = ["dimension": .string(dimension), "by": word(points != nil, DefinitionWords.standings)]
        return json.adding("points", points.map { .array($0.map(JSONValue.count)) })
            .adding("best", bestCount.map(JSONValue.count)).adding(
                "levels", levels.isEmpty ? nil : .array(levels.map(\.json))
            )
            .adding("levels_first", ranksLevelsFirst ? nil : .boolean(false))
    }
}

extension LevelScoring {
    fileprivate var json: JSONValue {
        let json: JSONValue = ["value": .string(value), "weight": JSONValue(Thousandths.value(weight))]
        return json.adding("points", points.map { .array($0.map(JSONValue.count)) })
    }
}

extension RunRule {
    var json: JSONValue {
        let json: JSONValue = ["required": .boolean(isRequired), "seed": word(seed, DefinitionWords.seeds)]
        return json.adding("window", window.map(JSONValue.string)).adding("ticket_seconds", .count(ticketSeconds))
            .adding("verify", verification?.json)
            .adding("recordings", options.withholdsRecordings ? word(true, DefinitionWords.recordings) : nil)
            .adding("attempt", options.usesAttemptAtStart ? word(true, DefinitionWords.attempts) : nil)
            .adding("dimension", options.dimension.map(JSONValue.string))
            .adding("penalty_seconds", options.penaltySeconds > 0 ? .count(options.penaltySeconds) : nil)
    }
}

extension RunRule.Verification {
    fileprivate var json: JSONValue {
        [
            "by": word(verifier, DefinitionWords.verifiers), "top": topCount == nil ? .string("all") : .count(topCount),
            "wait_seconds": .count(waitSeconds),
        ]
    }
}

extension JSONValue {
    static func count(_ number: Int?) -> JSONValue { .optional(number.map(Int64.init)) }

    /// The object with an option that is shown only where it is set.
    func adding(_ name: String, _ value: JSONValue?) -> JSONValue {
        guard let value, case .object(let members) = self else { return self }
        return .object(members + [Member(name, value)])
    }
}
