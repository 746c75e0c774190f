/// A backlog as the shard's owner sees it. `returnCount` changes when the leaderboard comes back from the trash, where
/// it has refused verdicts.
package typealias OwnRunBacklog = (backlog: RunBacklog, returnCount: Int)
