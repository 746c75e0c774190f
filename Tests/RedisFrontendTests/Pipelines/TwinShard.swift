import NIOCore
import NodeCalls
import ShardEngine
import Testing

@testable import RedisFrontend
@testable import RedisProtocol

/// A shard that runs its commands in one of the two ways.
final class TwinShard {
    let shards: HandShards
    var replyByteCountMax = 256 << 20
    var shard: Shard { shards.shards[0] }
    var payloads: [[UInt8]] { shards.payloads[0] }
    private(set) var directCount = 0
    private let version: ProtocolVersion
    private let isDirect: Bool
    private let cache: KeyCache

    init(_ version: ProtocolVersion, isDirect: Bool, records: RecordRoom = RecordRoom()) {
        shards = HandShards(records: records)
        self.version = version
        self.isDirect = isDirect
        cache = KeyCache(service: shards)
        createLeaderboards(on: shards.shards[0], at: shards.now)
    }

    /// Runs commands as one part of a pipeline.
    func replies(to commands: [[String]]) -> String {
        var parser = CommandParser()
        let batch = CommandBatch()
        parser.append(ByteBuffer(string: commands.map(multibulk).joined()))
        let isWhole = try? parser.next(into: batch)
        #expect(isWhole == true && batch.count == commands.count)
        let part = ShardBatch(
            at: ShardPlace(index: 0), project: "p", batch, replies: ReplyWriter(version: version),
            replyByteCountMax: replyByteCountMax)
        batch.withContents { bytes, contents in
            for index in commands.indices { add(index, of: batch, contents[index], bytes, to: part) }
        }
        var output = ByteBuffer()
        while !part.isDone {
            shards.enqueue(part, at: part.place)
            part.takeAllReplies(into: &output)
        }
        return String(buffer: output)
    }

    private func add(
        _ index: Int, of batch: CommandBatch, _ ranges: UnsafeBufferPointer<ArgumentRange>,
        _ bytes: UnsafeRawBufferPointer, to part: ShardBatch
    ) {
        if isDirect, let (command, key) = PipelineCommand.parse(ranges, in: bytes),
            let reference = cache.reference(UnsafeRawBufferPointer(rebasing: bytes[key.range]), project: "p")
        {
            directCount += 1
            var command = command
            command.index = Int32(index)
            return part.add(command, command.kind == .value ? nil : reference)
        }
        do throws(CommandError) {
            part.add(try PreparedCommand(Arguments(batch[index]), project: "p"))
        } catch {
            var writer = ReplyWriter(version: version)
            writer.error(error)
            part.add(answer: writer.buffer)
        }
    }

    private func multibulk(_ command: [String]) -> String {
        command.reduce(into: "*\(command.count)\r\n") { $0 += "$\($1.utf8.count)\r\n\($1)\r\n" }
    }
}
