import ArgumentParser
import Formats
import Foundation

/// The days of a report.
struct DayOptions: ParsableArguments {
    @Option(help: "The first day, such as 2026-11-01.") var from: String?
    @Option(help: "The last day. Default: today.") var to: String?
    @Option(help: "How many days, instead of --from.") var days: Int?

    var query: [(String, String?)] { [("from", from), ("to", to), ("days", days.map { String($0) })] }
}

/// The form of a report: a table, CSV or JSON.
struct ReportOptions: ParsableArguments {
    @Flag(help: "Print CSV, for a spreadsheet.") var csv = false
    @OptionGroup var admin: AdminOptions

    func validate() throws {
        if csv, admin.json { throw ValidationError("Give --csv or --json, not both.") }
    }

    /// Asks for a report and prints it.
    func print(_ path: String, _ query: [(String, String?)], columns: String) async throws {
        try await admin.run { client in
            if csv { return Output.write(try await client.whole(path, query: query + [("format", "csv")])) }
            try admin.show(await client.send(.get, path, query: query), columns: columns)
        }
    }
}

/// An answer with the rows of a table.
struct Rows: Decodable, Sendable {
    var items: [[String: JSONValue]]
}

extension AdminOptions {
    func show(_ rows: Answer<Rows>, columns: String) throws {
        if json { return try Output.json(rows.document) }
        Output.say(Table(columns, rows.content.items).text)
    }
}

extension Table<[String: JSONValue]> {
    /// - Parameter names: of the columns, with spaces between
    init(_ names: String, _ rows: [[String: JSONValue]]) {
        let columns = names.split(separator: " ").map(String.init).map { name in
            Column<[String: JSONValue]>(name) { $0[name] }
        }
        self.init(columns: columns, items: rows)
    }
}
