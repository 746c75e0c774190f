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

extension AdminOptions {
    /// Creates a record that contains a secret, and prints it. The secret is printed too, or written to a file.
    ///
    /// - Parameter name: the member of the document that has the secret
    func make(
        _ name: String, file path: String?,
        fields: [JSONColumn], _ send: (AdminClient) async throws -> Answer<JSONValue>
    ) async throws {
        let file = try path.map { try KeyFile($0) }
        var answer: Answer<JSONValue>
        do {
            answer = try await run { try await $0.checked(send($0), has: name) }
        } catch {
            file?.abandon()
            throw error
        }
        guard let file else {
            return try show(answer, as: fields + [Column(name) { "\($0[name].cell)  (shown this once)" }])
        }
        try file.write(answer.content[name].cell)
        answer.document = answer.document.setting(name, to: nil)
        try show(answer, as: fields)
    }
}
