package import Leaderboards
package import NodeCalls
import NodeRuntime
package import ShardEngine

// Work runs on this node's shards only. If they return that another node has the place, the service forwards the work
// itself.
extension RoutedService: ShardRouting {
    package func place(of key: LeaderboardKey) -> ShardPlace { node.place(of: key) }
    package var placesVersion: UInt64 { node.placesVersion }
    package var localPlaces: ShardPlaces? { node.places }

    package func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value {
        try await node.perform(at: place, loading: keys, changing: changing, body)
    }

    package func enqueue(_ work: any ShardWork, at place: ShardPlace) { node.enqueue(work, at: place) }
    package func wait(_ work: any WaitingWork, at place: ShardPlace) { node.wait(work, at: place) }
    package func endWait(of work: any WaitingWork, at place: ShardPlace) { node.endWait(of: work, at: place) }
    package func waitingCount() async -> Int { await node.waitingCount() }

    package func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {
        try await node.deletePlainSets(of: project, database: database, at: place)
    }

    package func owner(at place: ShardPlace, forReads count: Int) -> UInt64? { node.owner(at: place, forReads: count) }

    package var routing: (any ShardRouting)? { self }

    package func route<Value: Sendable>(
        isRepeatable: Bool, after first: ServiceError?, from owner: UInt64?,
        here: () async throws(ServiceError) -> Value,
        there: (UInt64, Duration) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value {
        try await route(isRepeatable: isRepeatable, at: nil, after: first, from: owner, here: here, there: there)
    }
}
