package import Logging
package import NIOCore
internal import NIOPosix
internal import Synchronization

/// Makes connections receive and send through io_uring, which takes fewer system calls than NIO's own way.
///
/// Each event loop has a ring. NIO keeps everything else: accepting, waiting, closing, and clients that read slowly.
/// Where the kernel allows no rings, connections stay as they are.
package final class SocketRings: Sendable {
    private let logger: Logger
    /// Fewer connections to an event loop are left to NIO, which needs fewer system calls for a single one.
    private let connectionCountMin: Int
    /// The ring of each event loop, by its identifier; nil if it couldn't be made.
    private let rings = Mutex<[ObjectIdentifier: SocketRing?]>([:])

    package init(connectionCountMin: Int = 8, logger: Logger) {
        self.connectionCountMin = connectionCountMin
        self.logger = logger
    }

    /// Prepares a new connection, on its event loop, before other handlers are added.
    package func prepare(_ channel: any Channel) throws {
        guard let ring = ring(of: channel.eventLoop) else { return }
        try channel.pipeline.syncOperations.addHandler(RingConnection(ring, connectionCountMin: connectionCountMin))
    }

    /// How many connections have used a ring.
    package var joinedCount: Int { rings.withLock { $0.values.reduce(0) { $0 + ($1?.joinedCount ?? 0) } } }
    /// Whether a ring couldn't be made.
    package var areForbidden: Bool { rings.withLock { $0.values.contains { $0 == nil } } }

    private func ring(of eventLoop: any EventLoop) -> SocketRing? {
        rings.withLock { rings in
            let id = ObjectIdentifier(eventLoop)
            if let ring = rings[id] { return ring }
            let ring = open(on: eventLoop, isFirst: rings.isEmpty)
            rings[id] = .some(ring)
            return ring
        }
    }

    private func open(on eventLoop: any EventLoop, isFirst: Bool) -> SocketRing? {
        do {
            return try SocketRing(on: eventLoop)
        } catch {
            if isFirst { logger.info("Connections don't use io_uring: \(error)") }
            return nil
        }
    }
}
