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
                let results = await some.concurrentResults { key throws(ServiceError) in
                    // It may have been deleted in the meantime.
                    try await self.run(DescriptionQuestion(key: key), ignoring: \.isUnknownLeaderboard)
                }
                for result in results { if let description = try result.get() { page.append(description) } }
            }
            guard page.count < limit, keys.count >= wanted, let last = keys.last else { return page }
            place = last.database == 0 ? place.following(last) : .behind(id: LeaderboardKey.idAfterDatabases)
        }
    }
}
