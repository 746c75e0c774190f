internal import CThreads
internal import Glibc

/// The last log lines of a node that crashes, which name the requests in flight (`RequestInFlight`).
package enum CrashReport {
    /// Call it before any request. The lines look like the logger's, with today's offset from UTC.
    package static func install(label: String, node: String) {
        var (now, local) = (time(nil), tm())
        localtime_r(&now, &local)
        laurel_report_crashes("critical \(label): node=\(node) [CrashReport] ", local.tm_gmtoff)
    }
}
