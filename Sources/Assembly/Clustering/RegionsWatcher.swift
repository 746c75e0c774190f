package import ClusterTopology
import Foundation
import HostProcess
import Jobs
package import Logging
import NIOPosix
import NodeSettings
import ServiceLifecycle
import Synchronization
import Telemetry

/// Reads the file of regions every few seconds and applies the changes that don't need a restart.
///
/// A file with a mistake, or one that moves the homes of leaderboards, is rejected as a whole: the previous map stays in force, and the
/// reason is logged once.
package final class RegionsWatcher: Service {
    private let path: String
    private let logger: Logger
    private let changed: @Sendable (RegionMap) -> Void
    private let state: Mutex<State>

    private struct State {
        var map: RegionMap
        /// The text that was read last. Nil before the first time, and if the file can't be read.
        var text: String?
        var refusal: String?
    }

    /// - Parameters:
    ///   - map: the one that is in force at the start
    ///   - changed: called with each new map
    package init(
        _ path: String, _ map: RegionMap, logger: Logger,
        changed: @escaping @Sendable (RegionMap) -> Void
    ) {
        self.path = path
        self.logger = logger
        self.changed = changed
        state = Mutex(State(map: map))
    }

    /// The map in force.
    package var map: RegionMap { state.withLock { $0.map } }
    /// Why the current file was rejected. Nil if it is in force.
    package var refusal: String? { state.withLock { $0.refusal } }

    package func run() async {
        await PeriodicJob("reloading the regions file", every: .seconds(2), state: (), logger: logger) { _ in
            // Reading may block.
            try await NIOThreadPool.singleton.runIfActive { self.check() }
        }.run()
    }

    private func check() {
        let text = try? TextFile.read(path)
        let (map, hasChanged) = state.withLock { state in
            // A missing file is reported once, too.
            let hasChanged = text == nil ? state.text != nil || state.refusal == nil : text != state.text
            state.text = text
            return (state.map, hasChanged)
        }
        guard hasChanged else { return }
        do {
            guard let text else { throw StartError("regions-file: \(path) can't be read") }
            let next = try RegionsFile.parse(text, path: path)
            let obstacles = map.obstacles(to: next)
            guard obstacles.isEmpty else {
                throw StartError(
                    (["regions-file: \(path) has changes that need a restart"] + obstacles.map { "  \($0)" })
                        .joined(separator: "\n"))
            }
            accept(next, insteadOf: map)
        } catch {
            let reason = "\(error)".replacing("\n ", with: ";")
            state.withLock { $0.refusal = reason }
            logger.raise(
                Fault(.configuration, "\(reason); the previous regions stay in force.", advice: "Correct the file."),
                of: path)
        }
    }

    private func accept(_ next: RegionMap, insteadOf map: RegionMap) {
        let wasRefused = state.withLock { state in
            defer { (state.map, state.refusal) = (next, nil) }
            return state.refusal != nil
        }
        RaisedFaults.clear(path)
        let changes = map.changes(to: next)
        guard !changes.isEmpty else {
            if wasRefused { logger.notice("regions-file: \(path) matches the regions in force again") }
            return
        }
        changed(next)
        logger.notice("regions-file: changed: \(changes.joined(separator: "; "))")
    }
}
