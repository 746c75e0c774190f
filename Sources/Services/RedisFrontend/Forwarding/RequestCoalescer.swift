internal import NIOCore
import NodeCalls
internal import RedisProtocol

/// Combines the commands that long pipelines of one event loop have for the same shard. Spread over many shards, a
/// pipeline leaves each so few commands that a request of their own would cost more than running them.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class RequestCoalescer: @unchecked Sendable {
    private let eventLoop: any EventLoop
    /// By the index of the shard, the request that takes more commands.
    private var filling: [CoalescedRequest?] = []
    private var unsent: [CoalescedRequest] = []

    init(on eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// The request that a run has at this place, if it's the one that is being added.
    @inline(__always)
    func request(at place: ShardPlace, of run: CommandGroup) -> CoalescedRequest? {
        guard place.index < filling.count, let request = filling[place.index], request.lastRun == ObjectIdentifier(run)
        else { return nil }
        return request
    }

    /// A request with room for another run. It is sent once everything that has arrived was read.
    func request(to target: CoalescedRequest.Target, _ forwarder: CommandForwarder, _ keys: KeyCache)
        -> CoalescedRequest
    {
        let index = target.place.index
        if index >= filling.count { filling += repeatElement(nil, count: index + 1 - filling.count) }
        if let request = filling[index], request.target == target, request.hasRoom { return request }
        if unsent.isEmpty { eventLoop.execute { self.sendAll(forwarder, keys) } }
        let request = CoalescedRequest(to: target)
        filling[index] = request
        unsent.append(request)
        return request
    }

    private func sendAll(_ forwarder: CommandForwarder, _ keys: KeyCache) {
        // A request that is answered at once lets its clients add others.
        let due = exchange(&unsent, with: [])
        for request in due { filling[request.target.place.index] = nil }
        var local: [CoalescedRequest] = []
        for request in due where !request.sendIfOwnedElsewhere(forwarder) { local.append(request) }
        for request in local { request.runHere(forwarder.execution, keys) }
    }
}

/// The commands of several runs for one shard, one run after another. Sendable because only its current holder accesses
/// it, and nobody changes it after the answer.
final class CoalescedRequest: @unchecked Sendable {
    struct Target: Equatable {
        let place: ShardPlace
        let project: String
        let version: ProtocolVersion
    }

    let target: Target
    private var builder: MemberCommands.Builder? = MemberCommands.Builder()
    private var runs: [CommandGroup] = []
    /// The run that is adding commands, and the index of this request among its own.
    private(set) var lastRun: ObjectIdentifier?
    private(set) var indexInLastRun: Int32 = 0
    private(set) var count = 0
    private var byteCount = 0

    /// Nil if it was run on this node.
    private(set) var owner: UInt64?
    /// The replies to the first commands. Unless there is a `failure`, the others haven't run.
    private(set) var replies = CommandReplies([])
    private(set) var failure: ServiceError?

    init(to target: Target) {
        self.target = target
        runs.reserveCapacity(8)
    }

    /// Checked only between runs: in two requests, a run's commands could overtake each other.
    var hasRoom: Bool {
        count < ForwardedCommands.commandCountMax / 2 && byteCount < ForwardedCommands.byteCountMax / 2
    }

    /// The run is told when the answer is there.
    func enter(_ run: CommandGroup, as index: Int) {
        runs.append(run)
        (lastRun, indexInLastRun) = (ObjectIdentifier(run), Int32(index))
    }

    /// Returns the index of the command's reply.
    @inline(__always)
    func add(_ command: PipelineCommand, on key: KeyReference, in bytes: UnsafeRawBufferPointer) -> Int32 {
        builder!.add(command, on: key, in: bytes)
        count += 1
        byteCount += Int(command.member.count + command.scoreText.count)
        return Int32(count - 1)
    }

    fileprivate func sendIfOwnedElsewhere(_ forwarder: CommandForwarder) -> Bool {
        guard let owner = forwarder.routing.owner(at: target.place) else { return false }
        self.owner = owner
        let isBegun = forwarder.begin(.memberCommands, takeCommands(), count: count, at: owner) { self.end($0) }
        if !isBegun { end(.success(CommandReplies([]))) }
        return true
    }

    fileprivate func runHere(_ execution: CommandExecution, _ keys: KeyCache) {
        execution.begin(takeCommands(), keys) { self.end($0) }
    }

    private func takeCommands() -> MemberCommands {
        MemberCommands(builder.take()!, project: target.project, version: target.version)
    }

    private func end(_ result: Result<CommandReplies, ServiceError>) {
        switch result {
        case .success(let replies): self.replies = replies
        // Nothing has run, and most runs will succeed by themselves.
        case .failure(.homeMoved), .failure(.unknownOperation): break
        case .failure(let error): failure = error
        }
        for run in exchange(&runs, with: []) { run.finished() }
    }
}
