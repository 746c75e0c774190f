package import Leaderboards
package import ShardEngine
package import ShardModel

/// Changes how the shard of `key` treats a user of a project, in all its leaderboards. With `isTold`, this shard makes
/// the event.
package struct UserRequest: LeaderboardChange, Hashable, FieldCoded {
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

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> PeerNothing {
        let project = key.project
        switch change {
        case .pardon, .ban:
            try shard.setBanned(change == .ban, project: project, user: user, isTold: isTold, into: &record)
        case .forgetKeepingBan:
            shard.forget(project: project, user: user, isTold: isTold, keepsBans: true, into: &record)
        case .forget: shard.forget(project: project, user: user, isTold: isTold, into: &record)
        }
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .enumCase(\.change), .flag(\.isTold))
}

/// Asks the shard of `key` for the users whom a project hides everywhere, in the order of their names, after `name`
/// unless that is empty.
package struct BannedQuestion: LeaderboardQuestion, Hashable, FieldCoded {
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
        UserNames(shard.bans.bannedUsers(of: key.project, after: name.isEmpty ? nil : name, limit: limit))
    }

    package static let layout = Layout(
        { Self($0, after: $1 as [UInt8], limit: $2) }, .value(\.key), .bytes(\.name), .count(\.limit, atMost: 1 << 20))
}

/// Removes a person from every ranking of one leaderboard and forgets the name. Answers whether the leaderboard knew
/// them.
package struct ErasureRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "erase-user"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var kind = ErasureKind.complete

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> PeerFlag {
        PeerFlag(try shard.erase(key, user: user, kind: kind, into: &record))
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .value(\.kind))
}

package struct PeerFlag: Hashable, FieldCoded {
    package var value: Bool

    package init(_ value: Bool) { self.value = value }

    package static let layout = Layout(Self.init, .flag(\.value))
}
