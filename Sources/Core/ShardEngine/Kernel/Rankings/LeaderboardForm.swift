import Leaderboards
import RankTrees

/// A definition and the rules derived from it. Shared by all leaderboards of a project with the same definition,
/// because it takes more memory than a few entries.
final class LeaderboardForm {
    let definition: LeaderboardDefinition
    let rules: BoardRules
    /// Whether there is a window of snapshots.
    let hasSnapshots: Bool
    /// Whether entries expire: a submission must be noted then.
    let expires: Bool
    let isTournament: Bool
    let hasRunRule: Bool
    let windowNames: [String]
    let columnNames: [String]
    let columnTypes: [Column.ValueType]
    /// Whether a column adds up, and so may overflow.
    let hasSums: Bool
    let hasLevels: Bool
    let rankingsOff: RankingsOff
    /// The indices of the dimensions that describe the player.
    let playerDimensions: [Int]
    /// By the index of the dimension. Nil if it takes any value.
    private let allowedValues: [Set<[UInt8]>?]

    init(_ definition: LeaderboardDefinition, limits: RankForest.Limits) {
        self.definition = definition
        rules = BoardRules(definition, limits: limits)
        hasSnapshots = definition.windows.contains { $0.snapshotsKept != nil }
        isTournament = definition.contest.tournament != nil
        hasRunRule = definition.contest.runs != nil
        windowNames = definition.windows.map(\.name)
        columnNames = definition.columns.map(\.name)
        columnTypes = definition.columns.map(\.type)
        hasSums = definition.columns.contains { $0.operator == .sum || $0.operator == .count }
        hasLevels = !definition.runDimensions.isEmpty
        rankingsOff = definition.contest.rankingsOff
        expires = definition.expiry.idleDays != nil
        playerDimensions = definition.dimensions.indices.filter {
            definition.describesPlayer(definition.dimensions[$0])
        }
        allowedValues = definition.dimensions.map {
            definition.allowedValues[$0].map { Set($0.map { Array($0.utf8) }) }
        }
    }

    func dimension(named name: some Sequence<UInt8>) -> Int? {
        definition.dimensions.firstIndex { name.elementsEqual($0.utf8) }
    }

    /// An empty value stands for none, which is always allowed.
    func allows(_ value: some Collection<UInt8>, dimension: Int) -> Bool {
        value.isEmpty || allowedValues[dimension]?.contains(Array(value)) != false
    }

    /// Not inlined, because the caller would copy the definition.
    @inline(never)
    func score(of submitted: Score) throws(ScoreError) -> Score { try definition.score(of: submitted) }
}
