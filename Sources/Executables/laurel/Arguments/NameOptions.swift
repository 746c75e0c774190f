import ArgumentParser

/// Options of commands whose tables have nodes. Scripts get numbers, which are unique and never change.
struct NameOptions: ParsableArguments, OutputOptions {
    @Flag(help: "Show nodes by their names. The default on a terminal.") var names = false
    @OptionGroup var admin: AdminOptions

    var json: Bool { admin.json }

    /// Numbers stay if the nodes can't be listed: the command itself has succeeded by then.
    func nodeNames(from client: AdminClient) async -> NodeNames {
        guard !json, names || Output.isTerminal else { return NodeNames([]) }
        do {
            return NodeNames(try await client.nodes())
        } catch {
            return NodeNames([])
        }
    }
}
