internal import ControlPlane
internal import Leaderboards
import NodeCalls
internal import ShardModel
internal import Tenancy

extension LeaderboardService {
    /// The next leaderboards of a project that a caller may use, in the order of their ids. The cost depends on the key's
    /// patterns, and not on how many other leaderboards lie between.
    func list(for caller: Caller, after id: String?, limit: Int) async throws(ServiceError) -> [LeaderboardDescription]
    {
        let project = caller.project.text
        guard let patterns = caller.leaderboardPatterns else {
            return try await list(project: project, after: id, limit: limit)
        }
        var found: [LeaderboardDescription] = []
        // Everything up to this id has been looked at.
        var last = id ?? ""
        for (stem, isPrefix) in patterns where found.count < limit {
            if last < stem {
                last = stem
                do throws(ServiceError) {
                    found.append(try await describe(LeaderboardKey(project: project, id: stem)).value)
                } catch .refused(.unknownLeaderboard) {
                    // A pattern needn't name one that exists.
                }
            }
            guard isPrefix, last.utf8.starts(with: stem.utf8) else { continue }
            // What a page has beyond the prefix is described in vain, so pages begin small.
            var portion = 8
            while found.count < limit {
                let page = try await list(project: project, after: last.isEmpty ? nil : last, limit: portion)
                let matching = page.prefix { $0.key.id.utf8.starts(with: stem.utf8) }
                found += matching
                last = matching.last?.key.id ?? last
                if matching.count < portion { break }
                portion *= 4
            }
        }
        return Array(found.prefix(limit))
    }
}
