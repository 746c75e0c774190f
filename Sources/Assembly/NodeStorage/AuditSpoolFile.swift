package import ControlPlane
import Foundation

extension DataDirectory {
    package var auditSpool: any AuditSpool { AuditSpoolFile(path: path + "/audit.spool") }
}

/// Each record is a line feed followed by Base64, so a torn write doesn't affect the records after it.
private struct AuditSpoolFile: AuditSpool {
    let path: String

    func append(_ records: [[UInt8]]) throws {
        let text = records.map { "\n" + Data($0).base64EncodedString() }.joined()
        guard FileManager.default.fileExists(atPath: path) else {
            return try DataDirectory.write(text, to: path, mode: 0o600)
        }
        let file = try FileHandle(forWritingTo: URL(fileURLWithPath: path))
        try file.seekToEnd()
        try file.write(contentsOf: Data(text.utf8))
        try file.synchronize()
        try file.close()
    }

    func read() throws -> [[UInt8]] {
        guard FileManager.default.fileExists(atPath: path) else { return [] }
        return try Data(contentsOf: URL(fileURLWithPath: path)).split(separator: UInt8(ascii: "\n")).map {
            (line: Data) in
            Array(Data(base64Encoded: Data(line)) ?? Data())
        }
    }

    func removeAll() throws {
        if FileManager.default.fileExists(atPath: path) { try FileManager.default.removeItem(atPath: path) }
    }
}
