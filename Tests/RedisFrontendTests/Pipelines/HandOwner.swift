import Leaderboards
import NIOCore
import NodeCalls
import ShardEngine
import ShardModel

@testable import RedisFrontend

/// A node that owns few shards or none. The test answers its requests from the owner's shards, and nothing is retried.
///
/// Sendable because the requests are accessed on one event loop.
final class HandOwner: ShardRouting, @unchecked Sendable {
    private let shards: HandShards
    private let owned: Set<Int>
    private var requests: [(operation: PeerOperation, bytes: [UInt8], answered: PeerAnswered)] = []

    init(_ shards: HandShards, owning owned: Set<Int> = []) {
        (self.shards, self.owned) = (shards, owned)
    }

    /// Runs or fails the requests that were sent so far, and returns their number.
    func answer(on eventLoop: any EventLoop, failing error: ServiceError? = nil) -> Int {
        let due = exchange(&requests, with: [])
        let peer = RedisPeerService(shards)
        for (operation, bytes, answered) in due {
            if let error {
                answered(.success(PeerAnswer<CommandReplies>(.failure(error)).encoded))
            } else if !peer.begin(operation, bytes, on: eventLoop, { answered(.success($0)) }) {
                answered(.failure(.unknownOperation))
            }
        }
        return due.count
    }

    func begin(
        _ operation: PeerOperation, _ request: some PeerMessage, to owner: UInt64, _ answered: @escaping PeerAnswered
    ) -> Bool {
        requests.append((operation, request.encoded, answered))
        return true
    }

    var me: UInt64 { 1 }
    var routing: (any ShardRouting)? { self }
    var redisEndpoints: [(node: UInt64, endpoint: PeerAddress.Endpoint, pool: String)] { [] }
    func pool(of project: String) -> String { "" }
    func owner(at place: ShardPlace) -> UInt64? { owned.contains(place.index) ? nil : 2 }
    func owner(at place: ShardPlace, forReads count: Int) -> UInt64? { owner(at: place) }
    func place(of key: LeaderboardKey) -> ShardPlace { shards.place(of: key) }
    func pause(_ time: Duration) async {}

    func route<Value: Sendable>(
        isRepeatable: Bool, after first: ServiceError?, from owner: UInt64?,
        here: () async throws(ServiceError) -> Value, there: (UInt64, Duration) async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value { throw first ?? .stopping }

    func ask<Request: PeerMessage, Value: PeerMessage>(
        _ node: UInt64, _ operation: PeerOperation, _ request: Request, within time: Duration
    ) async throws(ServiceError) -> Value { throw .stopping }

    func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value { throw .moved(to: 2) }

    func enqueue(_ work: any ShardWork, at place: ShardPlace) {
        if owned.contains(place.index) { shards.enqueue(work, at: place) } else { work.finish(.failure(.moved(to: 2))) }
    }

    func wait(_ work: any WaitingWork, at place: ShardPlace) { work.finish(.failure(.moved(to: 2))) }
    func endWait(of work: any WaitingWork, at place: ShardPlace) {}
    func waitingCount() async -> Int { 0 }
    func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey] { [] }
    func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {}
    func readiness() async -> Readiness { .ready }
}
