internal import Formats
internal import Leaderboards
internal import ShardModel

/// Events as rows of CSV (RFC 4180), for spreadsheets.
package enum EventTable {
    /// After these, the rest of an event's data is left out: a table has the same columns for all types.
    private static let columns = [
        "score", "previous_score", "rank", "previous_rank", "window", "season", "accepted", "hidden",
    ]

    private static func dataColumns(_ withName: Bool) -> [String] { withName ? columns + ["name"] : columns }

    /// The first line.
    package static func header(withNames: Bool, withLevels: Bool) -> String {
        let names = ["id", "type", "timestamp", "leaderboard", "user"] + dataColumns(withNames)
        return names.joined(separator: ",") + (withLevels ? ",level\r\n" : "\r\n")
    }

    package static func row(_ event: EventDocument, withName: Bool, withLevel: Bool) -> String {
        let details = event.parsedDetails
        var cells =
            [
                event.id, event.type.name, event.at.description, TableCell.text(event.leaderboard),
                TableCell.text(event.user ?? ""),
            ]
            + dataColumns(withName).map { name in cell(details?[name] ?? details?[name + "s"]) }
        if withLevel { cells.append(event.type.isOnLevels ? level(in: details) : "") }
        return cells.joined(separator: ",") + "\r\n"
    }

    private static func level(in details: JSONValue?) -> String {
        guard case .string(let dimension)? = details?["dimension"], case .string(let value)? = details?["value"] else {
            return details?["standings"] == nil ? "" : "overall"
        }
        return TableCell.text("\(dimension):\(value)")
    }

    private static func cell(_ value: JSONValue?) -> String {
        switch value {
        case nil, .null?: ""
        case .string(let string)?: TableCell.text(string)
        case let value?: TableCell.quoted(value.description)
        }
    }
}
