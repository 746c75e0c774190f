package import NIOCore

/// Connections to the other nodes of a cluster.
///
/// A call goes to one node and no further. A node that doesn't own what it is asked about returns that, and the caller
/// decides.
package protocol PeerLinks: Sendable {
    /// Sends a request and returns the answer. Throws `.unavailable` if it wasn't sent, `.overloaded` if too many calls
    /// are under way, and `.outcomeUnknown` if it was sent and no answer came in time.
    func call(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration
    ) async throws(ServiceError) -> [UInt8]

    /// The same without a task: `answered` is called once, on the link's event loop, and must not block it. False if
    /// links can't do that; then nothing was sent.
    func begin(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration,
        _ answered: @escaping PeerAnswered
    ) -> Bool
}

package typealias PeerAnswered = @Sendable (Result<[UInt8], ServiceError>) -> Void

extension PeerLinks {
    package func begin(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration,
        _ answered: @escaping PeerAnswered
    ) -> Bool { false }
}

/// The addresses of nodes.
package protocol PeerDirectory: Sendable {
    /// Nil if unknown.
    func address(of node: UInt64) -> PeerAddress?
    /// All known nodes, this one included.
    func nodes() -> [UInt64]
    /// A node's name and number, for the log. Errors have only the number, since clients read them.
    func title(ofNode node: UInt64) -> String
}

extension PeerDirectory {
    package func nodes() -> [UInt64] { [] }
    package func title(ofNode node: UInt64) -> String { "\(node)" }
}

/// The address for calls of other nodes and, if known, the one for Redis clients.
package struct PeerAddress: Hashable, Sendable {
    package var host: String
    package var port: Int
    /// The address at which clients reach its Redis listener.
    package var redis: Endpoint?
    /// Empty for a shared node.
    package var pool = ""

    package struct Endpoint: Hashable, Sendable {
        package var host: String
        package var port: Int

        package init(host: String, port: Int) {
            self.host = host
            self.port = port
        }
    }

    package init(host: String, port: Int, redis: Endpoint? = nil) {
        self.host = host
        self.port = port
        self.redis = redis
    }
}

/// The receiving end of a link: carries calls out, and calls nobody itself.
package protocol PeerHandler: Sendable {
    /// Nil if it doesn't know the operation.
    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]?

    /// The same without a task, for what runs on shards: `answered` is called once, on any event loop. False if
    /// `answer` must be called instead; then nothing was begun. Called on the connection's event loop, which it must
    /// not block.
    func begin(
        _ operation: PeerOperation, _ request: [UInt8], on eventLoop: any EventLoop,
        _ answered: @escaping @Sendable ([UInt8]) -> Void
    ) -> Bool
}

extension PeerHandler {
    package func begin(
        _ operation: PeerOperation, _ request: [UInt8], on eventLoop: any EventLoop,
        _ answered: @escaping @Sendable ([UInt8]) -> Void
    ) -> Bool { false }
}
