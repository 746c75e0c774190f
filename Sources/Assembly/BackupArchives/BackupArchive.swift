import BackupStorage
import Cryptography
import Foundation
import HostProcess
import Leaderboards
import StoragePorts

/// A continuous backup in an object store:
///
///     timelines/000001/log/0000012/0000012345   segment 12345 of timeline 1 (`ArchiveSegment`)
///     timelines/000001/base/1798502400000/…     the files of a base, as in a `BackupDirectory`
///     bases/000001-1798502400000                its description (`ArchiveBase`): written last, deleted first
///     checks/000001-1798502400000               the result of its last verification
///     status/9f31ab02c4d5e6f7                   for the nodes of a cluster that aren't shipping
///     probes/…                                  tests for a live writer and for conditional writes
///
/// A timeline is a copy of one log, without gaps. Invariant: a described base has all its files, and its timeline has
/// every segment from the base's first one on. Only checks, probes and the status are ever overwritten.
package struct BackupArchive: Sendable {
    let store: any ObjectStore
    package let location: String
    let isEncrypted: Bool

    /// Doesn't contact the store.
    package init(_ location: String, key: String?) throws {
        do { store = try ObjectLocation(location).open(key: key) } catch {
            throw BackupError.refused("\(location): \(error)")
        }
        self.location = location
        isEncrypted = key != nil
    }

    /// Nil if `location` is a local path without an archive, such as a manual backup.
    package static func open(_ location: String, key: String?) throws -> BackupArchive? {
        if location.hasPrefix("s3://") { return try BackupArchive(location, key: key) }
        guard LocalPath.problem(location) == nil else {
            throw BackupError.refused("the location is a URL, but only s3://bucket/path and directories are supported")
        }
        guard FileManager.default.fileExists(atPath: location + "/timelines") else { return nil }
        return try BackupArchive(location, key: key)
    }

    package static var keyFromEnvironment: String? {
        ProcessInfo.processInfo.environment["LAUREL_BACKUP_KEY"].flatMap { ["", "none"].contains($0) ? nil : $0 }
    }

    /// Whether a base was ever completed, even if it is damaged.
    package func hasBackup() async throws -> Bool {
        try await translated { try await !store.page(prefix: "bases/", after: nil).objects.isEmpty }
    }

    /// Whether a node has ever shipped here.
    package func hasSegments() async throws -> Bool { try await translated { try await !timelines().isEmpty } }

    /// Nil unless the archive is encrypted.
    package func pepper() async throws -> [UInt8]? { try await translated { try await bases().last?.pepper } }

    /// Turns the errors of the store into `BackupError`.
    func translated<Value>(_ body: () async throws -> Value) async throws -> Value {
        do { return try await body() } catch let error as ObjectStoreError {
            switch error {
            case .unavailable: throw BackupError.unavailable(error.description)
            case .refused: throw BackupError.refused(error.description)
            case .damaged, .missing: throw BackupError.damaged(error.description)
            }
        }
    }

    /// Nil if the object doesn't exist.
    func document<Value: Decodable>(_ key: String, as type: Value.Type) async throws -> Value? {
        guard let bytes = try await translated({ try await store.get(key) }) else { return nil }
        return try ArchiveDocument.decode(type, from: bytes, named: key).value
    }

    static func prefix(ofTimeline number: Int) -> String { "timelines/\(zeroPadded(number, 6))/" }
}

/// The first line of an archive's own objects: a SHA-256, and then the format's number and JSON, which it covers.
enum ArchiveDocument {
    private static let format = Array(" 1 ".utf8)

    static func encode(_ value: some Encodable) throws -> [UInt8] {
        let body = format + Array(try JSONEncoder().encode(value))
        return Array(checksum(of: body[...]).utf8) + body + [0x0A]
    }

    static func decode<Value: Decodable>(_ type: Value.Type, from bytes: [UInt8], named key: String) throws -> (
        value: Value, rest: ArraySlice<UInt8>
    ) {
        let line = bytes.prefix { $0 != 0x0A }
        let body = line.dropFirst(64)
        guard checksum(of: body).utf8.elementsEqual(line.prefix(64)) else {
            throw BackupError.damaged("\(key) doesn't match its checksum")
        }
        guard body.starts(with: format) else { throw BackupError.refused("\(key) is from a newer version of Laurel") }
        return (
            try JSONDecoder().decode(type, from: Data(body.dropFirst(format.count))), bytes.dropFirst(line.count + 1)
        )
    }

    static func checksum(of bytes: ArraySlice<UInt8>) -> String { SHA256.digest(of: bytes).bytes.hexadecimal }
}
