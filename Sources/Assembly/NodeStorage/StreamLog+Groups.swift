package import Logging
package import NATS
package import NodeSettings

extension StreamLog {
    /// Opens all log groups of a cluster.
    ///
    /// - Parameters:
    ///   - name: the cluster whose log it is
    ///   - originDomain: the JetStream domain that the log is mirrored from, if it is another region's
    ///   - shardCount: the number with which the cluster began; nil for a mirror
    package static func openGroups(
        _ cluster: ClusterSettings, name: String, originDomain: String?, shardCount: Int? = nil, _ logger: Logger,
        closing closer: inout Closer
    ) async throws -> [StreamLog] {
        let groups = try LogAccess(cluster).groups(cluster, name: name, shardCount: shardCount)
        var logs: [StreamLog] = []
        for (number, var options) in groups.enumerated() {
            options.originDomain = originDomain
            let log: StreamLog
            do {
                log = try await StreamLog.open(options, logger: logger) { notice in
                    if case .unproven = notice {
                        logger.warning("log group \(number): \(notice)")
                    } else {
                        logger.error("log group \(number): \(notice)")
                    }
                }
            } catch {
                throw StartError("the cluster's log can't be used: \(error)\(Self.advice(for: error))")
            }
            closer.add(closedByNode: true) { await log.close() }
            logs.append(log)
        }
        logger.info("NATS: the log of \(name) is open")
        return logs
    }

    /// The settings to look at, as a sentence to append. The log itself doesn't know their names.
    private static func advice(for error: any Error) -> String {
        guard let error = error as? StreamLogOpenError else { return "" }
        switch error {
        case .unreachable:
            return ". Check cluster-log, cluster-log-password and cluster-log-tls; log-level debug shows each attempt"
        case .unproven: return ". Check cluster-log-system-user and cluster-log-system-password"
        case .noStream:
            return ". Check cluster and cluster-log-groups; only a new cluster's first start needs cluster-log-create"
        case .drift(let fields) where fields.contains(where: { $0.hasPrefix("max_bytes") }):
            return ". The streams need a size limit: set their max_bytes to cluster-log-bytes"
        case .failed(let reason) where reason.contains("insufficient storage"):
            return ". Each server's max_file_store needs room for cluster-log-groups times cluster-log-bytes"
        default: return ""
        }
    }
}
