/// The route to the owner of a place: another node of this region, or another region.
///
/// What a service can't do here it sends there itself, since only the service knows what the request looks like in bytes.
package protocol ShardRouting: SortedSetService {
    /// This node's number.
    var me: UInt64 { get }

    /// Where Redis clients reach the nodes, for those nodes that say so.
    var redisEndpoints: [(node: UInt64, endpoint: PeerAddress.Endpoint, pool: String)] { get }
    /// The pool whose nodes serve a project. Empty for the shared nodes.
    func pool(of project: String) -> String

    /// The node that owns a place, if it is another one of this region, and known.
    func owner(at place: ShardPlace) -> UInt64?

    /// The same for reads, which are counted. Nil if this node answers them as a follower.
    func owner(at place: ShardPlace, forReads count: Int) -> UInt64?
    /// The region that has a place; nil if it is this one.
    func region(at place: ShardPlace) -> String?

    /// Carries something out here or at its owner, and tries again while nothing was done and there is time.
    ///
    /// - Parameters:
    ///   - isRepeatable: doing it twice is the same as doing it once
    ///   - first: the error that an earlier attempt ended with
    ///   - owner: the node that returned this error; nil for this node
    ///   - there: asks a node; the time is what is left
    func route<Value: Sendable>(
        isRepeatable: Bool, after first: ServiceError?, from owner: UInt64?,
        here: () async throws(ServiceError) -> Value,
        there: (UInt64, Duration) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value

    /// Asks one node, once.
    func ask<Request: PeerMessage, Value: PeerMessage>(
        _ node: UInt64, _ operation: PeerOperation, _ request: Request, within time: Duration
    ) async throws(ServiceError) -> Value

    /// Asks another region, again while nothing was done and there is time.
    func ask<Request: PeerMessage, Value: PeerMessage>(
        region: String, _ operation: PeerOperation, _ request: Request, isRepeatable: Bool
    ) async throws(ServiceError) -> Value

    /// Asks the owner of a place without a task: the first attempt of a request, of which `route` makes the next ones. False if
    /// that can't be done here; then nothing was sent.
    func begin(
        _ operation: PeerOperation, _ request: some PeerMessage, to owner: UInt64, _ answered: @escaping PeerAnswered
    ) -> Bool

    /// Waits.
    func pause(_ time: Duration) async
}

extension ShardRouting {
    package func region(at place: ShardPlace) -> String? { nil }

    package func ask<Request: PeerMessage, Value: PeerMessage>(
        region: String, _ operation: PeerOperation, _ request: Request, isRepeatable: Bool
    ) async throws(ServiceError) -> Value {
        throw .unavailable("there are no other regions", retryAfter: 60)
    }

    package func route<Value: Sendable>(
        isRepeatable: Bool, after first: ServiceError?,
        here: () async throws(ServiceError) -> Value,
        there: (UInt64, Duration) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value {
        try await route(isRepeatable: isRepeatable, after: first, from: nil, here: here, there: there)
    }
}
