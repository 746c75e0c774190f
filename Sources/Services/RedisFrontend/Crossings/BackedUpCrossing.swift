package import Leaderboards
package import NodeCalls
internal import RedisProtocol
internal import ShardEngine
package import ShardModel

/// A crossing that was in progress at the restored moment. A partial restore finishes it in each shard of the backup,
/// as a restored node would.
package struct BackedUpCrossing {
    package let number: UInt64
    private let pieces: [PreparedCommand]
    private let layout: ShardLayout

    /// Nil if a command would have to carry data between shards, as RENAME does.
    package init?(intent bytes: [UInt8], in layout: ShardLayout) throws(ServiceError) {
        let intent: CrossingIntent = try decodeRequest(bytes)
        number = intent.crossing
        pieces = try intent.commands.prepared(RedisConfiguration()).flatMap(\.pieces)
        self.layout = layout
        if pieces.contains(where: { $0.isWrite && Set($0.keys.map(place)).count > 1 }) { return nil }
    }

    package var changedShards: Set<Int> { Set(pieces.filter(\.isWrite).map { place(of: $0.keys[0]) }) }

    /// Runs the shard's commands that have left no footprint.
    package func finish(in offline: some OfflineShard, at time: Timestamp) throws {
        let own = pieces.enumerated().filter { $1.isWrite && place(of: $1.keys[0]) == Int(offline.id.number) }
        for part in own[...].chunks(weighing: RedisConfiguration().partByteCount, \.element.stepByteCount) {
            let keys = part.flatMap(\.element.keys)
            try offline.change(loading: keys, at: time) { shard, record in
                var runner = CommandRunner(
                    shard: shard, now: record.time, project: keys[0].project, seed: .random(in: 0 ... .max),
                    replyByteCountMax: RedisConfiguration().replyByteCountMax)
                for (index, piece) in part
                where shard.transactions.reply(toStep: Crossing.number(ofPiece: index), of: number, at: piece.keys[0])
                    == nil
                {
                    _ = runner.reply(to: piece.command, &record)
                }
            }
        }
    }

    private func place(of key: LeaderboardKey) -> Int { layout.shard(of: key) }
}
