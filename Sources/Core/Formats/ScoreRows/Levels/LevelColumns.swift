import Leaderboards

/// Where the rows for one leaderboard have their levels: in columns, or in an option.
struct LevelColumns: Sendable {
    /// The run dimensions. For a new leaderboard, those that it will get.
    let dimensions: [String]
    let columns: [(name: String, index: Int)]
    /// The level of all rows.
    let fixed: RowLevel?
    /// A row needs a value for one of these, unless there are none.
    let needed: [String]
    let known: [RowLevel: BoardShape.Level]

    /// Headings that usually stand above levels.
    static let usualNames = [
        "level", "levelid", "levelname", "track", "trackid", "trackname", "map", "mapid", "mapname", "stage", "round",
        "race", "course", "circuit", "grandprix", "song", "mission",
    ]

    /// - Parameter found: the columns of all dimensions
    init(
        among found: [(name: String, index: Int)], chosen: String?, _ headings: Headings, _ options: ImportOptions,
        for board: BoardShape?
    ) throws(ImportProblem) {
        let guessed = found.map(\.name).filter {
            $0 == chosen || options.level != .absent && Self.usualNames.contains(Headings.key($0))
        }
        let present = board?.levelDimensions ?? guessed
        var fixed: RowLevel?
        if case .named(let text)? = options.level { fixed = try Self.level(text, among: present, isNew: board == nil) }
        let added = [fixed?.dimension].compactMap { $0 }.filter { !present.contains($0) }
        let columns = found.filter { present.contains($0.name) }
        let needed = options.level == .absent ? [] : board?.standingsDimension.map { [$0] } ?? present + added
        (dimensions, self.columns, self.fixed, self.needed) = (present + added, columns, fixed, needed)
        known = board?.levels ?? [:]
        guard let name = needed.first else { return }
        if needed.contains(where: { $0 == fixed?.dimension || columns.map(\.name).contains($0) }) { return }
        throw ImportProblem.chooseLevelColumn(then: " " + headings.list).prefixed(
            "The leaderboard has levels, and no column is named \(quoted(name)). ")
    }

    /// The column that the options name, with the dimension that it fills.
    static func chosen(in headings: Headings, _ options: ImportOptions, for board: BoardShape?) throws(ImportProblem)
        -> (name: String, index: Int)?
    {
        guard let heading = options.levelColumn else { return nil }
        let index = try headings.column(heading)
        guard let own = board?.levelDimensions else { return (name(from: headings.names[index]), index) }
        guard let first = own.first else { throw .noLevels }
        return (own.first { Headings.key($0) == Headings.key(heading) } ?? first, index)
    }

    var isEmpty: Bool { dimensions.isEmpty }

    func levels(of row: [Cell]) -> [RowLevel] {
        let named = columns.compactMap { column in
            row.text(at: column.index).map { RowLevel(dimension: column.name, value: $0) }
        }
        guard let fixed, !named.contains(where: { $0.dimension == fixed.dimension }) else { return named }
        return named + [fixed]
    }

    /// Reads `alps` and `track:alps`. A level's own name may have a colon too.
    private static func level(_ text: String, among dimensions: [String], isNew: Bool) throws(ImportProblem) -> RowLevel
    {
        let start = String(text.prefix { $0 != ":" })
        let isQualified = start != text && (dimensions.contains(start) || isNew && name(from: start) == start)
        guard let dimension = isQualified ? start : dimensions.first ?? (isNew ? "level" : nil) else { throw .noLevels }
        let value = isQualified ? String(text.dropFirst(start.count + 1)) : text
        let limit = LeaderboardDefinition.dimensionValueByteCountMax
        guard 1...limit ~= value.utf8.count, !Array(value.utf8).withUnsafeBytes(containsControl) else {
            throw ImportProblem("The level isn't 1 to \(limit) bytes without control characters.", code: .invalidName)
        }
        return RowLevel(dimension: dimension, value: value)
    }

    /// A dimension's name: `Grand Prix` becomes `grand_prix`.
    private static func name(from heading: String) -> String {
        let name = heading.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: "_")
        let isValid = name.first?.isLetter == true && name.allSatisfy(\.isASCII)
        return isValid && name.utf8.count <= LeaderboardDefinition.nameByteCountMax ? name : "level"
    }
}
