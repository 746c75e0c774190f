package import ControlPlane
package import Formats
import Leaderboards
import UseCases

extension PublicBoard {
    static let countMax = 100

    package var json: JSONValue {
        settingsObject([
            "slug": .string(slug), "leaderboard": .string(leaderboard), "title": .optional(title),
            "window": .optional(window), "dimension": .optional(dimension), "colour": .optional(colour),
            "accent": .optional(accent), "rows": .integer(rows),
        ])
    }

    static func read(_ reader: ObjectReader, _ name: String) -> [PublicBoard] {
        let boards = (reader.elements(name, countMax: countMax) ?? []).compactMap { path, value in
            read(ObjectReader(value, at: path, reader.findings))
        }
        for (index, board) in boards.enumerated() where boards[..<index].contains(where: { $0.slug == board.slug }) {
            reader.findings.add("\(name)[\(index)].slug", .value, "The slug is given twice.")
        }
        return boards
    }

    private static func read(_ reader: ObjectReader) -> PublicBoard? {
        let slug = reader.text("slug", byteCount: 1...slugByteCountMax, required: true)
        if let slug, !isSlug(slug) {
            reader.findings.add(reader.field("slug"), .value, "A slug has the characters a-z 0-9 and -.")
        }
        let id = reader.text("leaderboard", byteCount: 1...128, required: true)
        if let id, !LeaderboardDefinition.isID(id.utf8) {
            reader.findings.add(reader.field("leaderboard"), .value, "Expected the id of a leaderboard.")
        }
        var board = PublicBoard(slug: slug ?? "", leaderboard: id ?? "")
        board.title = reader.name("title")
        board.window = reader.text("window", byteCount: 1...WindowDefinition.nameByteCountMax)
        board.dimension = reader.name("dimension")
        if board.dimension != nil, board.filter.map({ $0.dimension.isEmpty || $0.value.isEmpty }) ?? true {
            reader.findings.add(
                reader.field("dimension"), .value, "Expected a dimension and its value, such as country:NO.")
        }
        let rows = Int64(rowsAccepted.lowerBound)...Int64(rowsAccepted.upperBound)
        board.rows = reader.integer("rows", in: rows).map { Int($0) } ?? board.rows
        board.colour = colour(reader, "colour")
        board.accent = colour(reader, "accent")
        reader.end()
        return slug == nil || id == nil ? nil : board
    }

    private static func colour(_ reader: ObjectReader, _ name: String) -> String? {
        guard let text = reader.text(name, byteCount: 1...64) else { return nil }
        if isColour(text) { return text }
        reader.findings.add(reader.field(name), .value, "A colour is written as #0f3d2e.")
        return nil
    }
}
