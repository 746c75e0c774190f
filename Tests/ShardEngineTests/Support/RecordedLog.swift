import Cryptography
import Foundation

/// A shard's log in `Tests/RecordedLogs`, mostly in forms that only 0.1.0 and 0.2.0 wrote. The files never change.
///
/// A file has the hash of the final state, and then one payload a line, in hexadecimal.
struct RecordedLog {
    private static let folder = (#filePath as NSString).deletingLastPathComponent + "/../../RecordedLogs"

    let stateHash: String
    let payloads: [[UInt8]]

    static func names() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: folder).map { String($0.dropLast(".hex".count)) }.sorted()
    }

    init(_ name: String) throws {
        let lines = try String(contentsOfFile: "\(Self.folder)/\(name).hex", encoding: .utf8).split(separator: "\n")
        stateHash = String(lines[0])
        payloads = lines.dropFirst().map { [UInt8](hexadecimal: $0.utf8)! }
    }
}
