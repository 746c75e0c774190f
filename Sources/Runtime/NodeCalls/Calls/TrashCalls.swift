package import Leaderboards
package import ShardEngine
package import ShardModel

/// Lists a project's deleted leaderboards in one shard: a name in that shard, run cursor, varint limit.
package struct TrashQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = [DeletedLeaderboard]
    package static let operation: PeerOperation = "trash-list"

    package var key: LeaderboardKey
    package var cursor: String
    package var limit: Int

    package init(_ key: LeaderboardKey, after cursor: String, limit: Int) {
        (self.key, self.cursor, self.limit) = (key, cursor, limit)
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [DeletedLeaderboard] {
        shard.deletedLeaderboards(of: key.project, at: now).page(after: cursor, limit: limit)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(cursor)
        writer.writeCount(limit)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(try reader.readValue(), after: try reader.readString(), limit: try reader.readCount())
    }
}

/// A change of a deleted leaderboard: its name, optionally the time of its deletion.
package protocol TrashChange: LeaderboardChange, Hashable {
    var deletedAt: Timestamp? { get }

    init(_ key: LeaderboardKey, deletedAt: Timestamp?)
}

extension TrashChange {
    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(inTrash: key, deletedAt: deletedAt, at: now)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeOptional(deletedAt)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(try reader.readValue(), deletedAt: try reader.readOptionalTime())
    }
}

/// Brings a deleted leaderboard back.
package struct UndeletionRequest: TrashChange {
    package typealias Answer = LeaderboardDescription
    package static let operation: PeerOperation = "undelete"

    package var key: LeaderboardKey
    package var deletedAt: Timestamp?

    package init(_ key: LeaderboardKey, deletedAt: Timestamp?) { (self.key, self.deletedAt) = (key, deletedAt) }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> LeaderboardDescription
    {
        try shard.undelete(key, deletedAt: deletedAt, into: &record)
    }
}

/// Removes a deleted leaderboard permanently.
package struct TrashPurgeRequest: TrashChange {
    package typealias Answer = PeerNothing
    package static let operation: PeerOperation = "trash-purge"

    package var key: LeaderboardKey
    package var deletedAt: Timestamp?

    package init(_ key: LeaderboardKey, deletedAt: Timestamp?) { (self.key, self.deletedAt) = (key, deletedAt) }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> PeerNothing
    {
        try shard.purgeFromTrash(key, deletedAt: deletedAt, into: &record)
        return PeerNothing()
    }
}

/// One step of an erasure in a shard's trash: a name in that shard, run user, u8 whether undeleted leaderboards are
/// included, run the last id. Returns the key that it covered, or none at the end.
package struct TrashErasureRequest: LeaderboardChange, Hashable {
    package typealias Answer = [LeaderboardKey]
    package static let operation: PeerOperation = "trash-erase"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var walk: TrashWalk

    package init(_ key: LeaderboardKey, user: [UInt8], _ walk: TrashWalk) {
        (self.key, self.user, self.walk) = (key, user, walk)
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: walk, in: key.project)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> [LeaderboardKey]
    {
        try shard.eraseFromTrash(user, walk, in: key.project, into: &record).map { [$0] } ?? []
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(user)
        writer.write(flag: walk.includesUndeleted)
        writer.writeRun(walk.last)
        walk.kind.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try reader.readValue()
        user = try reader.readArray()
        walk = TrashWalk(includingUndeleted: try reader.readFlag())
        walk.last = try reader.readString()
        walk.kind = try reader.readValue()
    }
}

/// Asks when a leaderboard was in the trash: its name.
package struct AbsencesQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = [Absence]
    package static let operation: PeerOperation = "absences"

    package var key: LeaderboardKey

    package init(_ key: LeaderboardKey) { self.key = key }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Absence] {
        try shard.absences(of: key, at: now)
    }

    package func write(to writer: inout ByteWriter) { key.write(to: &writer) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { key = try reader.readValue() }
}
