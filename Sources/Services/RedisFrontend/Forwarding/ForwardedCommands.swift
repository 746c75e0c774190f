internal import NIOCore
import NodeCalls
internal import RedisProtocol

/// As many commands as fit in one message to the node that owns their keys.
struct ForwardedCommands: Sendable {
    let request: CommandsRequest
    let count: Int
    /// Whether running all of them twice has the same effect as once.
    let isRepeatable: Bool

    /// Maximum number of commands in a message, and the approximate maximum of their size: few enough for one record.
    static let commandCountMax = 1024
    static let byteCountMax = 1 << 18
}

extension ForwardedCommands {
    init(firstOf commands: some Sequence<PreparedCommand>, project: String, version: ProtocolVersion) {
        var writer = ReplyWriter()
        var count = 0
        var isRepeatable = true
        for command in commands {
            if Self.isEnough(count, writer) { break }
            writer.array(command.arguments)
            if command.isWrite { isRepeatable = false }
            count += 1
        }
        self.init(
            request: CommandsRequest(project: project, version: version, writer), count: count,
            isRepeatable: isRepeatable)
    }

    static func isEnough(_ count: Int, _ writer: ReplyWriter) -> Bool {
        count == commandCountMax || writer.buffer.readableBytes >= byteCountMax
    }
}

// Clients send commands as arrays of bulk strings, which is also the format of some replies.
extension ReplyWriter {
    /// Copies a command as it was received.
    ///
    /// - Parameter arguments: their places in `bytes`
    mutating func command(_ arguments: UnsafeBufferPointer<ArgumentRange>, in bytes: UnsafeRawBufferPointer) {
        arrayHeader(arguments.count)
        for argument in arguments { bulk(UnsafeRawBufferPointer(rebasing: bytes[argument.range])) }
    }
}
