package import HummingbirdCore
import NIOCore

extension ResponseBody {
    /// A body of any length. If `produce` throws, the response never ends, so that the client notices.
    package static func parts(
        _ produce: @escaping @Sendable (_ send: @escaping @Sendable ([UInt8]) async throws -> Void) async throws -> Void
    ) -> ResponseBody {
        ResponseBody { writer in
            let body = StreamedBody(writer)
            try await produce { try await body.write($0) }
            try await body.finish()
        }
    }
}

/// A body that one task writes, part by part.
private final class StreamedBody: @unchecked Sendable {
    // Sendable because that task waits for each part before it continues.
    private var writer: any ResponseBodyWriter

    init(_ writer: any ResponseBodyWriter) { self.writer = writer }

    @concurrent func write(_ bytes: [UInt8]) async throws { try await writer.write(ByteBuffer(bytes: bytes)) }
    @concurrent func finish() async throws { try await writer.finish(nil) }
}
