import Glibc
import HostProcess
import NodeCalls
import NodeSettings
import Sockets
import Synchronization
import Telemetry

/// Reads a node's disk space, memory and certificates, for metrics and health checks alike. Its methods block.
/// The thresholds are those of the alerts.
final class MachineMonitor: Sendable {
    private static let hour = Duration.seconds(3600)

    private let settings: Settings
    private let diskPath: String
    private let diskUsage = Mutex(CounterHistory(span: MachineMonitor.hour))

    init(_ settings: Settings, diskPath: String) {
        self.settings = settings
        self.diskPath = diskPath
    }

    func metrics() -> [MetricFamily] {
        let disk = disk
        return [
            MetricFamily(.logBytes, by: "log", [("disk", disk?.used)]),
            MetricFamily(.logLimit, by: "log", [("disk", disk?.limit)]),
            MetricFamily(.memoryLimit, memoryLimit.map { Double($0.byteCount) }),
            MetricFamily(.certificateEnd, by: "setting", expiries.map { ($0.setting, Double($0.time)) }),
        ]
    }

    func faults(at uptime: Duration) -> [Fault] {
        [diskFault(at: uptime), memoryFault].compactMap(\.self) + certificateFaults
    }

    private var disk: (used: Double, limit: Double)? {
        var status = statvfs()
        guard statvfs(diskPath, &status) == 0 else { return nil }
        let used = Double(status.f_blocks - status.f_bfree) * Double(status.f_frsize)
        return (used, used + Double(status.f_bavail) * Double(status.f_frsize))
    }

    private func diskFault(at uptime: Duration) -> Fault? {
        guard let (used, limit) = disk else { return nil }
        let (growth, time) = diskUsage.withLock { history in
            history.add([used], at: uptime)
            return history.increase(within: Self.hour)
        }
        let fillsSoon = time >= .seconds(300) && growth[0] * 4 * (Self.hour / time) > limit - used
        guard used > limit * (fillsSoon ? 0.8 : 0.9) else { return nil }
        let outlook = fillsSoon ? ", and will fill within four hours" : ""
        return Fault(
            .disk, "The disk of \(diskPath) is \(Int(used * 100 / limit))% full\(outlook).",
            advice: "Free some space or enlarge the disk. A full disk stops writes.")
    }

    /// Read each time, since a container can be resized while it runs.
    private var memoryLimit: MemoryLimit? { MemoryLimit.find { try? TextFile.read($0) } }

    private var memoryFault: Fault? {
        let used = ProcessMemory.residentBytes
        guard let limit = memoryLimit, used > limit.byteCount / 10 * 9 else { return nil }
        let owner = limit.source == .machine ? "the machine's" : "its control group's"
        return Fault(
            .memory, "The node uses \(used >> 20) MiB of \(owner) \(limit.byteCount >> 20) MiB.",
            advice: "Add memory, or lower memory-bytes-max and restart. At the limit, the kernel kills the node.")
    }

    private var expiries: [(setting: String, time: Int)] {
        let cluster = settings.cluster
        let files = [
            ("tls-certificate", settings.tlsCertificate), ("cluster-certificate", cluster.certificate),
            ("cluster-authority", cluster.authority), ("cluster-log-certificate", cluster.logCertificate),
        ]
        return files.compactMap { setting, file in file.flatMap(expiry(ofCertificates:)).map { (setting, $0) } }
    }

    private var certificateFaults: [Fault] {
        let now = time(nil)
        return expiries.compactMap { setting, end in
            let days = (end - now) / 86_400
            guard days < 14 else { return nil }
            let state = end < now ? "has expired" : "expires in \(days) \(days == 1 ? "day" : "days")"
            return Fault(
                .certificates, "The \(setting) \(state).",
                advice: "Replace the file. The node needs no restart, except for cluster-log-certificate.")
        }
    }
}
