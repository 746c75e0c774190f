import Foundation
import Synchronization
import Testing

@testable package import SQLDatabases
import TestSupport

/// A Postgres of the tests' own: made in a temporary directory, on a port of its own, with TLS and without mercy for
/// connections that lack it.
///
/// If this process ends in whatever way, so does the server.
package final class TestServer: Sendable {
    /// For tests that leave it as it is. Each has a database of its own.
    package static let shared = Task { try TestServer() }

    package let directory: String
    package let port: Int
    private let process = Mutex<ChildProcess?>(nil)

    package static let user = "laurel"
    package static let password = "s3cret'\\ &%/word"
    /// `password` as Postgres stores it (RFC 5803), but with 1 iteration: each connection would compute all 4,096.
    private static let verifier =
        "SCRAM-SHA-256$1:bGF1cmVs$"
        + "dVo/qagexpTcfnn/7Mn3Qc4XSHANQMsA4Y9lp+opqZ0=:rVccf3aTPxTLlYbAiNUrHvn2wS67n681IlmyoknoI6Y="

    package init() throws {
        directory = try TemporaryDirectory().path
        port = try freePort()
        let owner = Self.isRoot ? "postgres" : NSUserName()
        try Self.command(["chown", owner, directory])
        try makeData()
        try makeCertificate("server")
        try makeCertificate("stranger")
        try Self.command(["chown", owner, "\(directory)/server.key"])
        let access = """
            local all all scram-sha-256
            hostssl all all 127.0.0.1/32 scram-sha-256
            hostnossl all all 127.0.0.1/32 reject

            """
        try access.write(toFile: "\(directory)/access.conf", atomically: true, encoding: .utf8)
        try start()
    }

    deinit { stop() }

    private var data: String { "\(directory)/data" }

    /// Copying takes a fraction of initdb's time, so the suites of a run share its result.
    private func makeData() throws {
        guard let cache = ProcessInfo.processInfo.environment["TEST_CACHE"] else { return try initialize(data) }
        let empty = "\(cache)/empty-postgres-icu"
        let lock = open("\(empty).lock", O_CREAT | O_RDWR | O_CLOEXEC, 0o600)
        guard lock >= 0 else { throw Failure("\(empty).lock can't be opened") }
        defer { close(lock) }
        while flock(lock, LOCK_EX) != 0, errno == EINTR {}
        // A child that another test is starting may have the descriptor too.
        defer { _ = flock(lock, LOCK_UN) }
        if !FileManager.default.fileExists(atPath: empty) { try initialize(empty) }
        try Self.command(["cp", "-aT", empty, data])
    }

    private func initialize(_ data: String) throws {
        try Self.verifier.write(toFile: "\(directory)/password", atomically: true, encoding: .utf8)
        try Self.command(["chmod", "644", "\(directory)/password"])
        // A language whose order is not that of bytes: nothing may depend on it.
        try Self.command(
            Self.asOwner + [
                "\(Self.programs)/initdb", "--pgdata", data, "--username", Self.user, "--pwfile",
                "\(directory)/password", "--auth", "scram-sha-256", "--encoding", "UTF8", "--locale", "C.UTF-8",
                "--locale-provider", "icu", "--icu-locale", "en", "--no-sync",
            ])
    }

    // MARK: Connecting

    /// - Parameter options: of the URL, such as `sslmode=disable`.
    package func url(database: String, options: String = "sslmode=verify-full", password: String = TestServer.password)
        -> String
    {
        let root = options.contains("sslrootcert") ? "" : "&sslrootcert=\(directory)/server.crt"
        let secret = password.addingPercentEncoding(withAllowedCharacters: .alphanumerics)!
        return "postgres://\(Self.user):\(secret)@127.0.0.1:\(port)/\(database)?\(options)\(root)"
    }

    /// By way of the socket in its directory.
    package func socketURL(database: String) -> String {
        let secret = Self.password.addingPercentEncoding(withAllowedCharacters: .alphanumerics)!
        return "postgres://\(Self.user):\(secret)@:\(port)/\(database)?host=\(directory)"
    }

    package func configuration(database: String) throws -> PostgresConfiguration {
        try PostgresConfiguration(url: url(database: database))
    }

    /// Makes an empty database, or a copy of `template`, to which nobody may be connected.
    package func makeDatabase(copying template: PostgresConfiguration? = nil) throws -> PostgresConfiguration {
        let name = try makeNamedDatabase(copying: template?.parameters["dbname"])
        var configuration = try self.configuration(database: name)
        // A machine that is busy with other tests is no outage.
        configuration.waitMax = .seconds(60)
        configuration.statementTimeout = .seconds(60)
        configuration.connectTimeoutSeconds = 60
        return configuration
    }

    /// Makes an empty database, for a process of its own.
    package func makeDatabaseURL() throws -> String {
        url(database: try makeNamedDatabase())
    }

    private func makeNamedDatabase(copying template: String? = nil) throws -> String {
        let name = "d" + UUID().uuidString.lowercased().replacing("-", with: "")
        let connection = try PostgresConnection(try configuration(database: "postgres"))
        try connection.define("CREATE DATABASE \(name) TEMPLATE \(template ?? "template0") STRATEGY FILE_COPY")
        return name
    }

    // MARK: Ending and starting

    package func start() throws {
        // Right after a kill, what is left of the old one may still be on its way out.
        for attempt in 1... {
            guard let log = try startOnce() else { return }
            try #require(attempt < 100, "Postgres did not start in \(directory): \(log)")
        }
    }

    /// Returns its log if it failed.
    private func startOnce() throws -> String? {
        let arguments =
            Self.asOwner + [
                "\(Self.programs)/postgres", "-D", data, "-p", "\(port)", "-h", "127.0.0.1", "-k", directory,
                "-c", "hba_file=\(directory)/access.conf", "-c", "ssl=on",
                "-c", "ssl_cert_file=\(directory)/server.crt", "-c", "ssl_key_file=\(directory)/server.key",
                // Processes are killed here, machines are not.
                "-c", "fsync=off", "-c", "full_page_writes=off", "-c", "max_connections=500",
                // It would start a process for each database that a test has left behind.
                "-c", "autovacuum=off",
            ]
        // Its user may have no access to the clone, as in root's home.
        let server = try ChildProcess(arguments, directory: "/", lastSignal: SIGQUIT)
        guard server.output.line(containing: "ready to accept connections") != nil else {
            server.end(with: SIGQUIT)
            return server.output.text
        }
        process.withLock { $0 = server }
        return nil
    }

    /// As a power cut ends it.
    package func kill() throws {
        guard let server = process.withLock({ $0.take() }) else { throw Failure("Postgres isn't running") }
        server.end()
    }

    package func stop() {
        process.withLock { $0.take() }?.end(with: SIGQUIT)
        try? FileManager.default.removeItem(atPath: directory)
    }

    // MARK: Programs

    private static var isRoot: Bool { geteuid() == 0 }
    /// Postgres refuses to run as root.
    static var asOwner: [String] {
        isRoot ? ["setpriv", "--reuid", "postgres", "--regid", "postgres", "--clear-groups"] : []
    }

    private static let programs: String = {
        let versions = (try? FileManager.default.contentsOfDirectory(atPath: "/usr/lib/postgresql")) ?? []
        let newest = versions.compactMap { Int($0) }.max() ?? 15
        return "/usr/lib/postgresql/\(newest)/bin"
    }()

    private func makeCertificate(_ name: String) throws {
        try Self.command([
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days",
            "2", "-subj", "/CN=\(name)", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout",
            "\(directory)/\(name).key", "-out", "\(directory)/\(name).crt",
        ])
        try Self.command(["chmod", "600", "\(directory)/\(name).key"])
    }

    private static func command(_ arguments: [String]) throws { try ChildProcess.check(arguments, directory: "/") }
}
