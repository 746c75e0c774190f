import ArgumentParser

/// The accounts with which members sign in to the dashboard.
extension Members {
    struct Account: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show how a member signs in to the dashboard.")
        @Argument(help: "The id of the member.") var member: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(
                .get, "members/\(escaped(member))/account", show: ["exists", "verified", "password", "second_factor"])
        }
    }

    struct Sessions: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List a member's dashboard sessions.")
        @Argument(help: "The id of the member.") var member: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.list(
                "members/\(escaped(member))/sessions", query: [],
                show: ["id", "address", "created_at", "last_used_at", "user_agent"])
        }
    }

    struct SignOut: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "End a member's dashboard sessions. Their tokens stay valid.")
        @Argument(help: "The id of the member.") var member: String
        @Option(help: "The id of one session. Default: all of them.") var session: String?
        @OptionGroup var options: AdminOptions

        func validate() throws {
            if session?.isEmpty == true { throw ValidationError("--session needs the id of a session.") }
        }

        func run() async throws {
            guard let session else {
                return try await options.send(.delete, "members/\(escaped(member))/sessions", show: ["ended"])
            }
            try await options.send(.delete, "members/\(escaped(member))/sessions/\(escaped(session))", show: ["ended"])
        }
    }

    struct Recover: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Print a single-use link that resets a member's password and second factor.",
            discussion: "Only the operator can do this. Confirm the person's identity before you pass the link on.")
        @Argument(help: "The id of the member.") var member: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.send(.post, "members/\(escaped(member))/recover", show: ["email", "url", "expires_at"])
        }
    }
}
