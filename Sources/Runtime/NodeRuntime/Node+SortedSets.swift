package import Leaderboards
package import NodeCalls
package import ShardEngine

extension Node: SortedSetService {
    package func place(of key: LeaderboardKey) -> ShardPlace {
        places.place(of: key)
    }

    package var placesVersion: UInt64 { environment.table.version }

    /// The node that owns a place, if it is another one, and known.
    package func owner(at place: ShardPlace) -> UInt64? { try? shard(at: place).ownerElsewhere }

    /// The same for reads, which are counted. Nil if this node answers them as a follower.
    package func owner(at place: ShardPlace, forReads count: Int) -> UInt64? {
        try? shard(at: place).ownerElsewhere(forReads: count)
    }

    package func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value {
        try await shard(at: place).perform(loading: keys, changing: changing, body)
    }

    package func enqueue(_ work: any ShardWork, at place: ShardPlace) {
        do throws(ServiceError) {
            try shard(at: place).enqueue(work, at: place)
        } catch {
            work.finish(.failure(error))
        }
    }

    package func enqueue(_ work: any JointWork) {
        guard let jointQueue, (try? shards()) != nil else { return work.decline() }
        jointQueue.add(work)
    }

    package func wait(_ work: any WaitingWork, at place: ShardPlace) {
        do throws(ServiceError) {
            try shard(at: place).wait(work)
        } catch {
            work.finish(.failure(error))
        }
    }

    package func endWait(of work: any WaitingWork, at place: ShardPlace) {
        // A stopping node ends every wait.
        guard let shards = try? shards() else { return }
        shards[place.index].endWait(of: work)
    }

    package func waitingCount() async -> Int { await ((try? shards()) ?? []).inspect { $0.waiting.count }.reduce(0, +) }

    package func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey] {
        try await askShards { shard throws(ServiceError) in try await shard.keys(of: project) }.flatMap { $0 }
    }

    package func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {
        try await shard(at: place).deletePlainSets(of: project, database: database, at: place)
    }
}

extension ShardActor {
    func perform<Value: Sendable>(
        loading keys: [LeaderboardKey], changing: Bool,
        _ body: (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value {
        let project = keys.first?.project ?? ""
        if !keys.isEmpty { try await turn(of: project, cost: keys.count) }
        while true {
            if changing { try await awaitRoom(for: project) }
            if changing { try admitWrite() } else { try await admitRead(of: project) }
            guard let missing = keys.lazy.map({ self.shard.missing(for: $0) }).first(where: { !$0.isEmpty }) else {
                break
            }
            try await load(missing)
        }
        for key in keys { try expect(key) }
        try admitWaiter(of: project)
        let seed = nextSeed()
        return try await write("Redis command", project: project) { shard, record in body(shard, &record, seed) }.value
    }
}
