package import Admission
import AsyncHTTPClient
import Glibc
import NIOCore
import NIOPosix
import Synchronization

/// Resolves the hosts that tenants choose, for clients that must check an address before they connect to it.
package enum HostAddresses {
    /// How many addresses are tried for one request.
    package static let countMax = 5

    /// A lookup blocks its thread. Requests for one host share a lookup, so a dead name server leaves threads to others.
    private static let threads = {
        let pool = NIOThreadPool(numberOfThreads: 8)
        pool.start()
        return pool
    }()
    private static let lookups = Mutex<[String: EventLoopFuture<[IPAddress]>]>([:])

    /// All addresses of a host, by the machine's resolver.
    package static func resolve(_ host: String) async throws -> [IPAddress] {
        if let address = IPAddress(host) { return [address] }
        let lookup = lookups.withLock { running in
            if let lookup = running[host] { return lookup }
            let lookup = threads.runIfActive(eventLoop: MultiThreadedEventLoopGroup.singleton.any()) {
                defer { lookups.withLock { $0[host] = nil } }
                return lookUp(host)
            }
            running[host] = lookup
            return lookup
        }
        return try await lookup.get()
    }

    private static func lookUp(_ host: String) -> [IPAddress] {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, nil, &hints, &list) == 0 else { return [] }
        defer { freeaddrinfo(list) }
        var found: [IPAddress] = []
        var next = list
        while let entry = next {
            // Behind family and port; in version 6 behind the flow, too.
            let (start, count) = entry.pointee.ai_family == AF_INET ? (4, 4) : (8, 16)
            let bytes = UnsafeRawBufferPointer(start: entry.pointee.ai_addr, count: start + count)[start...]
            if let address = IPAddress(bytes: bytes), !found.contains(address) { found.append(address) }
            next = entry.pointee.ai_next
        }
        return found
    }

    /// The addresses to try, alternating between IPv4 and IPv6, since a whole family may be unreachable (RFC 8305).
    package static func candidates(among found: [IPAddress]) -> [IPAddress] {
        let families = [true, false].map { isSame in found.filter { ($0.isV4 == found[0].isV4) == isSame } }
        let alternating = (0..<countMax).flatMap { index in families.compactMap { $0.dropFirst(index).first } }
        return Array(alternating.prefix(countMax))
    }

    /// Tries the next target only if there was no connection, so a request isn't sent twice.
    ///
    /// - Parameter targets: one or more
    package static func firstReachable<Target, Value>(
        of targets: [Target], _ request: (Target) async throws -> Value
    ) async throws -> Value {
        for target in targets.dropLast() {
            do { return try await request(target) } catch { if !isConnectFailure(error) { throw error } }
        }
        return try await request(targets[targets.count - 1])
    }

    private static func isConnectFailure(_ error: any Error) -> Bool {
        switch error {
        case let error as HTTPClientError:
            [.connectTimeout, .tlsHandshakeTimeout, .getConnectionFromPoolTimeout].contains(error)
        case let error as IOError:
            [ECONNREFUSED, ENETUNREACH, EHOSTUNREACH, EADDRNOTAVAIL, EAFNOSUPPORT, EACCES, EPERM]
                .contains(error.errnoCode)
        default: error is NIOConnectionError
        }
    }
}
