import Logging
import NodeSettings
import NodeStorage

/// What every part of a node needs when it is opened.
struct StartContext: Sendable {
    let settings: Settings
    let directory: DataDirectory
    let console: Console
    let logger: Logger
}
