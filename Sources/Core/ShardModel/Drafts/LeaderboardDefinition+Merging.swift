package import Leaderboards

extension LeaderboardDefinition {
    /// A three-way merge: this definition with the changes from `base` to `draft`. Its own changes since `base` win.
    package func merging(_ draft: LeaderboardDefinition, since base: LeaderboardDefinition) -> LeaderboardDefinition {
        var merged = self
        for property in DefinitionField.allCases.flatMap(\.properties) where property.isEqual(self, base) {
            property.copy(draft, &merged)
        }
        // The rest merges more finely where both sides have changed a field.
        (merged.columns, merged.tie) = (draft.columns, draft.tie)
        for (index, (own, old)) in zip(columns, base.columns).enumerated() {
            if own.minimum != old.minimum { merged.columns[index].minimum = own.minimum }
            if own.maximum != old.maximum { merged.columns[index].maximum = own.maximum }
        }
        merged.windows = windows.merging(draft.windows, since: base.windows, by: \.name)
        merged.contest.groups = contest.groups.merging(
            draft.contest.groups, since: base.contest.groups, by: \.dimension)
        merged.contest.builds.refused = contest.builds.refused.merging(
            draft.contest.builds.refused, since: base.contest.builds.refused, by: \.self)
        for dimension in dimensions where allowedValues[dimension] == base.allowedValues[dimension] {
            merged.allowedValues[dimension] = draft.allowedValues[dimension]
        }
        if let own = contest.tournament, let new = draft.contest.tournament, let old = base.contest.tournament {
            merged.contest.tournament = own.merging(new, since: old)
        }
        return merged
    }

    /// The API's names of the fields that differ without showing in a comparison of rankings.
    package func otherFieldsChanged(by new: LeaderboardDefinition) -> [String] {
        DefinitionField.allCases.flatMap { field -> [String] in
            if field == .builds {
                return contest.builds.isRequired == new.contest.builds.isRequired ? [] : [field.rawValue]
            }
            guard field == .columns else {
                return field.decidesRankings || field.properties.allSatisfy { $0.isEqual(self, new) }
                    ? [] : [field.rawValue]
            }
            let hasFormats = notations.compactMapValues(\.format) == new.notations.compactMapValues(\.format)
            let hasUnits = notations.compactMapValues(\.unit) == new.notations.compactMapValues(\.unit)
            return (hasFormats ? [] : ["format"]) + (hasUnits ? [] : ["unit"])
        }
    }

    /// The names of the windows that only one definition has, or whose seasons differ.
    package func windowsRebuilt(by other: LeaderboardDefinition) -> Set<String> {
        Set((windows + other.windows).map(\.name)).filter { name in
            let (own, new) = (windows.first { $0.name == name }, other.windows.first { $0.name == name })
            return own?.schedule != new?.schedule || own?.timeZone != new?.timeZone
        }
    }
}

extension Tournament {
    fileprivate func merging(_ draft: Tournament, since base: Tournament) -> Tournament {
        if self == base { return draft }
        var merged = self
        func take<Value: Equatable>(_ path: WritableKeyPath<Tournament, Value>) {
            if self[keyPath: path] == base[keyPath: path] { merged[keyPath: path] = draft[keyPath: path] }
        }
        for limit in Self.limits { take(limit.path) }
        take(\.window)
        take(\.needsJoining)
        take(\.closesAfterDuration)
        take(\.match)
        take(\.leagues)
        return merged
    }
}

extension Array where Element: Equatable {
    fileprivate func merging(_ draft: Self, since base: Self, by name: (Element) -> String) -> Self {
        if self == base { return draft }
        let added = draft.map(name).filter { !map(name).contains($0) }
        return (map(name) + added).compactMap { wanted in
            let own = first { name($0) == wanted }
            return own == base.first { name($0) == wanted } ? draft.first { name($0) == wanted } : own
        }
    }
}
