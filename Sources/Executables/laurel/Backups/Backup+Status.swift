import ArgumentParser
import Formats

extension Backup {
    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the state of the continuous backup. Exit code 0 if it is current, 6 if not.")
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let report = try await options.client().send(.get, "backup/status", expecting: "state")
            let fields = report[text: "location"] == nil ? ["state"] : Self.fields
            try options.show(report, text: Table.lines(of: report, fields, suffix: ""))
            switch report[text: "state"] {
            case "ok": break
            case "off" where report[flag: "copy"]:
                throw Failure(.unsound, "This installation is a copy, so it has no continuous backup.")
            case "off": throw Failure(.unsound, "There is no continuous backup. The setting `backup` turns it on.")
            default: throw Failure(problems: report[texts: "problems"])
            }
        }

        private static let fields: [Column] = [
            "state", "location", "encrypted", Column("age", "age_seconds", unit: "s"), "restorable_from",
            "restorable_until", "last_base", "last_verification",
        ]
    }
}
