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

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        let project = key.project
        switch change {
        case .pardon, .ban:
            try shard.setBanned(change == .ban, project: project, user: user, isTold: isTold, into: &record)
        case .forget, .forgetKeepingBan:
            shard.forget(project: project, user: user, isTold: isTold, keepsBans: change != .forget, into: &record)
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

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(shard.bans.bannedUsers(of: key.project, after: name.isEmpty ? nil : name, limit: limit))
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.name), .count(\.limit, atMost: 1 << 20))
}

/// Removes a person from every ranking of one leaderboard and forgets the name. Answers whether the leaderboard knew
/// them.
package struct ErasureRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "erase-user"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var kind = ErasureKind.complete

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(toErase: user, from: key)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        try shard.erase(key, user: user, kind: kind, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .value(\.kind))
}
