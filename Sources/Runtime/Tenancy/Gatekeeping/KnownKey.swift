internal import ControlPlane
internal import Cryptography
internal import Synchronization

/// What the last request of a connection looked up. Most requests repeat it, and then need neither a digest nor the
/// directory's lock.
///
/// Credentials are compared in constant time: clients behind one proxy share connections, and must not learn each other's.
package final class KnownKey: Sendable {
    private struct Last {
        var credential: [UInt8] = []
        var digest: KeyDigest?
        /// The directory's generation before `key` and `project` were looked up.
        var generation: UInt64 = 0
        var key: KeyAccess?
        var project: ProjectAccess?

        mutating func digest(of text: UnsafeRawBufferPointer, with pepper: @autoclosure () -> KeyPepper) -> KeyDigest {
            if let digest, credential.withUnsafeBytes({ MAC.secret($0, matches: text) }) { return digest }
            let new = pepper().digest(of: text)
            credential.removeAll(keepingCapacity: true)
            credential.append(contentsOf: text)
            (digest, key) = (new, nil)
            return new
        }

        mutating func catchUp(with directory: AccessDirectory) {
            let present = directory.generation
            if present != generation { (generation, key, project) = (present, nil, nil) }
        }
    }

    private let last = Mutex(Last())

    package init() {}

    /// Nil for a text that is too long to keep.
    func digest(ofToken text: UnsafeRawBufferPointer, at gatekeeper: Gatekeeper) -> KeyDigest? {
        guard text.count <= PlayerToken.byteCountMax else { return nil }
        return last.withLock { $0.digest(of: text, with: gatekeeper.pepper) }
    }

    func key(_ text: UnsafeRawBufferPointer, at gatekeeper: Gatekeeper) -> KeyAccess? {
        last.withLock { last in
            last.catchUp(with: gatekeeper.directory)
            let digest = last.digest(of: text, with: gatekeeper.pepper)
            if last.key == nil { last.key = gatekeeper.directory.key(digest) ?? gatekeeper.keyOfOtherPepper(text) }
            return last.key
        }
    }

    func project(named name: UnsafeRawBufferPointer, in directory: AccessDirectory) -> ProjectAccess? {
        last.withLock { last in
            last.catchUp(with: directory)
            if let known = last.project, name.equals(known.project.id.text) { return known }
            last.project = directory.project(named: name)
            return last.project
        }
    }
}

extension AccessDirectory {
    func project(named name: UnsafeRawBufferPointer) -> ProjectAccess? {
        ProjectID(String(decoding: name, as: UTF8.self)).flatMap(project)
    }
}
