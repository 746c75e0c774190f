package import Leaderboards

/// The source of a backup. It is asked for one part after another and keeps no state in between.
package protocol BackupOrigin: Sendable {
    func outline() async throws -> BackupOutline
    /// Sends the newest checkpoint of a shard, as a `PieceStream` in parts of any length.
    func checkpoint(of shard: ShardID, _ body: ([UInt8]) async throws -> Void) async throws
    /// Sends the records of a log group from a position to the current durable end, as a `RecordStream`.
    func records(group: Int, from position: LogPosition, _ body: ([UInt8]) async throws -> Void) async throws
    /// Sends the dump of the control database, or nothing if there is none.
    func control(_ body: ([UInt8]) async throws -> Void) async throws
}

/// What the source has.
package struct BackupOutline: Hashable, Sendable, Codable {
    package var laurel: String
    package var source: BackupManifest.Source
    package var shardCount: Int
    /// The oldest position of each log group.
    package var groups: [UInt64]
    /// Position of each shard's last record, by shard number. Shards without records are missing.
    package var ends: [UInt16: UInt64]

    package func group(of shard: ShardID) -> Int { Int(shard.number) % groups.count }
}
