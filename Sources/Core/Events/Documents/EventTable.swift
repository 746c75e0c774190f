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
    package static func header(withNames: Bool) -> String {
        (["id", "type", "timestamp", "leaderboard", "user"] + dataColumns(withNames)).joined(separator: ",") + "\r\n"
    }

    package static func row(_ event: EventDocument, withName: Bool) -> String {
        let details = event.parsedDetails
        let cells =
            [
                event.id, event.type.name, event.at.description, TableCell.text(event.leaderboard),
                TableCell.text(event.user ?? ""),
            ]
            + dataColumns(withName).map { name in cell(details?[name] ?? details?[name + "s"]) }
        return cells.joined(separator: ",") + "\r\n"
    }

    private static func cell(_ value: JSONValue?) -> String {
        switch value {
        case nil, .null?: ""
        case .string(let string)?: TableCell.text(string)
        case let value?: TableCell.quoted(value.description)
        }
    }
}
