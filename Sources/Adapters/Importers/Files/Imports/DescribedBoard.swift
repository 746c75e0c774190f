package import Formats
import Leaderboards

/// What imports and exports need to know of a leaderboard, from the HTTP API.
package struct DescribedBoard: Decodable, Sendable {
    package struct Column: Decodable, Sendable {
        let name: String
        package let type: String
        let `operator`: String
        package let order: String
        let format: String?
        let min: Double?
        let max: Double?
    }

    package struct Window: Decodable, Sendable {
        package let name: String
        package let snapshots: Int?
    }

    private struct Dimension: Decodable {
        let name: String
        let isOfRun: Bool

        private struct Fields: Decodable {
            let name: String
            let of: String?
        }

        init(from decoder: any Decoder) throws {
            let fields = try? Fields(from: decoder)
            name = try fields?.name ?? String(from: decoder)
            isOfRun = fields?.of == "run"
        }
    }

    struct Standings: Decodable {
        let dimension: String?
        let points: [Double]?
    }

    private enum CodingKeys: CodingKey {
        case columns, windows, entryCount, createdAt, tie, standings, version, dimensions, tournament
    }

    private struct Contest: Decodable {
        let cohortSize: Int?
    }

    package let columns: [Column]
    package let windows: [Window]?
    package let entryCount: Int
    package let createdAt: String
    let tie: String?
    let standings: Standings?
    private let version: Int
    private let dimensions: [Dimension]?
    private let tournament: Contest?
    /// From the list of levels, which is another request.
    package var levels: [RowLevel: BoardShape.Level] = [:]

    /// A sorted set of the Redis protocol, which has no definition.
    package var isPlainSet: Bool { version == 0 }
    package var dimensionNames: [String] { (dimensions ?? []).map(\.name) }
    package var runDimensions: [String] { (dimensions ?? []).filter(\.isOfRun).map(\.name) }

    package func has(operator name: String) -> Bool { columns.contains { $0.operator == name } }

    package var shape: BoardShape {
        var shape = BoardShape(
            columns: columns.map {
                .init(
                    name: $0.name, format: $0.format.flatMap(Notation.Format.init(rawValue:)),
                    isAscending: $0.order == "asc", isCount: $0.operator == "count")
            },
            dimensions: dimensionNames.filter {
                $0 != Tournament.cohortDimension || tournament?.cohortSize == nil
            }, runDimensions: Set(runDimensions), standingsDimension: standings?.dimension)
        shape.levels = levels
        return shape
    }
}

extension DescribedBoard {
    private static let runCountMax = 100_000

    /// The submissions that must follow an exported entry, because a `count` column counts each as 1.
    func furtherRuns(of entry: ScoreRow) throws -> (run: ScoreRow, count: Int)? {
        guard entry.scores.count == columns.count, let index = columns.firstIndex(where: { $0.operator == "count" })
        else { return nil }
        guard let count = Int(exactly: entry.scores.value(index).double), 1...Self.runCountMax ~= count else {
            throw ImportProblem("The count isn't a whole number from 1 to \(Self.runCountMax).")
        }
        if count == 1 { return nil }
        var values = columns.indices.map(entry.scores.value)
        for (index, column) in columns.enumerated()
        where column.operator != "count" && (entry.operator ?? column.operator) == "sum" {
            // The node would refuse some of the runs, and count the others.
            let (sum, lowest, highest) = (
                entry.scores.value(index).double, column.min ?? -.infinity, column.max ?? .infinity
            )
            guard lowest <= Swift.min(sum, 0), Swift.max(sum, 0) <= highest else {
                throw ImportProblem("Remove the bounds of the column \(quoted(column.name)) until the import is done.")
            }
            values[index] = .integer(0)
        }
        var run = entry
        run.scores = Score(values)
        return (run, count - 1)
    }
}
