import CEpoll
internal import Glibc

/// TCP connections as file descriptors.
enum Socket {
    /// Connects and waits for the result. `source` is one of this machine's IPv4 addresses.
    static func connect(_ target: Target, from source: String? = nil) throws(HarnessError) -> Int32 {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(target.host, "\(target.port)", &hints, &list) == 0, let first = list else {
            throw HarnessError("unknown host \(target.host)")
        }
        defer { freeaddrinfo(list) }
        var candidate: UnsafeMutablePointer<addrinfo>? = first
        var problem = ""
        while let address = candidate {
            let type = Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue)
            let socket =
                if let source { try bound(to: source).socket } else { Glibc.socket(address.pointee.ai_family, type, 0) }
            if socket >= 0 {
                if Glibc.connect(socket, address.pointee.ai_addr, address.pointee.ai_addrlen) == 0 {
                    var one: Int32 = 1
                    let size = socklen_t(MemoryLayout<Int32>.size)
                    setsockopt(socket, Int32(IPPROTO_TCP), TCP_NODELAY, &one, size)
                    return socket
                }
                problem = systemError()
                close(socket)
            } else {
                problem = systemError()
            }
            candidate = address.pointee.ai_next
        }
        throw HarnessError("can't connect to \(target.address): \(problem)")
    }

    static func makeNonblocking(_ socket: Int32) {
        _ = fcntl(socket, F_SETFL, O_NONBLOCK)
    }

    static func setTimeout(_ socket: Int32, seconds: Int) {
        var limit = timeval(tv_sec: seconds, tv_usec: 0)
        setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
        setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &limit, socklen_t(MemoryLayout<timeval>.size))
    }

    /// A port of this machine that was free at the time of the call.
    static func freePort() throws(HarnessError) -> Int {
        let (socket, port) = try bound(to: "127.0.0.1")
        close(socket)
        return port
    }

    /// A socket on a free port of one of this machine's IPv4 addresses.
    static func bound(to host: String) throws(HarnessError) -> (socket: Int32, port: Int) {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        guard inet_pton(AF_INET, host, &address.sin_addr) == 1 else {
            throw HarnessError("'\(host)' isn't an IPv4 address")
        }
        let socket = Glibc.socket(AF_INET, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isBound = withUnsafeMutablePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket, $0, length) == 0 && getsockname(socket, $0, &length) == 0
            }
        }
        guard isBound else {
            defer { close(socket) }
            throw HarnessError("no free port on \(host): \(systemError())")
        }
        return (socket, Int(UInt16(bigEndian: address.sin_port)))
    }
}

/// Nanoseconds of the monotonic clock.
@inline(__always)
func monotonicNanoseconds() -> Int64 { laurel_monotonic_nanoseconds() }
