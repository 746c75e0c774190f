internal import CThreads
internal import Glibc

/// What the operating system knows about its clock. Times are in milliseconds since 1970.
package enum HostClock {
    /// Changes when the machine restarts. Empty if unknown.
    package static let bootID = String(((try? TextFile.read("/proc/sys/kernel/random/boot_id")) ?? "").prefix(36))

    /// The time by NTP, or nil if the clock isn't known to be synchronized.
    package static func synchronizedTime(near now: Int64) -> Int64? {
        let seconds = laurel_synchronized_seconds()
        // systemd's ProtectClock forbids even reading the status, but timesyncd touches this file after each poll.
        let time = seconds < 0 ? modificationTime(of: "/run/systemd/timesync/synchronized") : seconds * 1000
        return time.flatMap { abs(now - $0) < 50_000 ? $0 : nil }
    }

    private static func modificationTime(of path: String) -> Int64? {
        var status = stat()
        return stat(path, &status) == 0 ? Int64(status.st_mtim.tv_sec) * 1000 : nil
    }
}
