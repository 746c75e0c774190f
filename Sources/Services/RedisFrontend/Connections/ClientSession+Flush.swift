internal import AsyncIO
internal import Leaderboards
import NodeCalls
internal import RedisProtocol
internal import ShardModel

// FLUSHALL and FLUSHDB delete the keys of a project or of one database. Leaderboards with a definition remain, as they do
// after DEL: only an HTTP request that names one deletes it.
extension ClientSession {
    /// Flushes all shards in parallel, each in one step. Replies when everything is durable.
    ///
    /// - Parameter keys: all keys of the flushed databases
    mutating func flush(_ keys: [LeaderboardKey], _ project: String) async {
        var problem: ServiceError?
        var version: UInt64
        // Keys may have left a shard before it was flushed.
        repeat {
            version = context.service.placesVersion
            problem = await flushPlaces(of: keys, project)
        } while version != context.service.placesVersion
        if let problem { writer.error(CommandError(problem)) } else { writer.ok() }
    }

    func flushPlaces(of keys: [LeaderboardKey], _ project: String) async -> ServiceError? {
        let groups = Array(Dictionary(grouping: keys, by: context.service.place(of:)))
        return await groups.concurrentMap { await flush($0.value, at: $0.key, project) }.compactMap { $0 }.first
    }

    private func flush(_ keys: [LeaderboardKey], at place: ShardPlace, _ project: String) async -> ServiceError? {
        let request = FlushRequest(project, beside: keys[0], isOfAll: keys.contains { $0.database != keys[0].database })
        do throws(ServiceError) {
            do throws(ServiceError) {
                try await context.service.deletePlainSets(of: project, database: request.database, at: place)
            } catch {
                guard error.isRouted, let forwarder = context.forwarder else { throw error }
                if try await forwarder.flush(request, at: place, after: error) { return nil }
                try await delete(keys, at: place, after: error, through: forwarder)
            }
            return nil
        } catch {
            return error
        }
    }

    /// For shards in other regions. DEL deletes plain sets and refuses any others.
    private func delete(
        _ keys: [LeaderboardKey], at place: ShardPlace, after error: ServiceError, through forwarder: CommandForwarder
    ) async throws(ServiceError) {
        var rest = keys.compactMap { key in
            try? PreparedCommand([Array("del".utf8)[...], key.name[...]], project: key.project)
        }[...]
        var error: ServiceError? = error
        while !rest.isEmpty {
            let replies = try await forwarder.forward(
                rest, at: place, project: project ?? "", version: version, after: error)
            rest = rest.dropFirst(replies.count)
            error = nil
        }
    }
}
