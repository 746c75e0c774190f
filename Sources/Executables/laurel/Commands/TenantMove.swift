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
            try await options.run { client in
                let body = JSONValue.members(("pool", .string(pool)), ("dry_run", dryRun ? .boolean(true) : nil))
                let patience = Patience(seconds: waiting.timeout)
                var progress = Progress()
                defer { progress.end() }
                func order() async throws -> Answer<TenantPool> {
                    try await client.send(.put, "tenants/\(escaped(tenant))/pool", body: body)
                }
                var answer = try await order()
                while !answer.content.done, !dryRun, !waiting.noWait {
                    progress.show(answer.content.text)
                    try await patience.wait(for: "Moving the tenant")
                    // A project that was created at the moment of the order needs another one.
                    let isComplete = answer.content.sharedProjects.isEmpty
                    answer = try await isComplete ? client.send(.get, "tenants/\(escaped(tenant))/pool") : order()
                    guard answer.content.pool == pool else {
                        throw Failure(.conflict, "Another order has moved the tenant to \(answer.content.nodes).")
                    }
                }
                progress.end()
                if options.json { return try Output.json(answer.document) }
                let isPlan = dryRun && !answer.content.done
                Output.say(isPlan ? "Tenant \(tenant) can move to \(answer.content.nodes)." : answer.content.text)
            }
        }
    }

    struct Pool: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show which nodes serve a tenant.")
        @Argument(help: "The id of the tenant.") var tenant: String
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                let answer: Answer<TenantPool> = try await client.send(.get, "tenants/\(escaped(tenant))/pool")
                if options.json { return try Output.json(answer.document) }
                Output.say(answer.content.text)
            }
        }
    }
}

private struct TenantPool: Decodable, Sendable {
    var tenant: String
    var pool: String
    var shards: [Int]
    var arrived: Int
    var sharedProjects: [String]
    var done: Bool

    var nodes: String { pool == "none" ? "the shared nodes" : "pool \(pool)" }

    var text: String {
        if done { return "Tenant \(tenant) is on \(nodes)." }
        let rest = sharedProjects.isEmpty ? "" : " Still in shared shards: \(sharedProjects.joined(separator: ", "))."
        return "Tenant \(tenant) has \(arrived) of its \(shards.count) shards on \(nodes).\(rest)"
    }
}
