internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import Synchronization
internal import Tenancy

/// A command that pops from the first non-empty one of its keys, and waits if all are empty.
///
/// The connection hands it to the shard and gets it back when it's finished. In between, the connection may only call
/// `cancel`. That makes it Sendable.
final class BlockedPop: WaitingWork, @unchecked Sendable {
    let keys: [LeaderboardKey]
    let deadline: NIODeadline?
    private let prepared: PreparedCommand
    /// Pause before the next request to another node.
    private var rest = Duration.milliseconds(50)
    /// Nil if the keys lie in several shards.
    private let place: ShardPlace?
    private let context: SessionContext
    private var service: any SortedSetService { context.service }
    /// Used on the shard's event loop only.
    private var pass: Pass
    private let isOver = Atomic(false)
    private var reply: ReplyWriter
    private var end: (eventLoop: any EventLoop, whenEnded: (ByteBuffer) -> Void)?

    /// - Parameter version: protocol version of the reply
    init(
        _ command: PreparedCommand, _ timeout: Timeout, at place: ShardPlace?, _ context: SessionContext,
        pass: Pass, version: ProtocolVersion
    ) {
        keys = command.keys
        deadline = timeout.deadline(now: .now())
        prepared = command
        self.place = place
        self.context = context
        self.pass = pass
        reply = ReplyWriter(version: version)
    }

    // MARK: At the connection

    /// Calls `whenEnded` once with the reply, on an event loop. Calls it before returning if there is nothing to wait
    /// for.
    func start(on eventLoop: any EventLoop, _ whenEnded: @escaping (ByteBuffer) -> Void) {
        end = (eventLoop, whenEnded)
        if let place { return service.wait(self, at: place) }
        if !context.background.run({ [self] in await askShards() }) { finish(.failure(.stopping)) }
    }

    /// Stops the wait: nothing is popped from now on.
    func cancel() {
        isOver.store(true, ordering: .relaxed)
        if let place { service.endWait(of: self, at: place) }
    }

    // MARK: At the shard

    var isGivenUp: Bool { isOver.load(ordering: .relaxed) }

    func take(from key: LeaderboardKey, on shard: Shard, into record: inout RecordBuilder) {
        // Other blocked clients then get the entries.
        if let error = lostRight() { return reply.error(error) }
        var runner = CommandRunner(
            shard: shard, now: record.time, project: key.project, seed: 0, reply: reply,
            replyByteCountMax: context.configuration.replyByteCountMax)
        runner.run(prepared.command.taking(fromKeyAt: keys.firstIndex(of: key)!), &record)
        reply = runner.reply
    }

    func finish(_ result: Result<Void, ServiceError>) {
        switch result {
        case .success: if reply.buffer.readableBytes == 0 { reply.nullArray() }
        case .failure(let error):
            if error.isRouted, let forwarder = context.forwarder, let place,
                context.background.run({ [self] in await askThere(forwarder, at: place, after: error) })
            {
                return
            }
            reply.buffer.clear()
            reply.error(CommandError(error))
        }
        callEnd()
    }

    /// The error for a client whose API key was revoked or restricted while it waited.
    private func lostRight() -> CommandError? {
        if context.gatekeeper.check(&pass) != nil { return .needsAuthentication }
        do throws(CommandError) {
            if let definition = CommandDefinition.named(prepared.arguments[0]) { try pass.caller.require(definition) }
            try pass.caller.require(keys)
            return nil
        } catch {
            return error
        }
    }

    private func callEnd() {
        guard let (eventLoop, _) = end else { preconditionFailure("already finished, or not started") }
        guard eventLoop.inEventLoop else { return eventLoop.execute { self.callEnd() } }
        end.take()?.whenEnded(reply.buffer)
    }
}

// The keys belong to another node, or to several shards. Clients can't be blocked there, so this node asks repeatedly.
extension BlockedPop {
    private var nothing: ByteBuffer { ByteBuffer(nothingIn: reply.version) }

    private func askShards() async {
        context.clients.polling.add(1, ordering: .relaxed)
        do throws(CommandError) {
            while true {
                if isGivenUp { throw CommandError(ServiceError.stopping) }
                if let error = lostRight() { throw error }
                reply.buffer =
                    try await Crossing([prepared], version: reply.version, by: context.courier).run(
                        context.background)?[0] ?? nothing
                let left = deadline.map { Duration($0 - .now()) } ?? Self.longestRest
                if reply.buffer != nothing || left <= .zero { break }
                do { try await Task.sleep(for: min(rest, left)) } catch { throw CommandError(ServiceError.stopping) }
                rest = min(rest * 2, Self.longestRest)
            }
        } catch {
            reply.buffer = ByteBuffer(error)
        }
        context.clients.polling.subtract(1, ordering: .relaxed)
        callEnd()
    }

    private func askThere(_ forwarder: CommandForwarder, at place: ShardPlace, after error: ServiceError) async {
        if let error = lostRight() {
            reply.error(error)
            return callEnd()
        }
        do throws(ServiceError) {
            let answer = try await forwarder.forward(
                [prepared], at: place, project: keys.first?.project ?? "", version: reply.version, after: error)[0]
            if answer != nothing || isGivenUp || deadline.map({ $0 <= .now() }) ?? false {
                reply.buffer = answer
                return callEnd()
            }
        } catch {
            reply.error(CommandError(error))
            return callEnd()
        }
        await forwarder.routing.pause(rest)
        rest = min(rest * 2, Self.longestRest)
        // Starts over, because the keys may belong to this node by now.
        service.wait(self, at: place)
    }

    private static var longestRest: Duration { .milliseconds(400) }
}

extension DataCommand {
    /// How long the command waits for entries; nil if it doesn't block.
    var timeout: Timeout? {
        switch self {
        case .blockingPop(_, _, let timeout), .blockingPopFirst(_, _, _, let timeout): timeout
        default: nil
        }
    }

    /// The same command for one of its keys. Precondition: it's a blocking one.
    fileprivate func taking(fromKeyAt index: Int) -> DataCommand {
        func only(_ names: ArgumentList) -> ArgumentList { [names[names.startIndex + index]] }
        switch self {
        case .blockingPop(let names, let side, let timeout): return .blockingPop(keys: only(names), side, timeout)
        case .blockingPopFirst(let names, let side, let count, let timeout):
            return .blockingPopFirst(keys: only(names), side, count: count, timeout)
        default: preconditionFailure("not a blocking command")
        }
    }
}
