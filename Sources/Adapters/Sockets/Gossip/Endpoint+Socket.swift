package import ClusterTopology
package import NIOCore

extension Endpoint {
    /// Nil for Unix sockets.
    package init?(_ address: SocketAddress) {
        // The kernel's layout: 4 bytes for family and port; with IPv6, 4 bytes of flow information; then the address.
        let place: Range<Int>
        switch address {
        case .v4: place = 4..<8
        case .v6: place = 8..<24
        case .unixDomainSocket: return nil
        }
        let bytes = unsafe address.withSockAddr { start, count in
            unsafe Array(UnsafeRawBufferPointer(start: start, count: count)[place])
        }
        let port = UInt16(address.port ?? 0)
        func number(_ bytes: ArraySlice<UInt8>) -> UInt64 { bytes.reduce(0) { $0 << 8 | UInt64($1) } }
        if bytes.count == 4 {
            self.init(ipv4: UInt32(number(bytes[...])), port: port)
        } else {
            self.init(high: number(bytes[..<8]), low: number(bytes[8...]), port: port)
        }
    }

    /// IPv4 addresses aren't mapped to IPv6.
    var socketAddress: SocketAddress {
        var bytes = ByteBuffer()
        if let ipv4 {
            bytes.writeInteger(ipv4)
        } else {
            bytes.writeInteger(high)
            bytes.writeInteger(low)
        }
        // Fails only for lengths other than 4 and 16.
        return try! SocketAddress(packedIPAddress: bytes, port: Int(port))
    }
}
