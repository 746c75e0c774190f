import ClusterTopology
package import Leaderboards
package import NodeCalls
import NodeRuntime
package import ShardEngine
import ShardModel

extension RegionalService: ShardRouting {
    package func place(of key: LeaderboardKey) -> ShardPlace { regions.place(of: key, routed.place(of: key)) }
    package var placesVersion: UInt64 { routed.placesVersion &+ regions.moved.digest }

    package func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value {
        try expectHere(place)
        return try await routed.perform(at: place, loading: keys, changing: changing, body)
    }

    package func enqueue(_ work: any ShardWork, at place: ShardPlace) {
        do throws(ServiceError) {
            try expectHere(place)
            routed.enqueue(work, at: place)
        } catch {
            // The service then sends the work to the home region.
            if error.isRouted, enqueueAtMirror(work, at: place) { return }
            work.finish(.failure(error))
        }
    }

    package func wait(_ work: any WaitingWork, at place: ShardPlace) {
        do throws(ServiceError) {
            try expectHere(place)
            routed.wait(work, at: place)
        } catch {
            work.finish(.failure(error))
        }
    }

    package func endWait(of work: any WaitingWork, at place: ShardPlace) {
        if region(at: place) == nil { routed.endWait(of: work, at: place) }
    }

    package func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {
        try expectHere(place)
        try await routed.deletePlainSets(of: project, database: database, at: place)
    }

    /// Throws for places that this region doesn't have, or may not have any more.
    private func expectHere(_ place: ShardPlace) throws(ServiceError) {
        if let problem = regions.problem { throw problem }
        if region(at: place) != nil { throw .moved(to: nil) }
    }

    package func waitingCount() async -> Int { await routed.waitingCount() }

    /// The keys of this region and of others.
    package func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey] {
        var keys = try await routed.keys(of: project).filter { regions.home(of: $0) == regions.me }
        for region in regions.awayHomes(ofProject: project) {
            let others: PeerList<LeaderboardKey> = try await ask(
                region: region, .projectKeys, PeerName(project), isRepeatable: true)
            keys += others.elements.filter { regions.home(of: $0) == region }
        }
        return keys
    }

    // MARK: Routing

    package var routing: (any ShardRouting)? { self }
    package var me: UInt64 { routed.me }
    package var redisEndpoints: [(node: UInt64, endpoint: PeerAddress.Endpoint, pool: String)] { routed.redisEndpoints }
    package func pool(of project: String) -> String { routed.pool(of: project) }
    package func region(at place: ShardPlace) -> String? { regions.region(at: place) }

    package func owner(at place: ShardPlace) -> UInt64? {
        regions.problem != nil || region(at: place) != nil ? nil : routed.owner(at: place)
    }

    package func owner(at place: ShardPlace, forReads count: Int) -> UInt64? {
        regions.problem != nil || region(at: place) != nil ? nil : routed.owner(at: place, forReads: count)
    }

    package func route<Value: Sendable>(
        isRepeatable: Bool, after first: ServiceError?, from owner: UInt64?,
        here: () async throws(ServiceError) -> Value,
        there: (UInt64, Duration) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value {
        try await routed.route(isRepeatable: isRepeatable, after: first, from: owner, here: here, there: there)
    }

    package func ask<Request: PeerMessage, Value: PeerMessage>(
        _ node: UInt64, _ operation: PeerOperation, _ request: Request, within time: Duration
    ) async throws(ServiceError) -> Value {
        try await routed.ask(node, operation, request, within: time)
    }

    package func ask<Request: PeerMessage, Value: PeerMessage>(
        region: String, _ operation: PeerOperation, _ request: Request, isRepeatable: Bool
    ) async throws(ServiceError) -> Value {
        if isDown(region) { throw .unreachable(region: region) }
        let bytes = request.encoded
        return try await routed.retry(isRepeatable: isRepeatable) { (time) async throws(ServiceError) in
            do throws(ServiceError) {
                return try decodeAnswer(try await regions.links.call(operation, bytes, to: region, within: time))
            } catch {
                // Gateways don't name another region to ask.
                throw error.isRouted
                    ? .unavailable("region \(region) has no owner for it", retryAfter: 1) : error
            }
        }
    }

    package func begin(
        _ operation: PeerOperation, _ request: some PeerMessage, to owner: UInt64, _ answered: @escaping PeerAnswered
    ) -> Bool {
        routed.begin(operation, request, to: owner, answered)
    }

    package func pause(_ time: Duration) async { await routed.pause(time) }
}
