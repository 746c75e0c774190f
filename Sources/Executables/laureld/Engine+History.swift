import BackupTools
import Clustering
import LocalStorage
import NATS
import NodeRuntime
import SQLDatabases
import StoragePorts

extension Engine {
    /// The source of backups of the history while this node serves.
    func historyOrigin(_ history: SQLHistory, _ node: Node) -> HistoryOrigin {
        switch self {
        case .alone(let log): HistoryOrigin(history, logs: [log], node: node)
        case .shared(let cluster, _, _): HistoryOrigin(history, logs: cluster.logs, node: node)
        }
    }
}
