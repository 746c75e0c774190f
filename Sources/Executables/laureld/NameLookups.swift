import NodeCalls
import ServiceLifecycle

/// Runs a node's lookups of display names.
struct NameLookups: Service {
    let directory: NameDirectory

    func run() async { await cancelWhenGracefulShutdown { await directory.runLookups() } }
}
