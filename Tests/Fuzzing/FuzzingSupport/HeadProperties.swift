import HTTPTypes
import NIOCore
import NIOEmbedded
import NIOHTTP1

// `Gateway` links to the reader's source files. Importing HTTPGateway would build the whole server with the sanitizer, and
// a module of its own would keep the reader from being inlined.

/// NIO's parser agrees with `PlainHeadReader` on every head that it accepts, and on whether a body follows.
func checkHead(_ input: [UInt8]) throws -> Bool {
    var request = RequestBytes()
    let outcome = input.withUnsafeBytes { PlainHeadReader(byteCountMax: 8192).read($0, into: &request) }
    guard case .head(let head) = outcome else { return false }
    let channel = EmbeddedChannel(handler: ByteToMessageHandler(HTTPRequestDecoder()))
    defer { _ = try? channel.finish() }
    try channel.writeInbound(ByteBuffer(bytes: input.prefix(head.byteCount)))
    guard case .head(let expected)? = try channel.readInbound(as: HTTPServerRequestPart.self) else {
        throw FuzzTarget.Violation(description: "NIO finds no head in \(head.byteCount) bytes")
    }
    try requireEqual(request.method.general.rawValue, expected.method.rawValue, "method")
    try requireEqual(request.target.text, expected.uri, "target")
    try requireEqual(
        request.headers.map { [$0.name.canonicalName, $0.value] },
        expected.headers.map { [$0.name.lowercased(), $0.value] }.filter { $0[0] != "host" }, "fields")
    try requireEqual(head.bodyByteCount, Int(expected.headers.first(name: "content-length") ?? "0"), "body length")
    try requireEqual(
        head.bodyByteCount == 0, channel.readInbound(as: HTTPServerRequestPart.self) == .end(nil), "complete")
    return true
}
