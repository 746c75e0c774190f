internal import NIOCore
import NodeCalls
internal import RedisProtocol

/// The commands of a long pipeline in a cluster, while they may go to their shards in coalesced requests instead of parts.
///
/// Only small commands with short replies qualify, so that none fails or holds up those of other clients.
struct CoalescedPipeline {
    struct Entry {
        let command: PipelineCommand
        let key: KeyReference
        /// Once it was sent: the index of its request, and of its reply there.
        var request: Int32 = 0
        var reply: Int32 = 0
    }

    /// Shorter pipelines aren't combined, since the owner would take them for a bulk load and delay its commit.
    static let commandCountMin = 128

    private(set) var entries: [Entry] = []
    /// One for each place, in the order of first use. Empty until the commands are sent.
    private(set) var requests: [CoalescedRequest] = []
    private var writeCount = 0
    /// A stretch is a row of commands for one shard.
    private var stretchCount = 0
    private var lastShard = -1

    /// False if the run needs parts. Reads are better off there, as followers may answer them, and so are long stretches.
    @inline(__always)
    mutating func add(_ command: PipelineCommand, on key: KeyReference, of batch: CommandBatch) -> Bool {
        guard MemberCommands.canHold(command), key.place.region == nil else { return false }
        if command.isDirectWrite { writeCount += 1 }
        if key.place.index != lastShard { (stretchCount, lastShard) = (stretchCount + 1, key.place.index) }
        guard entries.count < 8 * (writeCount + 1), entries.count < Self.commandCountMin * stretchCount else {
            return false
        }
        if entries.isEmpty { entries.reserveCapacity(batch.count) }
        entries.append(Entry(command: command, key: key))
        return true
    }

    var isWorthSending: Bool { entries.count >= Self.commandCountMin && stretchCount > 1 }

    /// Adds the commands to requests, each of which calls `run.finished` later.
    mutating func send(
        for run: CommandGroup, from bytes: UnsafeRawBufferPointer, in open: RequestCoalescer,
        _ requestAt: (ShardPlace) -> CoalescedRequest
    ) {
        requests.reserveCapacity(min(stretchCount, 64))
        for index in entries.indices {
            let (command, key) = (entries[index].command, entries[index].key)
            let request = open.request(at: key.place, of: run) ?? enter(requestAt(key.place), for: run)
            entries[index].request = request.indexInLastRun
            entries[index].reply = request.add(command, on: key, in: bytes)
        }
    }

    private mutating func enter(_ request: CoalescedRequest, for run: CommandGroup) -> CoalescedRequest {
        request.enter(run, as: requests.count)
        requests.append(request)
        return request
    }

    /// Whether a request has ended without replies to all its commands.
    var lacksReplies: Bool { requests.contains { $0.replies.count < $0.count } }

    /// Returns the number of errors. Precondition: no reply is lacking.
    func takeReplies(into output: inout ByteBuffer) -> Int {
        let replies = requests.map(\.replies)
        var errorCount = 0
        output.reserveCapacity(minimumWritableBytes: 4 * entries.count)
        for index in entries.indices {
            replies[Int(entries[index].request)].withReply(at: Int(entries[index].reply)) { reply in
                if reply.first == UInt8(ascii: "-") { errorCount += 1 }
                output.writeBytes(reply)
            }
        }
        return errorCount
    }
}
