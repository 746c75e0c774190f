package import Leaderboards
package import ShardEngine
package import ShardModel

/// Reads one step of a player's inbox on a leaderboard.
package struct InboxQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "inbox"

    package let key: LeaderboardKey
    private let user: [UInt8]
    private let friends: [[UInt8]]
    private let start: InboxNews.Place
    /// Needs revision 4.
    package var includesRuns = false

    package init(_ key: LeaderboardKey, user: [UInt8], following friends: [[UInt8]], from start: InboxNews.Place) {
        (self.key, self.user, self.friends, self.start) = (key, user, friends, start)
    }

    package var cost: Int { 16 + 2 * friends.count }

    package func missingLevels(in shard: Shard, at now: Timestamp, pins: inout [AnyObject]) -> [MissingPiece] {
        shard.inboxes.missing(forNewsOf: user, key, from: start, now: now, pins: &pins)
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> InboxNews {
        let now = max(now, shard.time)
        var news = try shard.inboxes.news(of: user, following: friends, key, from: start, now: now)
        if includesRuns { news.runs = try shard.inboxes.unreadVerdicts(of: user, key, now: now) }
        return news
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .bytes(\.user), .list(\.friends, of: .bytes(\.self), atMost: 1 << 10),
        .value(\.start)
    ).then(
        // Absent if false, which nodes of 0.3.0 understand.
        ByteField<Self, Bool, WritableKeyPath<Self, Bool>>(\.includesRuns) { writer, isIncluded in
            if isIncluded { writer.write(flag: true) }
        } read: { reader throws(ByteReader.Problem) in
            try reader.isAtEnd ? false : reader.readFlag()
        })
}

extension InboxNews: FieldCoded {
    package static let layout = Layout(Self.init).then(
        .value(\.overtakings), .value(\.rewards), .value(\.updates), .optional(\.next), .count(\.comparisonCount)
    ).then(
        // The last bytes of an answer. They are absent for an empty list, which nodes of 0.3.0 understand.
        ByteField<Self, [Run], WritableKeyPath<Self, [Run]>>(\.runs) { writer, runs in
            if !runs.isEmpty { runs.write(to: &writer) }
        } read: { reader throws(ByteReader.Problem) in
            try reader.isAtEnd ? [] : reader.readValue()
        })
}

/// Marks the news of one step as read. Repeating it changes nothing.
package struct InboxReadRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "inbox-read"

    package let key: LeaderboardKey
    private let user: [UInt8]
    private let updates: [InboxNews.Update]

    package init(_ key: LeaderboardKey, user: [UInt8], _ updates: [InboxNews.Update]) {
        (self.key, self.user, self.updates) = (key, user, updates)
    }

    package var writtenPlayers: [[UInt8]] { [user] }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, BoardSelector(), now: now)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.inboxes.markRead(updates, by: user, key, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .value(\.updates))
}

/// The same for the verdicts on a player's runs. Needs revision 4.
package struct VerdictsReadRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "inbox-read-runs"

    package let key: LeaderboardKey
    private let user: [UInt8]
    private let marks: [VerdictMark]

    package init(_ key: LeaderboardKey, user: [UInt8], _ marks: [VerdictMark]) {
        (self.key, self.user, self.marks) = (key, user, marks)
    }

    package var writtenPlayers: [[UInt8]] { [user] }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, BoardSelector(), now: now)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.inboxes.markRead(verdicts: marks, by: user, key, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .value(\.marks))
}
