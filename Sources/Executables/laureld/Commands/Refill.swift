import ArgumentParser
import BackupTools
import HostProcess
import BackupFiles

/// `laureld refill`: adds the events that the history lacks. `laurel feed refill` runs it.
struct Refill: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Add the events that the history lacks, from a backup. See docs/build/events.md.",
        discussion: "With the settings of a node, which may be running.")

    @Option(name: .customLong("from"), help: "Directory of the backup.", transform: LocalPath.checked)
    var backup: String
    @OptionGroup var options: CommonOptions

    func run() throws {
        let settings = try options.settings()
        let isComplete = try runBlocking {
            try await HistoryRefill.run(from: BackupDirectory(backup), settings: settings, say: Console().say)
        }
        if !isComplete { throw ExitCode(1) }
    }
}
