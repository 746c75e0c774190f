package import Admission
import Glibc

/// The machine's resolver. libcurl's own would hide the addresses from the policy, and block when a request is cancelled.
package enum HostAddresses {
    /// All addresses of a host, or none if the lookup fails. Blocks the calling thread.
    package static func resolve(_ host: String) -> [IPAddress] {
        var hints = unsafe addrinfo()
        unsafe hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard unsafe getaddrinfo(host, nil, &hints, &list) == 0 else { return [] }
        defer { unsafe freeaddrinfo(list) }
        var found: [IPAddress] = []
        var next = unsafe list
        while let entry = unsafe next?.pointee {
            // The address follows the family, the port and, in IPv6, the flow label.
            let (start, count) = unsafe entry.ai_family == AF_INET ? (4, 4) : (8, 16)
            let bytes = unsafe Array(UnsafeRawBufferPointer(start: entry.ai_addr, count: start + count))
            if let address = IPAddress(bytes: bytes[start...]), !found.contains(address) { found.append(address) }
            unsafe next = entry.ai_next
        }
        return found
    }
}
