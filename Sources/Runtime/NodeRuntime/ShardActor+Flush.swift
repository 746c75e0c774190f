internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

extension ShardActor {
    /// Deletes the plain sets of a database, or of all, in one step: other clients see all of them or none.
    func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {
        try await withRoomToDelete(nil) { () async throws(ServiceError) in
            try await flush(project, database: database, at: place)
        }
    }

    private func flush(_ project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {
        try await turn(of: project, cost: 64)
        var kinds = Keyspace.StoredKinds()
        var areValuesLeft = false
        while true {
            try await awaitRoom(for: project)
            await outlastHold(on: LeaderboardKey(project: project, id: LeaderboardKey.valueStoreID))
            try admitWrite(isDeletion: true)
            try admitWaiter(of: project)
            guard has(place), serves(project) else { throw .divided }
            try expectNoneLeaving(project)
            if database != nil, case let store = shard.missingStore(of: project), !store.isEmpty {
                try await load(store)
                continue
            }
            if areValuesLeft, let database {
                areValuesLeft = try await write("flush", project: project) { shard, record in
                    !shard.keyspace.removeValues(of: project, database: database, into: &record)
                }.value
                continue
            }
            let unknown = shard.keyspace.storedLeaderboards(
                of: project, database: database, at: environment.clock.now(), beside: kinds)
            if !unknown.isEmpty {
                kinds = try await adding(Array(unknown.prefix(Self.readAtOnce)), to: kinds)
                continue
            }
            let known = kinds
            let isAll = try await write("flush", project: project) { shard, record in
                shard.keyspace.deletePlainSets(of: project, database: database, known, into: &record)
            }
            if isAll.value { return }
            areValuesLeft = true
        }
    }

    /// How many lists of pieces are read before other commands get a thread.
    private static var readAtOnce: Int { 1024 }

    private func adding(
        _ unknown: [StoredLeaderboard], to kinds: Keyspace.StoredKinds
    ) async throws(ServiceError) -> Keyspace.StoredKinds {
        let read = environment.store.reader(of: id)
        do throws(PieceTrouble) {
            return try await onThread { () throws(LoadError) in
                var kinds = kinds
                for stored in unknown {
                    let piece = StoredPiece(kind: .leaderboardManifest, serial: stored.manifest)
                    try read(piece) { bytes throws(LoadError) in
                        do throws(ByteReader.Problem) { try kinds.add(stored, bytes) } catch {
                            throw .malformed(piece, error)
                        }
                    }
                }
                return kinds
            }
        } catch {
            // The usual way of loading them finds the damage, and goes back to the checkpoint before. Sets deleted in
            // the meantime are left out.
            try await load(unknown.filter { shard.isMissing(.leaderboard($0)) }.map { .leaderboard($0) })
            return kinds
        }
    }
}
