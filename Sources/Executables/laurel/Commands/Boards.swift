import ArgumentParser

struct Boards: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Leaderboards and their definitions: export, diff, apply, deleted, undelete, purge.",
        discussion: "These commands use the HTTP API, with a key of the project or with --project after laurel login.",
        subcommands: [
            Export.self, Diff.self, Apply.self, Clear.self, UndoClear.self, Deleted.self, Undelete.self, Purge.self,
        ])

    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Print the definitions of all leaderboards as JSON.")
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            try await Output.json(options.client().boardFile().json)
        }
    }

    struct Diff: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show what apply would change.",
            discussion: "A line with ! is a change that existing scores don't allow.")
        @Argument(help: "The file; - is standard input.") var file: String
        @Flag(help: "End with code 6 if there is a difference.") var check = false
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            let plan = try await BoardPlan(file, options.client())
            Output.say(plan.text)
            if check, !plan.isEmpty { throw Failure(.unsound, "The leaderboards differ from \(file).") }
        }
    }

    struct Apply: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create and change leaderboards until they are as the file says.",
            discussion: "Leaderboards that aren't in the file stay. If one change isn't possible, nothing is changed.")
        @Argument(help: "The file; - is standard input.") var file: String
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            let client = try options.client()
            let plan = try await BoardPlan(file, client)
            guard plan.isPossible else {
                throw Failure(
                    .refused,
                    "\(plan.text)\nNothing was changed, since existing scores don't allow the lines with !. laurel replays can rank them again by other rules."
                )
            }
            try await plan.carryOut(client)
            Output.say(plan.text)
        }
    }
}
