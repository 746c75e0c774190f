internal import Glibc

/// systemd, or whatever else has started this process and speaks the protocol of sd_notify(3).
package enum ServiceManager {
    /// Ends the manager's wait for the start.
    ///
    /// - Parameter name: the value of `NOTIFY_SOCKET`: a path, or `@` and an abstract name
    /// - Returns: the reason if that has failed
    package static func reportReadiness(to name: String) -> String? { send("READY=1", to: name, flags: 0) }

    /// Resets the manager's watchdog timer, without waiting. Returns the reason if that has failed.
    package static func reportHealth(to name: String) -> String? {
        send("WATCHDOG=1", to: name, flags: Int32(MSG_DONTWAIT))
    }

    /// The manager's socket, if it expects `reportHealth` from this process.
    package static func watchdogSocket(in variables: [String: String]) -> String? {
        guard variables["WATCHDOG_USEC"] != nil, variables["WATCHDOG_PID"].map({ Int32($0) == getpid() }) ?? true else {
            return nil
        }
        return variables["NOTIFY_SOCKET"]
    }

    /// Stays open, so that a process that has run out of descriptors can still report.
    private static let descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)

    private static func send(_ text: String, to name: String, flags: Int32) -> String? {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        var path = Array(name.utf8)
        if name.hasPrefix("@") { path[0] = 0 }
        guard path.count <= MemoryLayout.size(ofValue: address.sun_path) else { return "the name is too long" }
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path) }
        let size = socklen_t(MemoryLayout<sa_family_t>.size + path.count)

        let message = Array(text.utf8)
        let sent = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                sendto(descriptor, message, message.count, flags, $0, size)
            }
        }
        return sent < 0 ? String(cString: strerror(errno)) : nil
    }
}
