package import NodeCalls
package import NodeRuntime
internal import ShardModel
internal import Synchronization

/// The nodes of a cluster as if they were one: what this node doesn't own is asked of its owner.
///
/// This node follows the log, so it knows the owners. If it is known that another node owns a shard, or the shard
/// returns `.moved`, the owner is asked over a link. A `Route` decides what happens to the request after that.
package final class RoutedService: Sendable {
    package let node: Node
    let links: any PeerLinks
    private let directory: any PeerDirectory
    private let limits: RoutingLimits
    private let state = Mutex(State())

    private struct State {
        var budget = RetryBudget()
        var waitingCount = 0
    }

    package init(
        _ node: Node, links: any PeerLinks, directory: any PeerDirectory, limits: RoutingLimits = RoutingLimits()
    ) {
        self.directory = directory
        self.node = node
        self.links = links
        self.limits = limits
    }

    /// This node's number.
    package var me: UInt64 { node.configuration.node }
    var clock: any NodeClock { node.clock }
    package func clusterSupports(revision: Int) -> Bool { node.clusterSupports(revision: revision) }
    package var shardCount: Int { node.configuration.shardCount }

    func makeRoute(isRepeatable: Bool, isSent: Bool = false) -> Route {
        Route(from: me, deadline: clock.uptime() + limits.timeMax, isRepeatable: isRepeatable, isSent: isSent)
    }

    var askedWithin: Duration { limits.timeMax }

    var spread: Double { Double(clock.randomNumber() >> 11) / Double(1 << 53) }

    /// Carries something out here or at its owner, and tries again while nothing was done and there is time.
    ///
    /// - Parameters:
    ///   - isRepeatable: doing it twice is the same as doing it once
    ///   - place: where it belongs; if another node is known to own that, this one isn't asked first
    ///   - first: the error that an earlier attempt ended with
    ///   - owner: the node that returned this error; nil for this node
    ///   - there: asks a node; the time is what is left
    func route<Value: Sendable>(
        isRepeatable: Bool, at place: ShardPlace?, after first: ServiceError? = nil, from owner: UInt64? = nil,
        here: () async throws(ServiceError) -> Value,
        there: (UInt64, Duration) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value {
        var failure = first ?? place.flatMap { self.owner(at: $0) }.map { .moved(to: $0) }
        if failure == nil {
            do throws(ServiceError) { return try await here() } catch { failure = error }
        }
        var route = makeRoute(isRepeatable: isRepeatable, isSent: owner != nil)
        var asked = owner
        while true {
            let pause: Duration
            switch route.step(after: failure!, from: asked, at: clock.uptime(), spread: spread) {
            case .fail(let error): throw error
            case .node(let owner) where mayBeSent(route):
                asked = owner
                do throws(ServiceError) {
                    let value = try await there(owner, max(route.deadline - clock.uptime(), .milliseconds(1)))
                    giveBack(route)
                    return value
                } catch {
                    if !error.isBurden { giveBack(route) }
                    failure = error
                }
                continue
            // The retry budget is empty. It begins again after others.
            case .node: pause = try route.postpone(at: clock.uptime(), spread: spread)
            case .wait(let time): pause = time
            }
            try await wait(pause)
            asked = nil
            do throws(ServiceError) { return try await here() } catch { failure = error }
        }
    }

    /// Repeats a call that goes to none of this region's nodes, while nothing was done and there is time.
    ///
    /// - Parameter call: gets the time that is left
    package func retry<Value: Sendable>(
        isRepeatable: Bool, _ call: (Duration) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value {
        var route = makeRoute(isRepeatable: isRepeatable)
        while true {
            let failure: ServiceError
            do throws(ServiceError) {
                return try await call(max(route.deadline - clock.uptime(), .milliseconds(1)))
            } catch {
                failure = error
            }
            switch route.step(after: failure, from: Self.nobody, at: clock.uptime(), spread: spread) {
            case .fail(let error): throw error
            case .node: throw failure
            case .wait(let time): try await wait(time)
            }
        }
    }

    /// Repeats a call for as long as it looks for leaderboards where they no longer are, and there is time.
    package func repeating<Value>(while stale: ServiceError, _ call: () async throws(ServiceError) -> Value)
        async throws(ServiceError) -> Value
    {
        var end: Duration?
        while true {
            do throws(ServiceError) { return try await call() } catch {
                guard error == stale, await pause(until: &end) else { throw error }
            }
        }
    }

    /// Waits a moment for news of a move. False if the time is over, which begins with the first call.
    package func pause(until end: inout Duration?) async -> Bool {
        let deadline = end ?? clock.uptime() + limits.timeMax
        end = deadline
        guard clock.uptime() < deadline else { return false }
        return (try? await wait(.milliseconds(50))) != nil
    }

    /// The other nodes of this region.
    package var peers: [UInt64] { directory.nodes().filter { $0 != me } }

    /// The number of no node.
    private static var nobody: UInt64 { .max }

    /// False if the retry budget is empty.
    func mayBeSent(_ route: Route) -> Bool {
        state.withLock { state in
            if route.isRetry { return state.budget.takeOne() }
            if route.sendCount == 1 { state.budget.noteFirst() }
            return true
        }
    }

    /// Returns the token of a retry that was answered, or cost the other node nothing.
    func giveBack(_ route: Route) {
        if route.isRetry { state.withLock { $0.budget.giveBack() } }
    }

    func wait(_ time: Duration) async throws(ServiceError) {
        let isAdmitted = state.withLock { state in
            guard state.waitingCount < limits.waitingCountMax else { return false }
            state.waitingCount += 1
            return true
        }
        guard isAdmitted else { throw .overloaded(retryAfter: 1) }
        defer { state.withLock { $0.waitingCount -= 1 } }
        do { try await clock.sleep(for: time) } catch {
            throw .unavailable("the request was cancelled", retryAfter: 1)
        }
    }

    /// Where Redis clients reach the nodes, for those nodes that say so.
    package var redisEndpoints: [(node: UInt64, endpoint: PeerAddress.Endpoint, pool: String)] {
        directory.nodes().compactMap { node in
            guard let address = directory.address(of: node), let redis = address.redis else { return nil }
            return (node, redis, address.pool)
        }
    }

    package func pool(of project: String) -> String {
        node.places.layout.dedications.all.first { $0.projects.contains(project) }?.pool ?? ""
    }

    /// Waits.
    package func pause(_ time: Duration) async { try? await clock.sleep(for: time) }

    /// Asks one node, once.
    package func ask<Request: PeerMessage, Value: PeerMessage>(
        _ node: UInt64, _ operation: PeerOperation, _ request: Request, within time: Duration
    ) async throws(ServiceError) -> Value {
        let bytes = try await links.callInTrace(operation, request.encoded, to: node, within: time)
        return try decodeAnswer(bytes)
    }

    /// Asks the owner of a place without a task: the first attempt of a request, of which `route` makes the next ones.
    /// False if that can't be done here; then nothing was sent.
    package func begin(
        _ operation: PeerOperation, _ request: some PeerMessage, to owner: UInt64, _ answered: @escaping PeerAnswered
    ) -> Bool {
        let isBegun = links.begin(operation, request.encoded, to: owner, within: limits.timeMax, answered)
        if isBegun { state.withLock { $0.budget.noteFirst() } }
        return isBegun
    }

    /// The node that owns a place, if it is another one, and known.
    package func owner(at place: ShardPlace) -> UInt64? {
        node.owner(at: place)
    }
}

package struct RoutingLimits: Sendable {
    /// How long a request waits while no node can carry it out.
    package var timeMax: Duration = .seconds(5)
    /// How many requests may wait at once; further ones get `.overloaded`.
    package var waitingCountMax = 4096

    package init() {}
}

extension ServiceError {
    /// Whether the other node has worked for nothing.
    fileprivate var isBurden: Bool {
        switch self {
        // Its shard is being divided. All writers wait then, and would use the budget up.
        case .moved(to: nil): false
        case .moved, .outcomeUnknown, .overloaded: true
        case .unavailable, .refused, .noSpace, .corrupted: false
        }
    }
}
