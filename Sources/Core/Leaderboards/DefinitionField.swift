/// The fields of a definition, by their names in the API and in the order in which JSON has them.
///
/// This is the only list of them. JSON, merging and differences go through `allCases`, and forms take their names from it.
package enum DefinitionField: String, CaseIterable, Sendable {
    case title, columns, tie, windows, dimensions, expire
    case attachmentLimit = "max_attachment_bytes"
    case builds, tournament, rewards
    case claimHold = "hold_claims"
    case groups, standings, runs
    case mainRanking = "main_ranking"
    case rankingsOff = "rankings_off"
    case onlyDeclaredLevels = "only_declared_levels"

    /// A stored property of a definition.
    package struct Property {
        /// Its name within the field's object. Nil unless the field's members are set one by one.
        package let member: String?
        package let isEqual: (LeaderboardDefinition, LeaderboardDefinition) -> Bool
        package let copy: (_ from: LeaderboardDefinition, _ to: inout LeaderboardDefinition) -> Void

        fileprivate init<Value: Equatable>(
            _ path: WritableKeyPath<LeaderboardDefinition, Value>, _ member: String? = nil
        ) {
            self.member = member
            isEqual = { $0[keyPath: path] == $1[keyPath: path] }
            copy = { $1[keyPath: path] = $0[keyPath: path] }
        }
    }

    /// Where the field is stored.
    package var properties: [Property] {
        let expiry: WritableKeyPath<LeaderboardDefinition, Expiry> = \.expiry
        return switch self {
        case .title: [Property(\.title)]
        case .columns: [Property(\.columns), Property(\.notations)]
        case .tie: [Property(\.tie)]
        case .windows: [Property(\.windows)]
        case .dimensions: [Property(\.dimensions), Property(\.runDimensions), Property(\.allowedValues)]
        case .expire: Expiry.limits.map { Property(expiry.appending(path: $0.path), $0.name) }
        case .attachmentLimit: [Property(\.attachmentByteCountMax)]
        case .builds: [Property(\.contest.builds.refused), Property(\.contest.builds.isRequired)]
        case .tournament: [Property(\.contest.tournament)]
        case .rewards: [Property(\.contest.rewards)]
        case .claimHold: [Property(\.contest.claimHold)]
        case .groups: [Property(\.contest.groups)]
        case .standings: [Property(\.contest.standings)]
        case .runs: [Property(\.contest.runs)]
        case .mainRanking: [Property(\.contest.mainRanking)]
        case .rankingsOff: [Property(\.contest.rankingsOff)]
        case .onlyDeclaredLevels: [Property(\.contest.allowsOnlyDeclaredLevels)]
        }
    }

    /// Whether it decides which scores count or how they rank, so that a re-ranking shows its effect.
    package var decidesRankings: Bool { [.columns, .tie, .windows, .builds].contains(self) }
}

extension Expiry {
    /// The members of `expire`.
    package static var limits: [(name: String, path: WritableKeyPath<Expiry, Int?>)] {
        [("idle_days", \.idleDays), ("seasons_kept", \.seasonsKept), ("attachment_days", \.attachmentDays)]
    }
}
