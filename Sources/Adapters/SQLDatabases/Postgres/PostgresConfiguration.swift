/// The address of a Postgres server, with limits and timeouts.
package struct PostgresConfiguration: Sendable {
    /// Connection parameters of libpq, by its names.
    var parameters: [String: String]
    /// Empty if neither the URL nor libpq's defaults name one.
    private let host: String
    /// How many transactions run at once.
    package var connectionCount = 4
    /// How many calls may wait for a connection. More are refused at once.
    package var waiterCountMax = 256
    /// How long to wait for a connection.
    package var waitMax: Duration = .seconds(2)
    package var connectTimeoutSeconds = 3
    /// The server cancels a statement after this. If no answer has come a second later, the connection counts as lost.
    package var statementTimeout: Duration = .seconds(5)
    /// The same for a statement of a migration.
    package var migrationTimeout: Duration = .seconds(300)
    /// Delay between attempts to connect while the server can't be reached: the first, and the longest.
    package var backoff: ClosedRange<Duration> = .milliseconds(100) ... .seconds(5)

    /// `postgres://user:password@host:port/database?sslmode=verify-full&sslrootcert=/path`
    ///
    /// Missing parts have libpq's defaults, including its environment variables (`PGPASSWORD`), service file and
    /// password file. If the host is another machine, `sslmode` defaults to `verify-full`. To connect to a Unix socket,
    /// give its directory: `?host=/run/postgresql`. Of several servers (`a:5432,b:5432`), the primary is used.
    ///
    /// - Throws: what is wrong with the URL, without quoting it, since it may contain a password
    package init(url: String) throws(PostgresURLError) { try self.init(url: url, defaults: .ofProcess()) }

    init(url: String, defaults: PostgresDefaults) throws(PostgresURLError) {
        parameters = try PostgresURL.parameters(of: url)
        try Self.check(parameters)
        parameters["application_name"] = parameters["application_name"] ?? "laurel"
        let address = parameters["hostaddr"] ?? defaults.hostAddress ?? ""
        host = parameters["host"] ?? defaults.host ?? address
        let isHere = Self.isHere(host) && Self.isHere(address)
        if parameters["sslmode"] == nil, defaults.tlsMode == nil, !isHere { parameters["sslmode"] = "verify-full" }
        let mode = parameters["sslmode"] ?? defaults.tlsMode ?? ""
        // libpq knows this value only from version 16. Anybody can get a certificate that the system trusts, so the
        // name must be verified too.
        if mode == "verify-full", parameters["sslrootcert"] ?? defaults.rootCertificates == "system" {
            parameters["sslrootcert"] = Self.systemCertificates
        }
        if mode.hasPrefix("verify-"), parameters["sslrootcert"] == nil {
            // Without this, libpq would fail if the user has no file of their own.
            parameters["sslrootcert"] = defaults.rootCertificates ?? Self.systemCertificates
        }
    }

    package var isLocal: Bool { Self.isHere(host) }

    package func hasSameServer(as other: PostgresConfiguration) -> Bool {
        host == other.host && parameters["port"] == other.parameters["port"]
    }

    /// Whether all hosts are this machine; libpq tries them in order. Sockets are directories, or names that begin with
    /// `@`.
    private static func isHere(_ hosts: String) -> Bool {
        hosts.split(separator: ",").allSatisfy { host in
            host.hasPrefix("/") || host.hasPrefix("@") || ["localhost", "127.0.0.1", "::1"].contains(host)
        }
    }

    static let systemCertificates = "/etc/ssl/certs/ca-certificates.crt"
    private static let tlsModes = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"]
    /// Options of libpq that a URL can't have, with the reasons.
    private static let refusedOptions: KeyValuePairs<String, String> = [
        "options": "Laurel chooses the settings of its sessions", "client_encoding": "Laurel always uses UTF8",
        "replication": "Laurel needs ordinary connections", "service": "Laurel reads only the one in PGSERVICE",
    ]

    private static func check(_ parameters: [String: String]) throws(PostgresURLError) {
        guard let database = parameters["dbname"], !database.isEmpty, !database.contains("/") else {
            throw PostgresURLError("does not name a database")
        }
        for (name, reason) in refusedOptions where parameters[name] != nil {
            throw PostgresURLError("has the option '\(name)', but \(reason)")
        }
        if let hosts = parameters["host"], hosts.hasPrefix(",") || hosts.hasSuffix(",") || hosts.contains(",,") {
            throw PostgresURLError("has an empty host in its list")
        }
        for port in parameters["port"]?.split(separator: ",") ?? [] where !(1...65_535 ~= Int(port) ?? 0) {
            throw PostgresURLError("has an invalid port")
        }
        if let target = parameters["target_session_attrs"], !["primary", "read-write"].contains(target) {
            throw PostgresURLError("has a target_session_attrs other than primary or read-write, but Laurel must write")
        }
        if let mode = parameters["sslmode"], !tlsModes.contains(mode) {
            throw PostgresURLError("has an sslmode other than \(tlsModes.joined(separator: ", "))")
        }
    }
}

extension PostgresConfiguration: CustomStringConvertible, CustomReflectable {
    /// Without user and password, since descriptions end up in logs.
    package var description: String {
        "\(parameters["dbname"] ?? "") on \(host.isEmpty ? "this machine" : host)"
    }

    package var customMirror: Mirror { Mirror(self, children: ["description": description]) }
}
