package import BackupStorage
package import ControlPlane
package import EventHistories
import Leaderboards
import NodeCalls
package import NodeRuntime

/// The parts of a node that a continuous backup reads.
package struct ShippingSource: Sendable {
    let name: BackupManifest.Source
    let node: Node
    let logs: [ShippedLog]
    let origin: StoredOrigin
    let control: any ControlDeltaSource
    /// Where bases are assembled and verified.
    let scratch: BackupDirectory
    /// Tells this process from an earlier one, and from a clone.
    let writer = String(UInt64.random(in: 0...UInt64.max), radix: 16)
    package var history: (any HistoryChangeSource)?
    package var baseOptions = BackupTaking.Options()
    package var pepper: [UInt8]?
    package var isDiskNearlyFull: @Sendable () -> Bool = { false }

    package init(
        name: BackupManifest.Source, node: Node, logs: [ShippedLog], origin: StoredOrigin,
        control: any ControlDeltaSource, scratch: BackupDirectory
    ) {
        self.name = name
        self.node = node
        self.logs = logs
        self.origin = origin
        self.control = control
        self.scratch = scratch
    }

    var isCluster: Bool { name.cluster != nil }
    /// Milliseconds since 1970.
    var now: Int64 { SystemClock().now().milliseconds }

    func requireDatabase(of installation: Installation) async throws {
        guard try await control.creationTime() == installation.createdAt else { throw ShippingBreak.foreignDatabase }
    }

    /// The owner of the first shard ships for a cluster.
    func isResponsible() async -> Bool {
        guard isCluster else { return true }
        return await node.ownsFirstShard()
    }
}
