import NIOCore

/// Passes on where a server listens, unless its channel is closed again, because the node was stopping while it started.
func whenListening(_ body: @escaping @Sendable (_ address: String) -> Void) -> @Sendable (any Channel) -> Void {
    { if let address = $0.localAddress { body(address.text) } }
}

extension SocketAddress {
    /// `127.0.0.1:8080`, `[::1]:8080`
    var text: String {
        let host = ipAddress ?? "?"
        return "\(host.contains(":") ? "[\(host)]" : host):\(port ?? 0)"
    }
}
