import Admission
import HTTPTypes

/// Encryption, compression, proxies and the access log.
extension Setting {
    static let transport: [Setting] = [
        optional(
            "tls-certificate", .path, none: "off", \.tlsCertificate, .node,
            "PEM file with the certificate chain. If set, the HTTP API is served over TLS only."),
        optional("tls-key", .path, none: "off", \.tlsKey, .node, "PEM file with the private key for tls-certificate."),
        toggle("redis-tls", \.isRedisSecure, .node, "Requires TLS for the Redis protocol, using tls-certificate."),
        toggle("admin-tls", \.isAdminSecure, .node, "Requires TLS for the admin API, using tls-certificate."),
        optional(
            "access-log", .path, none: "off", \.accessLog, values: "off, - or a path", .node,
            "Access log file, with one line per request. Use - for standard output."),
        list(
            "trusted-proxies", of: "an address or range", \.trustedProxies,
            values: "none, or addresses and ranges separated by commas", .node,
            "Proxies whose X-Forwarded-For and Forwarded headers are trusted."
        ) { try? AddressRange($0) },
        Setting(
            key: "country-header", kind: .text, values: "off, or the name of a header", defaultText: "off",
            scope: .node, meaning: "Header in which trusted proxies send the client's country, such as CF-IPCountry."
        ) { text, settings in
            settings.countryHeader = text == "off" ? nil : HTTPField.Name(text)
            return text == "off" || settings.countryHeader != nil
                ? nil : "is not the name of a header, such as CF-IPCountry"
        },
        number(
            "http-body-rate-min", \.httpBodyRateMin, 0...1_048_576, unit: .bytesPerSecond, .node,
            "Minimum transfer rate of a request body, measured over 10 seconds. 0 disables the check."),
        number(
            "http-gzip-bytes-min", \.httpGzipBytesMin, 256...1_073_741_824, unit: .bytes, .node,
            "Minimum size of a response that is compressed for clients that accept gzip."),
    ]
}

extension Settings {
    /// Contradictions between settings that are valid one by one.
    var transportProblems: [String] {
        var problems: [String] = []
        if (tlsCertificate == nil) != (tlsKey == nil) {
            problems.append("tls-certificate, tls-key: set both, or neither")
        }
        if countryHeader != nil, trustedProxies.isEmpty {
            problems.append("country-header: needs trusted-proxies that set it")
        }
        if isRedisSecure, tlsCertificate == nil { problems.append("redis-tls: needs a tls-certificate") }
        if redisLocal != nil, redisLocalKey == nil {
            problems.append("redis-local: needs a redis-local-key, the file of the API key that its clients act as")
        }
        if redisLocal != nil, redis == nil, cluster.name != nil {
            problems.append("redis-local: needs redis in a cluster, where only nodes with it get published messages")
        }
        if let redisLocal, !IPAddress.isLoopback(host: redisLocal.host) {
            problems.append("redis-local: '\(redisLocal.host)' can be reached from other machines: listen on 127.0.0.1")
        }
        if isAdminSecure, tlsCertificate == nil { problems.append("admin-tls: needs a tls-certificate") }
        if let admin, !IPAddress.isLoopback(host: admin.host), !isAdminSecure, !isAdminInsecure {
            problems.append(
                "admin: '\(admin.host)' can be reached from other machines, and tokens would travel in clear text: set admin-tls: on, listen on 127.0.0.1, or set admin-insecure: true"
            )
        }
        return problems
    }
}
