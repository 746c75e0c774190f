import Foundation

/// A cluster's private CA, operated with the `openssl` command.
struct CertificateAuthority {
    /// The path of its files, without `.pem` and `.key`.
    let stem: String

    func create() throws {
        try Self.generate(
            stem, name: "Laurel cluster CA",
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
        if let reason = failure(of: arguments) {
            throw Failure(.unavailable, "\(stem).pem can't be created, which needs openssl 3.0 or later: \(reason)")
        }
    }

    /// Runs a command. Foundation's `Process` would hang in a sandbox without a loopback interface.
    private static func failure(of command: [String]) -> String? {
        let arguments: [UnsafeMutablePointer<CChar>?] = command.map { strdup($0) } + [nil]
        let errors = Pipe()
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer {
            posix_spawn_file_actions_destroy(&actions)
            for argument in arguments { free(argument) }
        }
        posix_spawn_file_actions_adddup2(&actions, errors.fileHandleForWriting.fileDescriptor, STDERR_FILENO)
        var (child, status): (pid_t, Int32) = (0, -1)
        let code = posix_spawnp(&child, command[0], &actions, nil, arguments, environ)
        guard code == 0 else { return String(cString: strerror(code)) }
        try? errors.fileHandleForWriting.close()
        let message = String(decoding: errors.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        while waitpid(child, &status, 0) < 0, errno == EINTR {}
        return status == 0 ? nil : message
    }
}
