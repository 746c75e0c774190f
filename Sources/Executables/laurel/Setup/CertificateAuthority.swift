import Foundation

/// A cluster's private CA, operated with the `openssl` command.
struct CertificateAuthority {
    /// The path of its files, without `.pem` and `.key`.
    let stem: String

    func create() throws {
        try Self.generate(
            // During a rotation, hosts trust two, and find the right one by its name.
            stem, name: "Laurel cluster CA \(ClusterPlan.secret().prefix(8))",
            extensions: ["basicConstraints=critical,CA:TRUE,pathlen:0", "keyUsage=critical,keyCertSign"])
    }

    /// Nodes and NATS servers use the same certificate to accept connections and to open them.
    func issue(for host: ClusterPlan.Host, as target: String) throws {
        let extensions = [
            "basicConstraints=critical,CA:FALSE", "keyUsage=critical,digitalSignature",
            "extendedKeyUsage=serverAuth,clientAuth",
            "subjectAltName=\(host.isIPAddress ? "IP" : "DNS"):\(host.address)",
        ]
        try Self.generate(
            target, name: host.node, extensions: extensions, signer: ["-CA", stem + ".pem", "-CAkey", stem + ".key"])
    }

    private static func generate(_ stem: String, name: String, extensions: [String], signer: [String] = []) throws {
        // The system's configuration would add extensions of its own.
        let command =
            "openssl req -config /dev/null -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650"
        var arguments = command.components(separatedBy: " ") + signer
        arguments += ["-subj", "/CN=\(name)", "-keyout", stem + ".key", "-out", stem + ".pem"]
        arguments += extensions.flatMap { ["-addext", $0] }
        switch Subprocess.run(arguments, capturesErrors: true) {
        case .succeeded: break
        case .failed(let reason), .notStarted(let reason):
            throw Failure(.unavailable, "\(stem).pem can't be created, which needs openssl 3.0 or later: \(reason)")
        }
    }
}
