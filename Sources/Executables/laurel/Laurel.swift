import ArgumentParser
import Foundation
import HostProcess

/// Administers a Laurel node from the command line, as a client of its admin API.
@main
struct Laurel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "laurel", abstract: "Administer a Laurel node: its tenants, its cluster, and backups.",
        discussion: """
            It uses the node's admin API (laureld --admin). The token of the operator or a member comes from --token @FILE, \
            from LAUREL_TOKEN or LAUREL_OPERATOR_TOKEN, or from operator.key in ./laurel-data or /var/lib/laurel. \
            For a hosted studio, start with laurel login.

            Exit codes: 0 done, 1 refused, 2 wrong usage, 3 not found, 4 conflict, 5 unreachable or unavailable, \
            6 problems found, 7 done, but the result could not be written.
            """,
        version: Release.description,
        subcommands: invoked.map { [$0] } ?? commands)

    /// The command that the first argument names. ArgumentParser's searches take quadratic time in the size of its tree.
    private static var invoked: (any ParsableCommand.Type)? {
        let words = CommandLine.arguments.dropFirst()
        // A completion script covers all commands.
        guard !words.contains(where: { $0.hasPrefix("--generate-completion") }) else { return nil }
        // `_commandName` searches all conformances several times for each type, so the likely one is asked first.
        let likely = commands.filter { "\($0)".lowercased() == words.first }
        return (likely + commands).first { $0._commandName == words.first }
    }

    private static let commands: [any ParsableCommand.Type] = [
        Login.self, Logout.self, Tenants.self, Projects.self, Members.self, Invitations.self,
        Keys.self, Plans.self, Limits.self, Settings.self, Filter.self,
        Refusals.self, Protection.self, Offers.self, Subscriptions.self,
        Analytics.self, Usage.self, Prices.self, Statements.self, Budgets.self, Audit.self, Anomalies.self,
        Cluster.self, Nodes.self, Shards.self, Regions.self, Log.self,
        Checkpoint.self, Feed.self, CatchUpCommand.self, Boards.self, Replays.self, Seasons.self, Tournament.self,
        Rewards.self,
        Results.self,
        LevelsCommand.self, AdjustmentsCommand.self, Groups.self, Clock.self, Fill.self, Submit.self, Attachments.self,
        Receipt.self,
        Import.self,
        CopyRedis.self, Export.self,
        Sets.self, Reviews.self, Strikes.self, Players.self, FriendsCommand.self, CirclesCommand.self,
        RunsCommand.self, DeviceKeys.self, Webhooks.self,
        Databases.self, Backup.self, Restore.self, RestorePart.self,
        Migrate.self, Dashboard.self, OwnToken.self, Health.self, Doctor.self, SlowLog.self, Size.self,
    ]

    static func main() async {
        StandardStreams.secure()
        do {
            var command = try parseAsRoot()
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
            try Output.check()
        } catch let failure as Failure {
            Output.complain(failure.description)
            Glibc.exit(failure.code.rawValue)
        } catch  where exitCode(for: error) == .success {
            // Help, the version, a completion script.
            exit(withError: error)
        } catch {
            Output.complain(fullMessage(for: error))
            Glibc.exit(Failure.Code.usage.rawValue)
        }
    }
}

/// Why a command failed.
struct Failure: Error, CustomStringConvertible {
    var code: Code
    var description: String
    /// A rate limit was reached.
    var isLimited = false
    /// The code of the node's problem document, if there was one.
    var problemCode: String?

    init(_ code: Code, _ description: String) {
        self.code = code
        self.description = description
    }

    init(problems: [String]) { self.init(.unsound, problems.map(Output.printable).joined(separator: "\n")) }

    static let nothingToChange = Failure(.usage, "There is nothing to change.")

    /// The exit codes, which docs/reference/cli.md lists.
    enum Code: Int32 {
        case refused = 1
        case usage = 2
        case notFound = 3
        case conflict = 4
        case unavailable = 5
        /// A check has found problems.
        case unsound = 6
        /// Done, but the result could not be written.
        case unwritten = 7
    }
}
