import Leaderboards
import ShardModel

/// Operation 60, moves a leaderboard or a part into the trash or out of it: u32 its number, run the prefix of its
/// `DeletedLeaderboard`, which is empty on the way out.
///
/// The number stays, so remembered requests still refer to it.
struct TrashOperation {
    let leaderboard: UInt32
    let prefix: String

    func newKey(for key: LeaderboardKey) -> LeaderboardKey {
        LeaderboardKey(project: key.project, id: prefix + key.untrashed.id)
    }
}

extension TrashOperation: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(prefix)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        prefix = try reader.readString()
    }
}

extension Shard {
    func log(_ operation: TrashOperation, into record: inout RecordBuilder) {
        begin(.trash, in: &record)
        operation.write(to: &record.writer)
        let isApplied = apply(operation)
        precondition(isApplied, "the new key must be free")
    }

    /// False if it doesn't suit the shard.
    func apply(_ operation: TrashOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        let (old, new) = (leaderboard.key, operation.newKey(for: leaderboard.key))
        guard !leaderboard.isPlainSet, old.isTrashed != new.isTrashed, numbers[new] == nil else { return false }
        let account = usage.account(of: old.project)
        if new.isTrashed { account.count(LeaderboardSize(), insteadOf: leaderboard.countedSize) }
        leaderboard.draft?.abandonFill()
        leaderboard.rename(to: new, createdAt: leaderboard.createdAt)
        if old.isTrashed { account.count(leaderboard.countedSize, insteadOf: LeaderboardSize()) }
        numbers[new] = leaderboard.number
        numbers[old] = nil
        if !old.isPart {
            account.holdings.leaderboards -= 1
            account.counters.leaderboardsDeleted &+= 1
            deletions.add(old, number: leaderboard.number)
        } else if !new.isPart {
            account.holdings.leaderboards += 1
            account.counters.leaderboardsCreated &+= 1
            if leaderboard.reviewSummary != nil { listAsReviewed(new) }
        }
        recent.removeAll()
        changed(leaderboard)
        leaderboard.enlist()
        return true
    }
}
