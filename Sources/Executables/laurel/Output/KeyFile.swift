import ArgumentParser
import Formats
import Foundation
import HostProcess

/// A new file that only its owner can read, for a key or a token that is shown only once.
///
/// It is created before the key is, so that no key is lost because the file can't be created.
struct KeyFile {
    private let path: String
    private let descriptor: Int32

    init(_ path: String) throws {
        if let problem = LocalPath.problem(path) { throw Failure(.usage, "\(path) \(problem)") }
        self.path = path
        descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw Failure(.usage, "\(path) can't be created: \(String(cString: strerror(errno)))")
        }
    }

    func write(_ key: String) throws {
        defer { close(descriptor) }
        let bytes = Array((key + "\n").utf8)
        guard Foundation.write(descriptor, bytes, bytes.count) == bytes.count, fsync(descriptor) == 0 else {
            throw Failure(
                .unavailable,
                "\(path) can't be written: \(String(cString: strerror(errno))). Revoke the key and create another one.")
        }
    }

    /// Removes the file, because no key was created.
    func abandon() {
        close(descriptor)
        unlink(path)
    }
}

/// Options of commands that create a record with a secret.
protocol SecretOptions: ParsableArguments {
    /// The member of the record that has it, the file for it, and the record's other fields.
    typealias Secret = (name: String, file: String?, fields: [Column])

    var secret: Secret { get }
}

extension SecretOptions {
    /// Creates the record and prints it. The secret is printed too, or written to the file.
    func send(_ method: Method, _ path: String, body: JSONValue, version: Int64? = nil, _ options: AdminOptions)
        async throws
    {
        let (name, file) = (secret.name, try secret.file.map { try KeyFile($0) })
        let record: JSONValue
        do {
            record = try await options.client().send(method, path, body: body, version: version, expecting: name)
        } catch {
            file?.abandon()
            throw error
        }
        guard let file else {
            return try options.show(
                record, as: secret.fields + [Column(name) { "\($0[cell: name])  (shown this once)" }])
        }
        try file.write(record[cell: name])
        try options.show(record.without([name]), as: secret.fields)
    }
}
