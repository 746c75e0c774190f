internal import NIOCore
internal import RedisProtocol

// Single replies.
extension ByteBuffer {
    static let ok = ByteBuffer(string: "+OK\r\n")

    init(_ error: CommandError) {
        var writer = ReplyWriter()
        writer.error(error)
        self = writer.buffer
    }

    /// What a pop returns if it finds no entry.
    init(nothingIn version: ProtocolVersion) {
        var writer = ReplyWriter(version: version)
        writer.nullArray()
        self = writer.buffer
    }

    init(replying number: Int) { self.init(string: ":\(number)\r\n") }

    /// Whether the reply starts with an error.
    var isErrorReply: Bool { readableBytesView.first == UInt8(ascii: "-") }
    var errorText: String { String(decoding: readableBytesView.dropFirst().dropLast(2), as: UTF8.self) }

    /// The value of an integer reply.
    var integerReply: Int? {
        guard readableBytesView.first == UInt8(ascii: ":") else { return nil }
        return Int(String(decoding: readableBytesView.dropFirst().dropLast(2), as: UTF8.self))
    }
}
