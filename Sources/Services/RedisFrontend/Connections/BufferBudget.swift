package import ControlPlane
package import Leaderboards
internal import Logging
internal import NIOCore
import NodeCalls
internal import Tenancy

/// A node's memory for the buffers of Redis clients.
package typealias BufferBudget = FairShare<TenantID>.Budget
typealias BufferReservation = FairShare<TenantID>.Reservation

extension RedisConnection {
    /// Smaller buffers are bounded by the number of connections.
    static let unchargedByteCount = 256 << 10

    /// Charges an incomplete command or an unread reply. Closes the connection if its tenant has too many of them.
    func reserve(_ byteCount: Int) -> BufferReservation? {
        guard let tenant = session.caller?.tenant else { return nil }
        let reservation = BufferReservation(of: tenant, in: shared.configuration.transfers)
        if reservation.hold(byteCount) { return reservation }
        shared.logger.notice("disconnected a Redis client of tenant \(tenant.text), whose buffers are full")
        context?.channel.evict()
        return nil
    }

    /// Returns the promise for the reply's write.
    func reserve(untilSent reply: ByteBuffer) -> EventLoopPromise<Void> {
        let (written, reservation) = (eventLoop.makePromise(of: Void.self), reserve(reply.readableBytes))
        written.futureResult.whenComplete { _ in reservation?.resize(to: 0) }
        return written
    }
}
