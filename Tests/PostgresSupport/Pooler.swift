import Foundation
import TestSupport

/// A PgBouncer in front of a test server. Ends with this process, in whatever way that ends.
package final class Pooler: Sendable {
    package enum Mode: String, Sendable {
        case session, transaction
    }

    private static let program = "/usr/sbin/pgbouncer"

    private let port: Int
    private let process: ChildProcess

    package init(_ server: TestServer, _ mode: Mode) throws {
        let port = try freePort()
        let folder = "\(server.directory)/pooler-\(port)"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
        let settings = """
            [databases]
            * = host=\(server.directory) port=\(server.port)
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = \(port)
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = \(folder)/users
            pool_mode = \(mode.rawValue)

            """
        try settings.write(toFile: "\(folder)/settings", atomically: true, encoding: .utf8)
        try "\"\(TestServer.user)\" \"\(TestServer.password)\"\n".write(
            toFile: "\(folder)/users", atomically: true, encoding: .utf8)
        self.port = port
        process = try ChildProcess(TestServer.asOwner + [Self.program, "\(folder)/settings"])
        if process.output.line(containing: "process up") == nil {
            throw Failure("PgBouncer did not start: \(process.output.text)")
        }
    }

    deinit { process.end() }

    package func url(database: String) -> String {
        let secret = TestServer.password.addingPercentEncoding(withAllowedCharacters: .alphanumerics)!
        return "postgres://\(TestServer.user):\(secret)@127.0.0.1:\(port)/\(database)"
    }
}
