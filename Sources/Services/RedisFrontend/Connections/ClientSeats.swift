internal import Admission
internal import ControlPlane
internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import Synchronization
internal import Tenancy

/// Shares a node's Redis connections among tenants. All clients that haven't authenticated count as one payer.
///
/// One tenant may have all connections while nobody else wants one. At the limit, a new client gets a moment to
/// authenticate, and then replaces a connection of the heaviest payer or is refused. So a stranger disconnects nobody.
final class ClientSeats: Sendable {
    fileprivate typealias Table = FairShare<String>.Table<ObjectIdentifier, RedisConnection>

    fileprivate static let patience = TimeAmount.seconds(1)
    fileprivate let tables = Mutex((seated: Table(capacity: .max), waiting: Table(capacity: 64)))
}

extension RedisConnection {
    static let tooManyClients = CommandError("ERR max number of clients reached")

    /// Called for a new connection and for a new caller. False if the client must be refused.
    func takeSeat() -> Bool {
        let (id, tenant) = (ObjectIdentifier(self), session.caller?.tenant)
        let payer = tenant?.text ?? ""
        return shared.configuration.seats.tables.withLock { tables in
            tables.seated.remove(id)
            tables.waiting.remove(id)
            if tables.seated.count >= shared.configuration.connectionCountMax {
                guard tenant != nil else {
                    let address = session.address?.site.description ?? ""
                    for other in tables.waiting.set(self, for: id, owner: address) { other.dismiss(in: .zero) }
                    dismiss(in: ClientSeats.patience)
                    return true
                }
                guard let victim = tables.seated.evict(for: payer) else { return false }
                victim.eventLoop.execute { victim.context?.channel.evict() }
            }
            tables.seated.set(self, for: id, owner: payer)
            return true
        }
    }

    func leaveSeat() {
        shared.configuration.seats.tables.withLock { tables in
            tables.seated.remove(ObjectIdentifier(self))
            tables.waiting.remove(ObjectIdentifier(self))
        }
    }

    /// Refuses the client unless it has a seat by then.
    private func dismiss(in delay: TimeAmount) {
        eventLoop.scheduleTask(in: delay) { [weak self] in
            guard let self, shared.configuration.seats.tables.withLock({ $0.seated[ObjectIdentifier(self)] == nil })
            else { return }
            output.writeImmutableBuffer(ByteBuffer(Self.tooManyClients))
            sendOutput()
            context?.channel.evict()
        }
    }
}
