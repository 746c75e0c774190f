import LocalStorage
import NodeRuntime
import NodeSettings
import NodeStorage
import Telemetry

extension DiskReserve {
    /// Nil in a cluster.
    static func open(_ context: StartContext, _ checkpoints: RocksDBCheckpointStore) -> DiskReserve? {
        guard context.settings.cluster.name == nil else { return nil }
        let file = ReserveFile(in: context.directory.path, checkpoints: checkpoints)
        let reserve = DiskReserve(file, segmentBytes: context.settings.logSegmentBytes)
        reserve.refill()
        let fault = Fault(
            .disk, "The disk is full, so this node accepts only deletions.",
            advice: "Enlarge the disk, or delete and purge a leaderboard or a project.")
        context.checks.add { reserve.isDiskFull ? [fault] : [] }
        return reserve
    }
}
