internal import AsyncIO
internal import ControlPlane
internal import NIOCore
internal import RedisProtocol
internal import Telemetry
internal import Tenancy

// The commonest reads of a busy event loop go from the socket straight into a `CoalescedBatch`, and their replies
// straight back. Every error that arises before the shard is left to the connection's own run.
extension RedisConnection: DirectReader {
    func requestSocket(_ context: ChannelHandlerContext) {
        guard shared.forwarder == nil, shared.configuration.certificate == nil else { return }
        context.triggerUserOutboundEvent(DirectSocketRequest(self), promise: nil)
    }

    func use(_ socket: any DirectSocket) { self.socket = socket }

    func take(_ bytes: UnsafeRawBufferPointer) -> Bool {
        guard isAtRest, !session.transaction.isOpen, !session.isReadOnly, session.allowsDirectCommands,
            let request = coalescer.parse(bytes, parser.limits), let subject = admit(request)
        else { return false }
        progressTimeout.noteProgress()
        state.activity = .coalesced
        beginFlight()
        var named = NamedCommands()
        for command in request.commands { named.name(command, command.memberCommandName, in: inFlight) }
        coalescer.add(request, about: subject, of: self)
        return true
    }

    /// Checks the API key, its rights and its limits, and counts the commands. Nil unless all of them may run.
    private func admit(_ request: CommandCoalescer.Request) -> CoalescedBatch.Subject? {
        let (first, count) = (request.commands[0], request.commands.count)
        session.revalidate()
        keyCache.refresh()
        guard let pass = session.pass, pass.caller.directRights.allow(first),
            let reference = keyCache.reference(request.key, project: pass.caller.project.text)
        else { return nil }
        guard let charge = shared.gatekeeper.chargeAtOnce(pass, upTo: count) else { return nil }
        guard charge.count == count, case .none = charge.denial else {
            earlyCharge = charge
            return nil
        }
        if !first.isDirectWrite { shared.gatekeeper.note(reads: count, of: pass) }
        shared.clients.noteCommands(count)
        return CoalescedBatch.Subject(reference: reference, isChanging: first.isDirectWrite, version: session.version)
    }

    func coalescedBatchEnded(_ replies: UnsafeRawBufferPointer, errorCount: Int) {
        if errorCount > 0 { note(errors: errorCount) }
        becomeIdle()
        if isAtRest, socket?.send(replies) == true { return }
        output.writeBytes(replies)
        resume()
    }
}

extension PipelineCommand {
    /// For a command about one member.
    fileprivate var memberCommandName: UnsafeRawBufferPointer {
        let name: StaticString =
            switch kind {
            case .add: "zadd"
            case .increment: "zincrby"
            case .score: "zscore"
            default: isReversed ? "zrevrank" : "zrank"
            }
        return UnsafeRawBufferPointer(start: name.utf8Start, count: name.utf8CodeUnitCount)
    }
}
