import Logging
import NodeSettings
import NodeStorage
import Telemetry

/// What every part of a node needs when it is opened.
final class StartContext: Sendable {
    let settings: Settings
    let directory: DataDirectory
    let console: Console
    let logger: Logger
    let checks = HealthChecks()

    init(settings: Settings, directory: DataDirectory, console: Console, logger: Logger) {
        self.settings = settings
        self.directory = directory
        self.console = console
        self.logger = logger
    }
}
