package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for a page of levels.
package struct LevelsQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "levels"

    package var key: LeaderboardKey
    package var query: LevelQuery
    package var options: ReadOptions

    package init(_ key: LeaderboardKey, _ query: LevelQuery, _ options: ReadOptions = ReadOptions()) {
        (self.key, self.query, self.options) = (key, query, options)
    }

    package var cost: Int { 1 + query.limit / 8 }

    package func missingLevels(in shard: Shard, at now: Timestamp, pins: inout [AnyObject]) -> [MissingPiece] {
        shard.levels.missing(for: query, of: key, now: now, pins: &pins)
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> LevelPage {
        try shard.levels.page(query, of: key, metadata: options.metadata, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.query), .value(\.options))
}

/// Replaces or removes a level's settings.
package struct LevelSettingsRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "set-level"

    package var key: LeaderboardKey
    package var level: LevelName
    package var settings: LevelSettings?

    package init(_ key: LeaderboardKey, _ level: LevelName, _ settings: LevelSettings?) {
        (self.key, self.level, self.settings) = (key, level, settings)
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withLevels: false)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> LevelChange {
        try shard.levels.set(settings, of: level, in: key, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.level), .optional(\.settings))
}

/// Takes one step of clearing a level.
package struct LevelClearRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "clear-level"

    package var key: LeaderboardKey
    package var level: LevelName
    package var requestKey: String?
    package var isFirstStep = true

    package init(_ key: LeaderboardKey, _ level: LevelName, requestKey: String?) {
        (self.key, self.level, self.requestKey) = (key, level, requestKey)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> LevelChange {
        guard isFirstStep else { return try shard.levelClearing.proceed(level, in: key, into: &record) }
        return try shard.levelClearing.begin(level, in: key, requestKey: requestKey, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.level), .optionalText(\.requestKey))
        .then(.flag(\.isFirstStep))
}

/// The changes of a level's entries besides a clear.
package struct LevelEntriesRequest: LeaderboardChange, Hashable, FieldCoded {
    package enum Change: UInt8, Sendable, ByteCodedCase { case removePlayer, undoClear, purge }

    package static let operation: PeerOperation = "level-entries"

    package let key: LeaderboardKey
    package let level: LevelName
    package let change: Change
    /// Set for `removePlayer`.
    package let user: [UInt8]
    /// Whether it may change who wins the prizes of a season that has ended.
    package let isForced: Bool

    package init(
        _ key: LeaderboardKey, _ level: LevelName, _ change: Change, user: [UInt8] = [], isForced: Bool = false
    ) {
        (self.key, self.level, self.change, self.user, self.isForced) = (key, level, change, user, isForced)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> LevelChange {
        switch change {
        case .removePlayer:
            try shard.levelClearing.remove(user, from: level, in: key, isForced: isForced, into: &record)
        case .undoClear: try shard.levelClearing.undo(level, in: key, into: &record)
        case .purge: try shard.levelClearing.purge(level, in: key, isForced: isForced, into: &record)
        }
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.level), .value(\.change), .bytes(\.user), .flag(\.isForced))
}
