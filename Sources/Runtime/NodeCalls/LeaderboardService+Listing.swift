import AsyncIO
import Leaderboards
package import ShardModel

// Keys are found first, and then each leaderboard is asked for its description, wherever it is.
extension LeaderboardService where Self: SortedSetService {
    package func list(
        project: String, after id: String?, limit: Int
    ) async throws(ServiceError) -> [LeaderboardDescription] {
        var page: [LeaderboardDescription] = []
        var place = KeyPlace.behind(id: id)
        while true {
            let wanted = limit - page.count
            let keys = try await keys(of: project, from: place, countMax: wanted)
            for some in keys.filter({ $0.database == 0 }).chunks(of: 64) {
                for description in await describe(some) {
                    do throws(ServiceError) {
                        page.append(try description.get())
                    } catch .refused(.unknownLeaderboard) {
                        // It was deleted in the meantime.
                        continue
                    }
                }
            }
            guard page.count < limit, keys.count >= wanted, let last = keys.last else { return page }
            place = last.database == 0 ? place.following(last) : .behind(id: LeaderboardKey.idAfterDatabases)
        }
    }

    /// Asks at the same time; returns the answers in the order of the keys.
    private func describe(
        _ keys: [LeaderboardKey]
    ) async -> [Result<LeaderboardDescription, ServiceError>] {
        await keys.concurrentResults { key throws(ServiceError) in try await self.describe(key).value }
    }
}
