internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import Tenancy

extension RedisConnection {
    /// Checks the rate limits once for all remaining commands of the batch.
    func charge(_ count: Int) {
        if let charge = earlyCharge.take() { return allow(charge) }
        guard let pass = session.pass else { return allow((count, nil)) }
        if let charge = shared.gatekeeper.chargeAtOnce(pass, upTo: count) { return allow(charge) }
        let isStarted = shared.background.run { [self] in
            let charge = await shared.gatekeeper.acquire(pass, upTo: count)
            eventLoop.execute { self.chargeArrived(charge) }
        }
        if isStarted { state.activity = .charging } else { allow((0, .unavailable)) }
    }

    /// Counts direct reads and errors, and those that the session has counted.
    func note(reads: Int = 0, errors: Int = 0) {
        let (reads, errors) = (reads + session.readCount, errors + session.writer.errorCount)
        guard reads > 0 || errors > 0 else { return }
        (session.readCount, session.writer.errorCount) = (0, 0)
        guard let pass = session.pass else { return }
        if reads > 0 { shared.gatekeeper.note(reads: reads, of: pass) }
        if errors > 0 { pass.caller.note(errors: errors) }
    }

    /// Direct commands that may run without further checks.
    var directRights: DirectRights {
        session.transaction.isOpen || !session.allowsDirectCommands ? .none : session.pass?.caller.directRights ?? .none
    }
}
