import ArgumentParser
import HostProcess
import BackupFiles
import ControlPlane
import Feeds
import Logging
import SQLDatabases
import Tenancy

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
        let backup = BackupDirectory(backup)
        let manifest = try backup.existingManifest()
        let directory = try DataDirectory(existing: settings)
        let isComplete = try runBlocking {
            try await Closer.closing { closer in
                let history = try await OpenHistory.store(settings, in: directory)
                closer.add { await history.close() }
                let control = try await OpenControlPlane.store(settings, in: directory)
                closer.add { await control.close() }
                let projects = AccessDirectory(store: control, logger: Logger(label: "laurel"))
                try await projects.refresh()
                return try await HistoryRefill(backup, manifest, history, projects).run()
            }
        }
        if !isComplete { throw ExitCode(1) }
    }
}
