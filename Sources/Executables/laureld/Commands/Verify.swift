import ArgumentParser
import NodeStorage

/// `laureld verify`: checks every record, every hash chain and every checkpoint of a node that isn't running.
struct Verify: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Check every record, hash chain and checkpoint of a node that isn't running.")

    @OptionGroup var options: CommonOptions

    func run() throws {
        let settings = try options.settings()
        let isSound = try runBlocking {
            try await DataDirectory(existing: settings).verify(settings, say: Console().say)
        }
        if !isSound { throw ExitCode(1) }
    }
}
