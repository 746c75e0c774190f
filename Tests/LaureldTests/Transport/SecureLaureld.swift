import Foundation
import TestSupport

/// A running laureld that is reached over TLS, with certificates made for it.
final class SecureLaureld {
    private let laureld: Laureld
    let certificates: TestCertificates

    var process: ChildProcess { laureld.process }
    var port: Int { laureld.port }
    var key: String { laureld.key }

    init(_ directory: TemporaryDirectory, settings: [String] = []) throws {
        certificates = TestCertificates(directory.path)
        try certificates.make("first")
        try certificates.install("first")
        laureld = try Laureld(
            data: directory.path + "/data",
            settings: Laureld.logOnly + ["tls-certificate=\(certificates.certificate)", "tls-key=\(certificates.key)"]
                + settings)
        let greeting = laureld.process.output.text
        guard greeting.contains("Laurel listens on https://") else { throw Failure("no TLS: \(greeting)") }
    }

    func stop() throws -> ChildProcess.Status { try laureld.stop() }

    /// Runs curl with the key, and answers what it prints.
    func curl(_ path: String, _ options: [String] = []) throws -> (status: ChildProcess.Status, text: String) {
        try ChildProcess.run(command(path, options))
    }

    func command(_ path: String, _ options: [String] = []) -> [String] {
        ["curl", "--silent", "--show-error", "--max-time", "60", "--cacert", certificates.certificate]
            + ["-H", "X-Api-Key: \(key)"] + options + ["https://localhost:\(port)\(path)"]
    }
}

/// Certificates that openssl made, and the two files from which a server reads one of them.
struct TestCertificates {
    private let directory: String

    init(_ directory: String) { self.directory = directory }

    var certificate: String { directory + "/certificate.pem" }
    var key: String { directory + "/key.pem" }

    func certificate(of name: String) -> String { directory + "/\(name).pem" }
    func key(of name: String) -> String { directory + "/\(name).key" }

    /// A new pair for this machine, with a name in it.
    func make(_ name: String) throws {
        let (status, text) = try ChildProcess.run([
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days",
            "2",
            "-keyout", key(of: name), "-out", certificate(of: name), "-subj", "/CN=\(name)",
            "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1",
        ])
        guard status == .exited(0) else { throw Failure("no certificate: \(text)") }
    }

    /// Puts a pair where the server reads it, each file in one step.
    func install(_ name: String) throws {
        try replace(certificate, with: String(contentsOfFile: certificate(of: name), encoding: .utf8))
        try replace(key, with: String(contentsOfFile: key(of: name), encoding: .utf8))
    }

    func replace(_ path: String, with text: String) throws {
        try text.write(toFile: path, atomically: true, encoding: .utf8)
    }
}
