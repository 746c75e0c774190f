import Foundation
import HostProcess
import Logging
import NodeRuntime
import Synchronization

extension Watchdog {
    /// Watches a node that has recovered, and pings systemd while it is healthy. systemd expects no pings before that.
    func watch(_ node: Node, logger: Logger) {
        let socket = ServiceManager.watchdogSocket(in: ProcessInfo.processInfo.environment)
        let hasFailed = Atomic(false)
        start(
            shards: { node.shardNumbers(on: $0) }, isExcused: { node.isReplayingLog },
            whileHealthy: {
                let failure = socket.flatMap { ServiceManager.reportHealth(to: $0) }
                if !hasFailed.exchange(failure != nil, ordering: .relaxed), let failure {
                    logger.warning("the service manager's watchdog can't be reached: \(failure)")
                }
            })
    }
}
