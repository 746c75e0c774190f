package import ClusterTopology
internal import Dispatch
internal import Glibc
internal import NIOCore

extension Endpoint {
    /// The addresses that a name has now, in the order that the system prefers. Empty if it has none.
    package static func all(named host: String, port: Int) async -> [Endpoint] {
        // The system's resolver blocks, for seconds if its servers are silent.
        await withCheckedContinuation { continuation in
            DispatchQueue(label: "resolver").async { continuation.resume(returning: resolve(host, port)) }
        }
    }

    private static func resolve(_ host: String, _ port: Int) -> [Endpoint] {
        var hints = unsafe addrinfo()
        unsafe hints.ai_socktype = Int32(SOCK_DGRAM.rawValue)
        var found: UnsafeMutablePointer<addrinfo>?
        guard unsafe getaddrinfo(host, String(port), &hints, &found) == 0, let found = unsafe found else { return [] }
        defer { unsafe freeaddrinfo(found) }
        return unsafe sequence(first: found) { unsafe $0.pointee.ai_next }.compactMap { entry in
            let address = unsafe UnsafeRawPointer(entry.pointee.ai_addr!)
            switch unsafe entry.pointee.ai_family {
            case AF_INET: return unsafe Endpoint(SocketAddress(address.loadUnaligned(as: sockaddr_in.self)))
            case AF_INET6: return unsafe Endpoint(SocketAddress(address.loadUnaligned(as: sockaddr_in6.self)))
            default: return nil
            }
        }
    }

    /// The address without the port, as text.
    package var host: String { socketAddress.ipAddress ?? "" }

    /// Whether a socket that listens here can send to another endpoint. One on `::` has both families.
    package func reaches(_ other: Endpoint) -> Bool { (high, low) == (0, 0) || (ipv4 == nil) == (other.ipv4 == nil) }
}
