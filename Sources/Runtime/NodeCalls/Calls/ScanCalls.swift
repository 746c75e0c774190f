package import Leaderboards
package import ShardEngine
package import ShardModel

/// Reads a page of a key's data. It logs nothing, and is a change for the same reason as `PlayerDataRequest`.
package struct ScanRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "scan-data"

    package let key: LeaderboardKey
    package let source: PlayerData.Source
    package var cursor = DataScan.Cursor()

    package init(_ key: LeaderboardKey, _ source: PlayerData.Source) { (self.key, self.source) = (key, source) }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        DataScanner(shard).missing(for: source)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> DataScan {
        DataScanner(shard).scan(source, from: cursor, at: record.time)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.source)).then(.value(\.cursor))
}

/// Asks one shard for the bans from single adopted sets.
package struct SetBansQuestion: LeaderboardQuestion, FieldCoded {
    package struct Bans: FieldCoded {
        package let key: LeaderboardKey
        package let users: [[UInt8]]

        package static let layout = Layout(Self.init, .value(\.key), .list(\.users, of: .bytes(\.self)))
    }

    package static let operation: PeerOperation = "set-bans"

    package let key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Bans] {
        DataScanner(shard).setBans(in: key.project).map { Bans(key: $0.key, users: $0.users) }
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

extension LeaderboardService {
    /// One for each shard of each region.
    package func setBansQuestions(of project: String) async throws(ServiceError) -> [SetBansQuestion] {
        try await keysOfShards(of: project).map { SetBansQuestion(key: $0) }
    }
}

extension DataScan: FieldCoded {
    package static let layout = Layout(Self.init).then(
        .optional(\.description), .value(\.sources), .optionalTime(\.expiresAt), .value(\.players),
        .optional(\.valueKind, of: .enumCase(\.self)), .value(\.fields), .optional(\.next))
}

extension DataScan.Cursor: FieldCoded {
    package static let layout = Layout(Self.init).then(.count(\.slot), .bytes(\.note))
}

extension DataScan.Player: FieldCoded {
    package static let layout = Layout(Self.init, .bytes(\.user)).then(
        .value(\.data), .optionalText(\.name), .optional(\.details), .texts(\.logins))
}

extension ValueField: FieldCoded {
    package static let layout = Layout(Self.init, .bytes(\.name), .bytes(\.value))
}
