import NATS
import StoragePorts

extension Engine {
    /// The streams that `cluster-log-bytes` applies to.
    var resizableLogs: [any ResizableLog] {
        guard case .shared(let cluster, let mirrors, _) = self else { return [] }
        let mirrored: [StreamLog] = mirrors.logs.sorted { $0.key < $1.key }.flatMap(\.value)
        return cluster.logs + mirrored
    }
}
