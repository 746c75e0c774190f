package import Leaderboards
package import ShardEngine
package import ShardModel

/// Changes how one shard treats a user of a project, in all its leaderboards: a name in that shard, run user, u8 what,
/// u8 whether this shard makes the event.
package struct UserRequest: LeaderboardChange, Hashable {
    package typealias Answer = PeerNothing
    package static let operation: PeerOperation = "project-user"

    package enum Change: UInt8, Sendable {
        case pardon, ban
        /// The last step of an erasure.
        case forget, forgetKeepingBan
    }

    /// No leaderboard has this name.
    package var key: LeaderboardKey
    package var user: [UInt8]
    package var change: Change
    package var isTold: Bool

    package init(_ key: LeaderboardKey, user: [UInt8], _ change: Change, isTold: Bool) {
        self.key = key
        self.user = user
        self.change = change
        self.isTold = isTold
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> PeerNothing {
        let project = key.project
        switch change {
        case .pardon, .ban:
            try shard.setBanned(change == .ban, project: project, user: user, isTold: isTold, into: &record)
        case .forgetKeepingBan: try shard.forgetKeepingBan(project: project, user: user, isTold: isTold, into: &record)
        case .forget: try shard.forget(project: project, user: user, isTold: isTold, into: &record)
        }
        return PeerNothing()
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(user)
        writer.write(change.rawValue)
        writer.write(flag: isTold)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        user = try reader.readArray()
        guard let change = Change(rawValue: try reader.read()) else { throw .invalid("change of a user") }
        self.change = change
        isTold = try reader.readFlag()
    }
}

/// Asks a shard for the users whom a project hides everywhere, in the order of their names: a name in that shard, run
/// the name after which to begin or an empty one, varint limit.
package struct BannedQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = UserNames
    package static let operation: PeerOperation = "banned-users"

    package var key: LeaderboardKey
    package var name: [UInt8]
    package var limit: Int

    package init(_ key: LeaderboardKey, after name: [UInt8]?, limit: Int) {
        self.key = key
        self.name = name ?? []
        self.limit = limit
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(shard.bannedUsers(of: key.project, after: name.isEmpty ? nil : name, limit: limit))
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(name)
        writer.writeVarint(UInt64(limit))
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        name = try reader.readArray()
        limit = try reader.readCount(atMost: 1 << 20)
    }
}

/// Removes a person from every ranking of one leaderboard and forgets the name: the leaderboard's name, run user, the kind.
/// Answers whether the leaderboard knew them.
package struct ErasureRequest: LeaderboardChange, Hashable {
    package typealias Answer = PeerFlag
    package static let operation: PeerOperation = "erase-user"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var kind: ErasureKind

    package init(_ key: LeaderboardKey, user: [UInt8], kind: ErasureKind = .complete) {
        self.kind = kind
        self.key = key
        self.user = user
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> PeerFlag {
        PeerFlag(try shard.erase(key, user: user, kind: kind, into: &record))
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(user)
        kind.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        user = try reader.readArray()
        kind = try reader.readValue()
    }
}

/// u8: 0 or 1.
package struct PeerFlag: PeerMessage, Hashable {
    package var value: Bool

    package init(_ value: Bool) { self.value = value }
    package func write(to writer: inout ByteWriter) { writer.write(flag: value) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { value = try reader.readFlag() }
}
