/// Collects the problems of a contest.
struct RuleCheck {
    let definition: LeaderboardDefinition
    var problems: [DefinitionProblem] = []

    mutating func fail(_ field: String, _ code: String, _ message: String) {
        problems.add(field, code, message)
    }

    mutating func expect(_ number: Int?, in range: ClosedRange<Int> = 1...1_000_000_000, at field: String) {
        guard let number, !range.contains(number) else { return }
        fail(field, "range", "The number must be from \(range.lowerBound) to \(range.upperBound).")
    }

    mutating func expectScore(_ value: Column.Value?, at field: String) {
        guard let value, let column = definition.columns.first, column.bits(of: value) == nil else { return }
        fail(field, "type", "The score doesn't match the type of the first column.")
    }

    mutating func expectName(_ name: String, at field: String) {
        if !definition.isName(name) {
            fail(field, "name", "A name must have 1 to 64 of the characters A-Z a-z 0-9 _ -.")
        }
    }

    mutating func expectDifferent(_ names: [String], at field: String) {
        if Set(names).count < names.count { fail(field, "duplicate", "A name occurs twice.") }
    }

    mutating func expectValues(of dimension: String, at field: String) {
        guard let values = definition.allowedValues[dimension]?.map({ Array($0.utf8) }) else { return }
        let countMax = LeaderboardDefinition.allowedValueCountMax
        let lengthMax = LeaderboardDefinition.dimensionValueByteCountMax
        let totalMax = LeaderboardDefinition.allowedValuesByteCountMax
        if definition.isCohort(dimension) {
            fail(field, "invalid_value", "The tournament assigns the values of this dimension.")
        } else if values.isEmpty || values.count > countMax {
            fail(field, "range", "List 1 to \(countMax) values, or leave the list out to allow any.")
        } else if values.contains(where: { $0.isEmpty || $0.count > lengthMax }) {
            fail(field, "range", "A value must have 1 to \(lengthMax) bytes.")
        } else if values.joined().contains(where: { $0 < 0x20 }) {
            fail(field, "invalid_value", "A listed value can't have control characters.")
        } else if Set(values).count < values.count {
            fail(field, "duplicate", "A value occurs twice.")
        } else if definition.allowedValues.values.joined().reduce(0, { $0 + $1.utf8.count }) > totalMax {
            fail(field, "too_long", "The values of all dimensions can have at most \(totalMax) bytes together.")
        }
    }

    mutating func expectWindow(_ name: String, at field: String) {
        if definition.windows.contains(where: { $0.name == name && $0.snapshotsKept == nil && $0.schedule != .allTime })
        {
            return
        }
        fail(
            field, "unknown_window", "It must be one of the leaderboard's windows, with seasons and without snapshots.")
    }

    mutating func expectDimension(_ name: String?, at field: String) {
        guard let name else { return }
        if !definition.describesPlayer(name) || definition.isCohort(name) {
            fail(field, "unknown_dimension", "It must be one of the leaderboard's dimensions that describe the player.")
        }
    }
}

extension LeaderboardDefinition {
    package func describesPlayer(_ dimension: String) -> Bool {
        dimensions.contains(dimension) && !runDimensions.contains(dimension)
    }
}
