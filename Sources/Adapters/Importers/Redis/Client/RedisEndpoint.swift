import Foundation
import NIOCore
package import NIOSSL

/// The address of a server of the Redis protocol, with the credentials for it.
package struct RedisEndpoint: Sendable {
    private(set) var host: String
    private(set) var port: Int
    let database: Int
    let user: String
    let password: String?
    /// The variable or option that the password comes from.
    let passwordOrigin: String
    let tls: NIOSSLContext?
    /// The server's certificate must have this name or the server's IP address.
    private(set) var certifiedName: String?
    /// Told when the server stops responding, and when it is back.
    package var notify: @Sendable (String) -> Void = { _ in }
    /// Whether to give up on a server that doesn't respond.
    package var isInterrupted: @Sendable () -> Bool = { false }

    /// - Parameter tls: evaluated only for a `rediss://` address
    package init(
        _ address: String, password: String?, passwordOrigin: String = "REDISCLI_AUTH",
        tls: @autoclosure () throws -> TLSConfiguration = .makeClientConfiguration()
    ) throws {
        guard let url = URLComponents(string: address), ["redis", "rediss"].contains(url.scheme), url.password == nil,
            let host = url.host, !host.isEmpty, let port = UInt16(exactly: url.port ?? 6379),
            let database = url.path.count > 1 ? Int(url.path.dropFirst()) : 0
        else {
            throw RedisProblem(
                "An address is redis://[user@]host[:port][/database], or rediss://… for TLS. "
                    + "The password comes from \(passwordOrigin).")
        }
        self.host = host.trimmingCharacters(in: ["[", "]"])
        (self.port, self.database, self.user) = (Int(port), database, url.user ?? "default")
        (self.password, self.passwordOrigin) = (password, passwordOrigin)
        self.tls = try url.scheme == "rediss" ? tls().context() : nil
        certifiedName = (try? SocketAddress(ipAddress: self.host, port: 0)) == nil ? self.host : nil
    }

    var name: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }

    func checkInterruption() throws {
        if isInterrupted() { throw RedisProblem("Stopped while \(name) wasn't responding, so the copy isn't current.") }
    }

    /// Another node of the same cluster.
    func moved(to node: RedisClusterNode) -> RedisEndpoint {
        var other = self
        (other.host, other.port, other.certifiedName) = (node.host, node.port, node.hostname ?? certifiedName)
        return other
    }
}

extension TLSConfiguration {
    fileprivate func context() throws -> NIOSSLContext {
        var configuration = self
        configuration.minimumTLSVersion = .tlsv12
        do { return try NIOSSLContext(configuration: configuration) } catch {
            throw RedisProblem("The certificates can't be used: \(error)")
        }
    }
}
