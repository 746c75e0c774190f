internal import NIOCore
import NodeCalls
internal import RESP

/// Combines the parts that long pipelines of one event loop have for the same shard of another node. Spread over many
/// shards, a pipeline leaves each part so few commands that a request of its own would cost more than running them.
///
/// The owner can't tell a joint request from one client's. Used on its event loop only, hence `@unchecked Sendable`.
final class JointRequests: @unchecked Sendable {
    /// Shorter pipelines aren't combined, since the owner would take them for a bulk load and delay its commit.
    static let pipelineCountMin = 128

    private let eventLoop: any EventLoop
    /// By the index of the shard.
    private var filling: [Int: JointRequest] = [:]
    private var isScheduled = false

    init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// Sends the part's remaining commands once everything that has arrived was read. False if it must go alone.
    func add(_ part: ShardPart, for owner: UInt64) -> Bool {
        guard JointRequest.suits(part) else { return false }
        if filling[part.place.index]?.add(part, for: owner) == true { return true }
        filling.updateValue(JointRequest(part, for: owner), forKey: part.place.index)?.send()
        if !exchange(&isScheduled, with: true) { eventLoop.execute { self.sendAll() } }
        return true
    }

    private func sendAll() {
        isScheduled = false
        for request in exchange(&filling, with: [:]).values { request.send() }
    }
}

/// The commands of several parts, one part after another. Sendable because only its current holder accesses it.
private final class JointRequest: @unchecked Sendable {
    private let owner: UInt64
    private var shares: [(part: ShardPart, count: Int)] = []
    private var writer = ReplyWriter()
    private var count = 0

    /// Only parts that write, and have small commands with short replies, so that none fails or holds up the others.
    static func suits(_ part: ShardPart) -> Bool {
        part.isChanging && part.rest.count <= ForwardedCommands.commandCountMax / 8
            && part.batch.bytes.count <= ForwardedCommands.byteCountMax && part.rest.allSatisfy(\.hasMember)
    }

    init(_ part: ShardPart, for owner: UInt64) {
        self.owner = owner
        shares.reserveCapacity(8)
        writer.buffer.reserveCapacity(4096)
        append(part)
    }

    /// False if the part belongs in another request.
    func add(_ part: ShardPart, for owner: UInt64) -> Bool {
        let first = shares[0].part
        guard owner == self.owner, part.place == first.place, part.project == first.project,
            part.version == first.version, count + part.rest.count <= ForwardedCommands.commandCountMax,
            !ForwardedCommands.isEnough(count, writer)
        else { return false }
        append(part)
        return true
    }

    private func append(_ part: ShardPart) {
        let written = part.writeNextCommands(to: &writer).count
        shares.append((part, written))
        count += written
    }

    func send() {
        let first = shares[0].part
        let request = CommandsRequest(
            project: first.project, version: first.version, exchange(&writer, with: ReplyWriter()))
        let commands = ForwardedCommands(request, count: count, isRepeatable: false)
        if first.forwarder?.begin(commands, at: owner, { self.answer($0) }) != true { separate() }
    }

    private func answer(_ result: Result<CommandReplies, ServiceError>) {
        switch result {
        case .success(let replies):
            var start = 0
            for (part, count) in shares {
                let end = min(start + count, replies.count)
                part.add(replies, start..<end)
                part.continueForwarding(to: owner)
                start = end
            }
        // Concerns one key, and nothing has run.
        case .failure(.homeMoved): separate()
        case .failure(let error): for share in shares { share.part.retry(after: error, from: owner) }
        }
    }

    private func separate() { for share in shares { share.part.continueForwarding(to: owner) } }
}
