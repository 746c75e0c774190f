/// Order of equal scores.
package enum TieRule: UInt8, Sendable, CaseIterable {
    /// The first to reach the score is ahead. Ranks are unique.
    case first = 0
    /// The last to reach the score is ahead. Ranks are unique.
    case last = 1
    /// Equal scores share a rank, and the next ranks are skipped: 1-1-3.
    case sharedWithGap = 2
    /// Equal scores share a rank, and no rank is skipped: 1-1-2.
    case sharedDense = 3
    /// In byte order of the members' names. Ranks are unique.
    case member = 4
}

/// Identifies a leaderboard by its project and an id chosen by the tenant.
package struct LeaderboardKey: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let project: String
    package let id: String

    package init(project: String, id: String) {
        self.project = project
        self.id = id
    }

    /// Compares bytes. Swift considers texts equal that look the same, such as é as one character or two, but the shard
    /// of a key depends on its bytes.
    package static func == (left: LeaderboardKey, right: LeaderboardKey) -> Bool {
        left.id.hasSameBytes(as: right.id) && left.project == right.project
    }

    /// Hashing the id as a string would normalize it first, which is slow for value stores and hidden keys: they aren't ASCII.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(project)
        var id = id
        id.withUTF8 { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
    }

    package static func < (left: LeaderboardKey, right: LeaderboardKey) -> Bool {
        left.project == right.project
            ? left.id.utf8.lexicographicallyPrecedes(right.id.utf8) : left.project < right.project
    }
    package var description: String { "\(project)/\(id)" }
}

extension String {
    fileprivate func hasSameBytes(as other: String) -> Bool {
        guard utf8.count == other.utf8.count else { return false }
        let isEqual = utf8.withContiguousStorageIfAvailable { bytes in
            other.utf8.withContiguousStorageIfAvailable { bytes.elementsEqual($0) }
        }
        return isEqual.flatMap { $0 } ?? utf8.elementsEqual(other.utf8)
    }
}

/// Definition of a leaderboard by its tenant: how scores are compared and combined, and which boards a submission
/// updates.
///
/// A leaderboard always has an all-time board, and one for each of its `windows`. Every board has an overall ranking,
/// and one for each value of each dimension.
package struct LeaderboardDefinition: Hashable, Sendable {
    package var columns: [Column]
    package var tie: TieRule
    package var windows: [WindowDefinition]
    /// Attributes with separate rankings: of the player, such as `country`, which applies to all their entries, or of
    /// the run.
    package var dimensions: [String]
    /// The dimensions that describe the run, such as `car`: each value has entries of its own.
    package var runDimensions: Set<String>
    /// The values that new scores and memberships may have, for the dimensions that list them.
    package var allowedValues: [String: [String]] = [:]
    /// Nil for `attachmentByteCountLimit`.
    package var attachmentByteCountMax: Int?
    package var expiry: Expiry
    package var contest = Contest()
    /// The name that people see in place of the id.
    package var title: String?
    /// By column index.
    package var notations: [Int: Notation] = [:]
    /// How far the test clock is ahead of the real one. Only `Shard.setClock` changes it.
    package var clockOffsetMilliseconds: Int64 = 0
    /// 1 at creation, incremented with each change.
    package var version: UInt32

    package init(
        columns: [Column], tie: TieRule = .first, windows: [WindowDefinition] = [], dimensions: [String] = [],
        runDimensions: Set<String> = [], expiry: Expiry = Expiry(), version: UInt32 = 1
    ) {
        self.columns = columns
        self.tie = tie
        self.windows = windows
        self.dimensions = dimensions
        self.runDimensions = runDimensions
        self.expiry = expiry
        self.version = version
    }

    package static let windowCountMax = 8
    package static let dimensionCountMax = 4
    package static let nameByteCountMax = 64
    package static let idByteCountMax = 128
    /// Maximum length of a member's name in bytes.
    package static let userByteCountMax = 255
    /// Maximum length of a dimension's value in UTF-8.
    package static let dimensionValueByteCountMax = 64
    package static let metadataByteCountMax = 1024
    package static let attachmentByteCountLimit = 1 << 20
    /// Maximum number of values that one dimension lists.
    package static let allowedValueCountMax = 1000
    /// Maximum length of all listed values together. A definition must fit into a log record several times.
    package static let allowedValuesByteCountMax = 16 << 10

    /// Whether it lists values or limits attachments, which needs log revision 3.
    package var restrictsScores: Bool { !allowedValues.isEmpty || attachmentByteCountMax != nil }

    /// The time of the leaderboard's clock at a real time. Scores and seasons go by it.
    package func time(at now: Timestamp) -> Timestamp {
        Timestamp(milliseconds: now.milliseconds &+ clockOffsetMilliseconds)
    }

    /// The real time at which its clock shows `time`.
    package func realTime(of time: Timestamp) -> Timestamp {
        Timestamp(milliseconds: time.milliseconds &- clockOffsetMilliseconds)
    }

    /// Whether equal scores have equal ranks.
    package var sharesRanks: Bool { tie == .sharedWithGap || tie == .sharedDense }
}

