import ArgumentParser

extension Projects {
    struct Deleted: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the deleted projects that can be brought back.")
        @Option(help: "The id of the tenant.") var tenant: String?
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.list(
                "deleted-projects", query: [("tenant", tenant)],
                show: ["id", "tenant", "name", "deleted_at", "expires_at"])
        }
    }

    struct Undelete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Bring back a deleted project. Its keys work again.")
        @Argument(help: "The id of the project.") var project: String
        @OptionGroup var options: ChangeOptions

        func run() async throws {
            try await options.send(
                .post, "projects/\(escaped(project))/undelete", show: Projects.fields + ["unpublished"])
        }
    }

    struct Purge: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Remove the data of a deleted project permanently.")
        @Argument(help: "The id of the project.") var project: String
        @OptionGroup var confirmation: Confirmation
        @OptionGroup var options: ChangeOptions

        func run() async throws {
            try confirmation.check("This purges project \(project).")
            try await options.send(.post, "projects/\(escaped(project))/purge", show: Projects.fields)
        }
    }
}

extension Tenants {
    struct Undelete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Bring back a deleted tenant and the projects that were deleted with it.")
        @Argument(help: "The id of the tenant.") var tenant: String
        @OptionGroup var options: ChangeOptions

        func run() async throws {
            try await options.send(.post, "tenants/\(escaped(tenant))/undelete", show: Tenants.fields + ["unpublished"])
        }
    }
}
