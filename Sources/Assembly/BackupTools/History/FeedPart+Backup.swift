import BackupStorage
import EventHistories
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import StoragePorts

extension FeedPart {
    /// A shard's first part, with which the feed continues after `point` in the log that the backup was taken from.
    init(after point: RestorePoint, of shard: ShardBackup, in backup: BackupDirectory) throws {
        let records = try ShardHistory(shard, to: point, in: backup)
        let checkpoint = try records.openCheckpoint()
        var place = checkpoint.map { ShardPoint($0.manifest) } ?? .start
        var known = try checkpoint?.feedBoards() ?? FeedBoards()
        while let entry = try records.next() {
            var decoder = EventDecoder(entry.record, hash: entry.hash) { _ in .nothing }
            // Only plain sets arrive without an announcement.
            while let unknown = try decoder.decode(&known) { known.learn(unknown, nil) }
            _ = known.takeChanges()
            (place.number, place.hash, place.epoch) = (entry.record.number, entry.hash, entry.record.epoch)
        }
        // The backup knows only the positions at which its files end. The feed skips records that it already has.
        if let log = shard.logs.last(where: { $0.last <= place.number }), log.last > records.checkpoint?.number ?? 0 {
            place.position = LogPosition(log.position)
        }
        self.init(shard: records.shard, after: nil, place: place)
        boards = known.known.compactMap { number, board in board.map { FeedBoards.Change(number: number, board: $0) } }
    }
}