extension LeaderboardDefinition {
    /// All problems of the definition.
    package func problems() -> [DefinitionProblem] {
        var check = RuleCheck(definition: self)
        if columns.isEmpty || columns.count > Score.columnCountMax {
            check.fail("columns", "column_count", "A leaderboard must have 1 to \(Score.columnCountMax) columns.")
        }
        for (index, column) in columns.enumerated() {
            check.expectName(column.name, at: "columns[\(index)].name")
            if columns[..<index].contains(where: { $0.name == column.name }) {
                check.fail("columns[\(index)].name", "duplicate", "Another column has the same name.")
            }
            for case (let name, let bound?) in [("min", column.minimum), ("max", column.maximum)]
            where column.bits(of: bound) == nil {
                check.fail("columns[\(index)].\(name)", "type", "The bound doesn't match the column's type.")
            }
            check.expect(column.decimals, in: 0...Column.decimalsMax, at: "columns[\(index)].decimals")
            if column.decimals != nil, column.type != .decimal {
                check.fail("columns[\(index)].decimals", "type", "Only a column of type decimal has decimals.")
            }
            if column.boundsAreEmpty {
                check.fail("columns[\(index)].min", "range", "The minimum is greater than the maximum.")
            }
        }
        if windows.count > Self.windowCountMax {
            check.fail("windows", "window_count", "A leaderboard can have at most \(Self.windowCountMax) windows.")
        }
        for (index, window) in windows.enumerated() {
            check.problems += window.problems(at: "windows[\(index)]")
            if windows[..<index].contains(where: { $0.name == window.name }) {
                check.fail("windows[\(index)].name", "duplicate", "Another window has the same name.")
            }
        }
        if dimensions.count > Self.dimensionCountMax {
            check.fail(
                "dimensions", "dimension_count", "A leaderboard can have at most \(Self.dimensionCountMax) dimensions.")
        }
        for (index, dimension) in dimensions.enumerated() {
            check.expectName(dimension, at: "dimensions[\(index)]")
            if dimensions[..<index].contains(dimension) {
                check.fail("dimensions[\(index)]", "duplicate", "Another dimension has the same name.")
            }
            check.expectValues(of: dimension, at: "dimensions[\(index)].values")
        }
        check.expect(attachmentByteCountMax, in: 0...Self.attachmentByteCountLimit, at: "max_attachment_bytes")
        return check.problems + expiry.problems() + contest.problems(in: self) + displayProblems()
    }

    func isName(_ name: String) -> Bool {
        (1...Self.nameByteCountMax).contains(name.utf8.count) && name.utf8.allSatisfy(\.isNameByte)
    }

    /// Whether `id` is valid for a leaderboard: 1 to 128 of the characters `A-Z a-z 0-9 _ - . :`.
    package static func isID(_ id: some Collection<UInt8>) -> Bool {
        (1...idByteCountMax).contains(id.count) && id.allSatisfy { $0.isIDByte }
    }
}

extension Column {
    fileprivate var boundsAreEmpty: Bool {
        guard let minimum, let maximum, let low = bits(of: minimum), let high = bits(of: maximum) else { return false }
        return magnitude(ofBits: high) < magnitude(ofBits: low)
    }
}

extension LeaderboardKey {
    /// Ends the id of a project whose keys all lie in one shard (docs/decisions/0048). No other id can have a `~`.
    package static let togetherEnding = "~redis"

    package var liesTogether: Bool { project.utf8.reversed().starts(with: Self.togetherEnding.utf8.reversed()) }
}
