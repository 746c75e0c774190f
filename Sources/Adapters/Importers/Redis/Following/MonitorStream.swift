import Foundation
import NIOCore
import RedisProtocol

/// The writes among the commands that a server reports to `MONITOR` (https://redis.io/commands/monitor):
///
///     +1339518083.107412 [0 127.0.0.1:60866] "ZADD" "week" "120" "\xc3\xa4nn"
///
/// Unlike replication, it includes commands that failed, and has no expiries, evictions or offsets. The follower sends
/// numbered markers, which serve as offsets.
struct MonitorStream: WriteStream {
    private(set) var offset = 0
    private(set) var database: Bytes = []

    private let channel: BlockingChannel
    /// In lower case.
    private let writeCommands: Set<String>
    private var unread = ByteBuffer()

    private static let markerPrefix = "laurel-copy-\(UUID().uuidString)-"
    private static let quote = UInt8(ascii: "\"")
    private static let controlCodes: [Unicode.Scalar: UInt8] = ["a": 7, "b": 8, "t": 9, "n": 10, "r": 13]
    private static let malformed = RedisProblem("The output of MONITOR can't be read.")

    /// A read that needs no key, so that any master of a cluster runs it.
    static func marker(_ offset: Int) -> Words {
        words("SCAN", "0", "COUNT", "1", "MATCH", markerPrefix + String(offset))
    }

    init(of master: RedisEndpoint) throws {
        let socket = try RedisSocket(master)
        let commands = try socket.ask(words("COMMAND")).elements?.compactMap(\.elements) ?? []
        let writes = commands.filter { $0.count > 2 && $0[2].elements?.contains { $0.text == "write" } == true }
        writeCommands = Set(writes.compactMap { $0[0].text?.lowercased() })
        channel = socket.channel
        guard writeCommands.contains("zadd") else { throw RedisProblem("COMMAND doesn't list its write commands.") }
        channel.send([words("MONITOR")])
        let reply = try line().text
        guard reply == "+OK" else { throw RedisProblem("It must allow MONITOR, but says: \(reply.dropFirst())") }
    }

    mutating func next() throws -> Words? {
        var rest = try line().drop { $0 != UInt8(ascii: "[") }.dropFirst()
        database = Bytes(rest.prefix { $0 != UInt8(ascii: " ") })
        guard let first = try Self.word(from: &rest) else { throw Self.malformed }
        let name = first.text.lowercased()
        guard name == "scan" || writeCommands.contains(name) else { return nil }
        var command = [first]
        while let word = try Self.word(from: &rest) { command.append(word) }
        guard name == "scan" else { return command }
        if let pattern = command.last?.text, pattern.hasPrefix(Self.markerPrefix) {
            offset = Int(pattern.dropFirst(Self.markerPrefix.count)) ?? offset
        }
        return nil
    }

    private mutating func line() throws -> Bytes {
        var line: Bytes = []
        while line.last != UInt8(ascii: "\n") {
            while unread.readableBytes == 0 { unread = try channel.receive(timeoutSeconds: 60) ?? unread }
            let end = unread.readableBytesView.firstIndex(of: UInt8(ascii: "\n")) ?? unread.writerIndex - 1
            line += unread.readBytes(length: end + 1 - unread.readerIndex) ?? []
        }
        return line.dropLast(2)
    }

    /// Removes the next quoted word from `rest`. Nil at the end of the line.
    private static func word(from rest: inout ArraySlice<UInt8>) throws -> Bytes? {
        rest = rest.drop { $0 != quote }
        guard rest.popFirst() != nil else { return nil }
        var word: Bytes = []
        while let byte = rest.popFirst() {
            if byte == quote { return word }
            word.append(try byte == UInt8(ascii: "\\") ? escapedByte(from: &rest) : byte)
        }
        throw malformed
    }

    private static func escapedByte(from rest: inout ArraySlice<UInt8>) throws -> UInt8 {
        guard let letter = rest.popFirst() else { throw malformed }
        guard letter == UInt8(ascii: "x") else { return controlCodes[Unicode.Scalar(letter)] ?? letter }
        guard let byte = UInt8(String(decoding: rest.prefix(2), as: UTF8.self), radix: 16) else { throw malformed }
        rest = rest.dropFirst(2)
        return byte
    }
}
