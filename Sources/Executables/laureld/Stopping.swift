import BackupArchives
import NodeSettings
import NIOCore
import Foundation
import HostProcess
import ServiceLifecycle
import Synchronization

/// Bounds the time that a node takes to stop.
///
/// Services stop one after the other, servers first. Requests in progress get two thirds of the time; then their connections are closed,
/// so that the node can still write its last checkpoint. If a service hangs, waiting for a disk or a database, the process exits at the end
/// of the time. Nothing is lost: everything acknowledged is in the log.
final class StopDeadline: Sendable {
    private let seconds: Int
    private let state = Mutex(State())

    private struct State {
        /// When connections are closed. Nil until the node is told to stop.
        var cut: ContinuousClock.Instant?
        /// Why the node stops by itself. Nil if it was told to stop.
        var failure: String?
    }

    init(seconds: Int) { self.seconds = seconds }

    /// Starts as the last service, and is therefore the first to be stopped.
    ///
    /// - Parameter leave: what the node does while all its services still run
    func service(beginningWith leave: @escaping @Sendable () async -> Void) -> any Service {
        NamedService(description: "the deadline for stopping") {
            try? await gracefulShutdown()
            self.begin()
            await leave()
        }
    }

    private func begin() {
        state.withLock { $0.cut = ContinuousClock.now + .seconds(seconds) * 2 / 3 }
        // A second ^C ends the process at once.
        signal(SIGINT, SIG_DFL)
        // A thread, since a hanging service may block all tasks.
        let end = max(seconds, Self.secondsMin)
        Thread.detachNewThread {
            Thread.sleep(forTimeInterval: 1)
            StandardStreams.output.say(
                "Laurel is stopping: requests in progress have up to \(self.seconds) s. ^C ends it at once.")
            Thread.sleep(forTimeInterval: Double(end - 1))
            self.endProcess(after: end)
        }
    }

    /// Less time could interrupt a stop that is nearly done.
    private static let secondsMin = 5

    private func endProcess(after seconds: Int) -> Never {
        let failure = state.withLock { $0.failure }
        if let failure { StandardStreams.errors.say("Error: \(failure)") }
        StandardStreams.errors.say(
            "Laurel did not stop within \(seconds) s and was terminated. Everything acknowledged is in the log.")
        StandardStreams.flush(within: 0.1)
        _exit(failure == nil ? 0 : 1)
    }

    /// A server that is cancelled when the time for its requests is over, and says in one sentence why it can't listen.
    ///
    /// Addresses are checked before anything is opened, but another program may take one in the meantime.
    func listener(_ server: any Service, for setting: String, _ settings: Settings) -> any Service {
        let address = settings.listeningAddresses.first { $0.setting == setting }
        return NamedService(description: "the listener \(setting)") {
            do { try await self.runUntilCut(server) } catch let error as IOError {
                guard let address else { throw error }
                throw StartError(address.meaning(of: error.errnoCode))
            }
        }
    }

    private func runUntilCut(_ server: any Service) async throws {
        // A cancelled server may throw. That error is dropped.
        try await runWatched({ try await server.run() }) {
            try await gracefulShutdown()
            // It was set before this service was stopped.
            if let cut = self.state.withLock({ $0.cut }) { try await Task.sleep(until: cut) }
        }
    }

    /// A service whose failure stops all others, and is reported as the reason.
    func noting(_ service: any Service) -> any Service {
        NamedService(description: "\(service)") {
            do { try await service.run() } catch {
                self.state.withLock { $0.failure = "\(error)" }
                throw error
            }
        }
    }
}
