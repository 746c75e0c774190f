import ArgumentParser

/// Options of commands whose tables have nodes. Scripts get numbers, which are unique and never change.
struct NameOptions: ParsableArguments, OutputOptions {
    @Flag(help: "Show nodes by their names. The default on a terminal.") var names = false
    @OptionGroup var admin: AdminOptions

    var json: Bool { admin.json }

    /// Numbers stay if the nodes can't be listed: the command itself has succeeded by then.
    func nodeNames(from client: AdminClient) async -> NodeNames {
        replacesNumbers ? await allNames(from: client) : NodeNames([])
    }

    var replacesNumbers: Bool { names || Output.isTerminal }

    func allNames(from client: AdminClient) async -> NodeNames {
        if json { return NodeNames([]) }
        do {
            return NodeNames(try await client.nodes())
        } catch {
            return NodeNames([])
        }
    }
}
