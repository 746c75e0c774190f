internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import Telemetry
internal import Tenancy

/// Looks at the commands that a connection is about to take, names them for a crash report, and starts them.
extension RedisConnection {
    /// Whether the next command is MULTI, or the EXEC of an open transaction, on a standalone node.
    var isAtTransaction: Bool {
        let arguments = batch.contents[state.next]
        guard arguments.count == 1, shared.forwarder == nil else { return false }
        return TransactionReader.says(session.transaction.isOpen ? "exec" : "multi", arguments, in: batch.bytes)
    }

    /// Calls back before it returns if there is nothing to wait for.
    func startRun() {
        state.activity = .running
        run.start(shared.service, for: self, on: eventLoop)
    }

    /// Leaves the event loop to other sockets after 2 ms of parsing, and then continues the same run, since another would
    /// cost a sync. False if parsing may go on now. Precondition: commands are left.
    func pauseFilling(at deadline: inout NIODeadline?, allowedUpTo allowedEnd: Int) -> Bool {
        let now = eventLoop.now
        let end = deadline ?? now + .milliseconds(2)
        deadline = end
        guard now >= end, !run.isEmpty, !isAtTransaction, case let version = shared.service.placesVersion,
            !keyCache.isStale
        else { return false }
        state.activity = .yielding
        eventLoop.scheduleTask(in: .microseconds(50)) { [self] in
            // A key must have one place throughout a run.
            if shared.service.placesVersion == version { fillRun(allowedUpTo: allowedEnd) } else { startRun() }
        }
        return true
    }

    /// The commands that run together count as one request, until the connection takes others or is idle.
    func beginFlight() {
        inFlight.begin("Redis")
        if let caller = session.pass?.caller { inFlight.identify(caller) }
    }

    func name(_ arguments: Arguments) {
        if arguments.count > 0, let name = CommandName(arguments[0]) { inFlight.add(command: name.rawValue) }
    }
}

/// The kinds of direct commands that were named. A long pipeline has only a few.
struct NamedCommands {
    private var bits: UInt64 = 0

    /// - Parameter text: the name from which the command was parsed
    @inline(__always)
    mutating func name(
        _ command: PipelineCommand, _ text: @autoclosure () -> UnsafeRawBufferPointer, in request: RequestInFlight
    ) {
        let index =
            command.kind == .value
            ? 32 + command.verb.rawValue : 2 * command.kind.rawValue + (command.isReversed ? 1 : 0)
        guard bits & 1 << index == 0 else { return }
        bits |= 1 << index
        request.add(command: text())
    }
}
