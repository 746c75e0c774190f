import ArgumentParser
import NodeSettings

/// The options of a node: flags for the most common settings, and those of all commands.
struct ServeOptions: ParsableArguments {
    @OptionGroup var common: CommonOptions
    @Option(help: "Address of the HTTP API: host:port. Default 127.0.0.1:8080.")
    var http: String?
    @Option(help: "Address of the Redis protocol: host:port. Default off.")
    var redis: String?
    @Option(help: "PEM file of the certificate, to serve HTTP over TLS. Default off.")
    var tlsCertificate: String?
    @Option(help: "PEM file of the certificate's key.")
    var tlsKey: String?
    @Option(help: "Serve the Redis protocol over TLS: on or off. Default off.")
    var redisTls: String?
    @Option(help: "Serve the admin API over TLS: on or off. Default off.")
    var adminTls: String?
    @Option(help: "File for a line per request: a path, - for standard output, or off. Default off.")
    var accessLog: String?
    @Option(help: "Address of the admin API, which the command laurel uses: host:port. Default off.")
    var admin: String?
    @Option(help: "Database of tenants and keys: sqlite, or postgres://… Default sqlite.")
    var control: String?
    @Option(help: "When writes are acknowledged: durable, or relaxed (at once). Default durable.")
    var durability: String?

    func settings() throws -> Settings {
        let flags = [
            ("http", http), ("redis", redis), ("admin", admin), ("control", control), ("durability", durability),
            ("tls-certificate", tlsCertificate), ("tls-key", tlsKey), ("redis-tls", redisTls),
            ("admin-tls", adminTls), ("access-log", accessLog),
        ].compactMap { key, value in value.map { (key, $0) } }
        return try common.settings(adding: flags)
    }
}
