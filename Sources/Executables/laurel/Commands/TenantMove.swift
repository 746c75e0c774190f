import ArgumentParser
import Formats

extension Tenants {
    struct Move: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Move a tenant to a pool of dedicated nodes, or back, while it serves. Can be run again.",
            discussion: "The first move gives the tenant shards of its own, which it keeps.")
        @Argument(help: "The id of the tenant.") var tenant: String
        @Option(help: "The cluster-pool setting of the nodes, or none for the shared nodes.") var pool: String
        @Flag(help: "Check whether it is possible, and change nothing.") var dryRun = false
        @OptionGroup var waiting: WaitOptions
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let client = try options.client()
            let body = JSONValue.members(("pool", .string(pool)), ("dry_run", dryRun ? .boolean(true) : nil))
            let patience = Patience(seconds: waiting.timeout)
            var progress = Progress()
            defer { progress.end() }
            func order() async throws -> JSONValue {
                try await client.send(.put, "tenants/\(escaped(tenant))/pool", body: body, expecting: "pool")
            }
            var answer = try await order()
            while !answer[flag: "done"], !dryRun, !waiting.noWait {
                progress.show(text(of: answer))
                try await patience.wait(for: "Moving the tenant")
                // A project that was created at the moment of the order needs another one.
                let isComplete = answer[list: "shared_projects"].isEmpty
                answer = try await isComplete ? client.send(.get, "tenants/\(escaped(tenant))/pool") : order()
                guard answer[text: "pool"] == pool else {
                    throw Failure(.conflict, "Another order has moved the tenant to \(nodes(of: answer)).")
                }
            }
            progress.end()
            let plan = "Tenant \(tenant) can move to \(nodes(of: answer))."
            try options.show(answer, text: dryRun && !answer[flag: "done"] ? plan : text(of: answer))
        }
    }

    struct Pool: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show which nodes serve a tenant.")
        @Argument(help: "The id of the tenant.") var tenant: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            let answer = try await options.client().send(.get, "tenants/\(escaped(tenant))/pool", expecting: "pool")
            try options.show(answer, text: text(of: answer))
        }
    }
}

private func nodes(of placement: JSONValue) -> String {
    placement[text: "pool"] == "none" ? "the shared nodes" : "pool \(placement[cell: "pool"])"
}

private func text(of placement: JSONValue) -> String {
    let (tenant, shared) = (placement[cell: "tenant"], placement[texts: "shared_projects"])
    if placement[flag: "done"] { return "Tenant \(tenant) is on \(nodes(of: placement))." }
    let arrived = "\(placement[cell: "arrived"]) of its \(placement[list: "shards"].count) shards"
    let rest = shared.isEmpty ? "" : " Still in shared shards: \(shared.joined(separator: ", "))."
    return "Tenant \(tenant) has \(arrived) on \(nodes(of: placement)).\(rest)"
}
