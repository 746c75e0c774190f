package import Formats
import NIOCore

/// Writes a project's export: one JSON array with a record on each line, so that a truncated file doesn't parse.
///
/// docs/run/leaving.md describes the records.
package final class ExportWriter {
    package typealias Output = @Sendable ([UInt8]) async throws -> Void
    /// Writes one part of an export.
    package typealias Section = @Sendable (ExportWriter) async throws -> Void

    private static let partByteCount = 64 << 10

    private let send: Output
    private var pending = Array("[\n".utf8)
    private var count = 0

    package init(to send: @escaping Output) { self.send = send }

    package func add(_ type: String, _ members: (inout JSONWriter) -> Void) async throws {
        append(type, members)
        pending += ",\n".utf8
        count += 1
        if pending.count >= Self.partByteCount { try await flush() }
    }

    /// Adds a document of the APIs, in the member that has the type's name.
    package func add(_ type: String, json: JSONValue) async throws {
        try await add(type) {
            $0.name(escaping: type)
            $0.value(json)
        }
    }

    package func finish() async throws {
        append("end") { $0.member("records", count) }
        pending += "\n]\n".utf8
        try await flush()
    }

    private func append(_ type: String, _ members: (inout JSONWriter) -> Void) {
        var writer = JSONWriter()
        writer.object {
            $0.member("type", type)
            members(&$0)
        }
        // Metadata and prizes keep their whitespace. In JSON, a line break can't be anything else.
        pending += writer.buffer.readableBytesView.lazy.filter { $0 != 10 && $0 != 13 }
    }

    private func flush() async throws {
        try await send(pending)
        pending.removeAll(keepingCapacity: true)
    }
}
