import Foundation
import HostProcess
import NIOCore
import NodeCalls
import ServiceLifecycle
import Synchronization

/// Prints `Laurel is ready.`, and tells systemd, once the node serves and all its servers listen.
///
/// The servers listen before the node has recovered, so that probes get an answer during a long recovery.
struct ReadyAnnouncement: Service, CustomStringConvertible {
    /// Counts the servers that have begun to listen.
    final class Listeners: Sendable {
        private let value = Mutex(0)

        var count: Int { value.withLock { $0 } }

        func counting(after body: @escaping @Sendable (String) -> Void) -> @Sendable (any Channel) -> Void {
            whenListening { address in
                body(address)
                self.value.withLock { $0 += 1 }
            }
        }
    }

    let service: AnyNodeService
    let listeners: Listeners
    let serverCount: Int
    let console: Console
    let whenReady: @Sendable () -> Void

    /// Appears in the log instead of the properties.
    var description: String { "the announcement of readiness" }

    func run() async {
        await cancelWhenGracefulShutdown {
            while (try? await Task.sleep(for: .milliseconds(10))) != nil {
                let standing = await service.readiness()
                guard listeners.count == serverCount, standing == .ready || standing.isSuperseded else { continue }
                return announce(standing)
            }
        }
        // A service that ends stops the node.
        try? await gracefulShutdown()
    }

    /// systemd would restart a replaced node for ever if it got no word.
    private func announce(_ standing: Readiness) {
        if let socket = ProcessInfo.processInfo.environment["NOTIFY_SOCKET"], !socket.isEmpty,
            let reason = ServiceManager.reportReadiness(to: socket)
        {
            console.say("Can't notify the service manager at \(socket) that Laurel is ready: \(reason)")
        }
        whenReady()
        console.say(standing == .ready ? "Laurel is ready." : "Laurel has started, but is \(standing.text).")
    }
}
