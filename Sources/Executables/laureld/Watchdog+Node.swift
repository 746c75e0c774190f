import Foundation
import HostProcess
import Logging
import NodeRuntime
import Telemetry

extension Watchdog {
    /// Watches a node that has recovered, and pings systemd while it is healthy. systemd expects no pings before that.
    func watch(_ node: Node, logger: Logger) {
        let socket = ServiceManager.watchdogSocket(in: ProcessInfo.processInfo.environment)
        start(
            shards: { node.shardNumbers(on: $0) }, isExcused: { node.isReplayingLog },
            whileHealthy: {
                let failure = socket.flatMap { ServiceManager.reportHealth(to: $0) }
                guard let failure else { return RaisedFaults.clear("the watchdog") }
                let message = "The service manager's watchdog can't be reached: \(failure)."
                logger.raise(
                    Fault(.configuration, message, advice: "Check NOTIFY_SOCKET and the unit."), of: "the watchdog")
            })
    }
}
