import ArgumentParser
import Formats

extension Backup {
    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the state of the continuous backup. Exit code 0 if it is current, 6 if not.")
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let answer: Answer<BackupReport> = try await client.send(.get, "backup/status")
                let report = answer.content
                if options.json { try Output.json(answer.document) } else { Output.say(report.text) }
                if report.state == "off" {
                    throw Failure(.unsound, "There is no continuous backup. The setting `backup` turns it on.")
                }
                if report.state != "ok" {
                    throw Failure(.unsound, report.problems.map { Output.printable($0) }.joined(separator: "\n"))
                }
            }
        }
    }
}

struct BackupReport: Decodable, Sendable {
    var state: String
    var location: String?
    var encrypted: Bool
    var ageSeconds: Int?
    var restorableFrom: String?
    var restorableUntil: String?
    var lastBase: String?
    var lastVerification: String?
    var problems: [String]

    var text: String {
        guard let location else { return "state  \(state)" }
        let age = ageSeconds.map { "\($0) s" }
        return """
            state              \(state)
            location           \(Output.printable(location))
            encrypted          \(encrypted ? "yes" : "no")
            age                \(age ?? "-")
            restorable from    \(restorableFrom ?? "-")
            restorable until   \(restorableUntil ?? "-")
            last base          \(lastBase ?? "-")
            last verification  \(lastVerification ?? "-")
            """
    }
}
