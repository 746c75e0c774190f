package import Leaderboards

/// A score that broke a rule, and a moderator's decision about it, as its leaderboard stores them.
package struct ScoreReview: Hashable, Sendable {
    /// Stored by position, so add cases only at the end.
    package enum State: String, CaseIterable, Sendable {
        case open, kept, hidden

        package var index: Int { Self.allCases.firstIndex(of: self)! }
    }

    package struct Decision: Hashable, FieldCoded {
        package var at: Timestamp
        /// The key or member who decided.
        package var by: String
        package var note: String

        package init(at: Timestamp, by: String, note: String) { (self.at, self.by, self.note) = (at, by, note) }

        package static let layout = Layout(Self.init, .time(\.at), .text(\.by), .text(\.note))
    }

    package enum Origin: Hashable, Sendable {
        /// `number` counts the leaderboard's flagged scores from 1, and `tag` is its `reviewTag`.
        case shard(number: Int, tag: UInt32)
        /// Migrated from the history database.
        case history(event: String, reason: String)
    }

    package var origin: Origin
    package var user: [UInt8]
    /// When the score arrived, in real time.
    package var at: Timestamp
    package var rule: ReviewRule
    package var score: Column.Value
    /// As for `ReviewRule.isBroken`.
    package var reference = Column.Value.integer(0)
    /// The score's values of run dimensions. A pace is counted across levels, so its review has none.
    package var levels: [FeedEvent.Dimension] = []
    package var state = State.open
    package var decision: Decision?
    /// A moderator has unhidden the player without deciding the review.
    package var isLifted = false
    /// The player's ban was lifted while this review hid them. Repeating that request must not lift this hiding too.
    package var outlivedBan = false
    /// Its score was struck, so it stands for no other score.
    package var isStruck = false
    /// Above 0 if it has the `number` of another review, which it replaced or whose score was struck.
    package var succession = 0
    /// The player's other breaches that this review stands for and that count in a ranking, and what they add to a sum.
    package private(set) var coveredCount = 0
    package private(set) var coveredTotal = 0.0

    package init(_ origin: Origin, user: [UInt8], at: Timestamp, rule: ReviewRule, score: Column.Value) {
        (self.origin, self.user, self.at, self.rule, self.score) = (origin, user, at, rule, score)
    }

    package mutating func cover(_ score: Column.Value, in column: Column) {
        coveredCount += 1
        if column.operator == .sum, (coveredTotal + score.double).isFinite { coveredTotal += score.double }
    }

    /// Stands for the breaches of a review that it replaces.
    package mutating func absorb(_ other: ScoreReview, in column: Column) {
        cover(.decimal(other.score.double + other.coveredTotal), in: column)
        coveredCount += other.coveredCount
    }

    package var hides: Bool { !isLifted && (state == .hidden || state == .open && rule.reaction == .hide) }

    /// 0 for a migrated review.
    package var number: Int { if case .shard(let number, _) = origin { number } else { 0 } }

    /// Identifies the score, which can break several rules. Ids of one millisecond sort in the order of arrival.
    package var scoreID: String {
        switch origin {
        case .history(let event, _): return event
        case .shard(let number, let tag):
            let digits = String(number, radix: 36)
            let id = "evt_r\(String(tag, radix: 36))_\(String(at.milliseconds, radix: 36))_\(digits.count)\(digits)"
            return succession == 0 ? id : "\(id)_\(succession)"
        }
    }

    package static func isMadeByShard(_ id: String) -> Bool { id.hasPrefix("evt_r") }

    package var id: String { "\(scoreID).\(rule.kind.rawValue)" }
}

extension LeaderboardKey {
    /// FNV-1a of the id. Review ids contain it, so that a decision needn't search every leaderboard.
    package var reviewTag: UInt32 { id.utf8.reduce(0x811C_9DC5) { ($0 ^ UInt32($1)) &* 0x0100_0193 } }

    package func mayHave(review id: String) -> Bool {
        !ScoreReview.isMadeByShard(id) || id.hasPrefix("evt_r\(String(reviewTag, radix: 36))_")
    }
}

// A review:
//
//   varint  number, then u32 tag; or 0, then run event, run reason
//   run     user
//   i64     time
//   the rule, then score and reference as a score with two columns
//   varint  state
//   u8      1 and the decision (i64 time, run moderator, run note), or 0
//   2 × u8  isLifted, outlivedBan
//   u8      1 for isStruck, plus 2 if it covers other breaches, plus 4 if it has levels
//   varint  succession
//   the levels, if it has any
//   varint  coveredCount, then f64 coveredTotal, if it covers any
extension ScoreReview: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeCount(number)
        switch origin {
        case .shard(_, let tag): writer.write(tag)
        case .history(let event, let reason): for text in [event, reason] { writer.writeRun(text) }
        }
        writer.writeRun(user)
        writer.write(at.milliseconds)
        rule.write(to: &writer)
        Score([score, reference]).write(to: &writer)
        state.write(to: &writer)
        writer.writeOptional(value: decision)
        for flag in [isLifted, outlivedBan] { writer.write(flag: flag) }
        writer.writeCount((isStruck ? 1 : 0) + (coveredCount > 0 ? 2 : 0) + (levels.isEmpty ? 0 : 4))
        writer.writeCount(succession)
        if !levels.isEmpty { levels.write(to: &writer) }
        guard coveredCount > 0 else { return }
        writer.writeCount(coveredCount)
        writer.write(coveredTotal.bitPattern)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let number = try reader.readCount()
        if number == 0 {
            origin = .history(event: try reader.readString(), reason: try reader.readString())
        } else {
            origin = .shard(number: number, tag: try reader.read())
        }
        user = try reader.readArray()
        at = try reader.readTime()
        rule = try reader.readValue()
        let values = try Score(from: &reader)
        guard values.count == 2, 1...LeaderboardDefinition.userByteCountMax ~= user.count else {
            throw .invalid("review")
        }
        score = values.value(0)
        reference = values.value(1)
        state = try reader.readValue()
        decision = try reader.readOptionalValue()
        isLifted = try reader.readFlag()
        outlivedBan = try reader.readFlag()
        let flags = try reader.readCount(atMost: 7)
        isStruck = flags & 1 != 0
        succession = try reader.readCount()
        if flags & 4 != 0 { levels = try reader.readValue() }
        guard flags & 2 != 0 else { return }
        coveredCount = try reader.readCount()
        coveredTotal = Double(bitPattern: try reader.read())
    }
}

extension ScoreReview.State: ByteCoded {
    package func write(to writer: inout ByteWriter) { writer.writeCount(index) }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self = Self.allCases[try reader.readCount(atMost: Self.allCases.count - 1)]
    }
}
