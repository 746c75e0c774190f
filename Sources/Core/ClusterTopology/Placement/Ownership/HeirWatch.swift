package import Leaderboards

/// Decides when a node hands over the shards that other nodes, their heirs, should own.
///
/// Nobody owns a shard while its heir reads what it lacks. So the owner keeps the shard, and asks the heir again and
/// again what it has applied, until that is nearly everything. The answer is compared with the owner's last record at
/// the time of the question, because under load an heir is always some records behind.
///
/// No correctness depends on this: a node that is handed a shard too early becomes owner a little later.
///
/// Invariant: a shard is due only if its heir said, at most `answerAge` ago, that it follows and lacks at most
/// `distanceMax` records.
package struct HeirWatch: Sendable {
    /// A shard that another node should own.
    package struct Wish: Hashable, Sendable {
        package var heir: NodeID
        /// The owner's last record.
        package var number: UInt64

        package init(heir: NodeID, number: UInt64) {
            self.heir = heir
            self.number = number
        }
    }

    /// How far behind an heir was when it was asked.
    package enum Lack: Hashable, Sendable {
        case nothing
        case records(UInt64)
        case everything
        /// It hasn't answered.
        case unknown
    }

    /// How many records an heir may lack: what it applies in some hundredths of a second. Under load as many arrive
    /// while it asks the log.
    package static let distanceMax: UInt64 = 64
    static let answerAge: Duration = .seconds(1)
    /// The time between two questions to a node.
    static let interval: Duration = .milliseconds(250)
    /// Delay before the first warning that an heir isn't ready, and between repeats.
    static let patience: Duration = .seconds(30)
    /// How many shards are handed over at once. Clients wait while the heir claims.
    package static let handOversAtOnce = 8

    private struct Waiting: Sendable {
        var wish: Wish
        var since: Duration
        var lack = Lack.unknown
        var answeredAt: Duration?
    }

    private var waiting: [ShardID: Waiting] = [:]
    /// Unanswered questions, with the owner's last record of each shard at the time.
    private var questions: [NodeID: [ShardID: UInt64]] = [:]
    private var askedAt: [NodeID: Duration] = [:]
    private var toldAt: [NodeID: Duration] = [:]

    package init() {}

    /// Replaces the wishes. Those that aren't repeated are forgotten.
    package mutating func want(_ wishes: [ShardID: Wish], at now: Duration) {
        var next: [ShardID: Waiting] = [:]
        for (shard, wish) in wishes {
            var entry =
                waiting[shard].flatMap { $0.wish.heir == wish.heir ? $0 : nil } ?? Waiting(wish: wish, since: now)
            entry.wish = wish
            next[shard] = entry
        }
        waiting = next
        let heirs = Set(wishes.values.map(\.heir))
        askedAt = askedAt.filter { heirs.contains($0.key) }
        toldAt = toldAt.filter { heirs.contains($0.key) }
    }

    /// The shards to hand over now, in order.
    package func due(at now: Duration) -> [(shard: ShardID, heir: NodeID)] {
        waiting.compactMap { shard, entry in
            guard entry.lack == .nothing, let answeredAt = entry.answeredAt, now - answeredAt <= Self.answerAge else {
                return nil
            }
            return (shard, entry.wish.heir)
        }.sorted { $0.shard < $1.shard }
    }

    /// The nodes to ask now, and about which shards. Each question must be answered by `answer`.
    package mutating func takeQuestions(at now: Duration) -> [(heir: NodeID, shards: [ShardID])] {
        var due: [NodeID: [ShardID: UInt64]] = [:]
        for (shard, entry) in waiting where questions[entry.wish.heir] == nil {
            if let last = askedAt[entry.wish.heir], now - last < Self.interval { continue }
            due[entry.wish.heir, default: [:]][shard] = entry.wish.number
        }
        for (heir, numbers) in due {
            questions[heir] = numbers
            askedAt[heir] = now
        }
        return due.sorted { $0.key < $1.key }.map { ($0.key, $0.value.keys.sorted()) }
    }

    /// - Parameter applied: the last record of each shard that the node follows; nil if it didn't answer
    package mutating func answer(of heir: NodeID, _ applied: [ShardID: UInt64]?, at now: Duration) {
        for (shard, number) in questions.removeValue(forKey: heir) ?? [:] where waiting[shard]?.wish.heir == heir {
            waiting[shard]!.lack = applied.map { Self.lack(of: $0[shard], number) } ?? .unknown
            waiting[shard]!.answeredAt = now
        }
    }

    /// How far behind an heir is whose last applied record is `applied`, when the owner's was `number`.
    private static func lack(of applied: UInt64?, _ number: UInt64) -> Lack {
        guard let applied else { return .everything }
        return applied + distanceMax >= number ? .nothing : .records(number - applied)
    }

    /// Heirs that still aren't ready after `patience`, with what they lack. Each is reported again after the same time.
    package mutating func takeNews(at now: Duration) -> [(heir: NodeID, lacks: [ShardID: Lack])] {
        var late: [NodeID: [ShardID: Lack]] = [:]
        for (shard, entry) in waiting where now - entry.since >= Self.patience && entry.lack != .nothing {
            let heir = entry.wish.heir
            if let last = toldAt[heir], now - last < Self.patience { continue }
            late[heir, default: [:]][shard] = entry.lack
        }
        for heir in late.keys { toldAt[heir] = now }
        return late.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// The heir of a shard whose owner stops: the first node that has nearly everything, or else the one that has most.
    /// Nil if no node follows the shard.
    ///
    /// - Parameters:
    ///   - preference: nodes, best first
    ///   - applied: the last record of each node that follows the shard
    ///   - number: the owner's last record
    package static func heir(
        among preference: [NodeID], applied: [NodeID: UInt64], number: UInt64
    ) -> NodeID? {
        let followers = preference.filter { applied[$0] != nil }
        if let ready = followers.first(where: { lack(of: applied[$0], number) == .nothing }) { return ready }
        return followers.enumerated().max { left, right in
            (applied[left.element]!, right.offset) < (applied[right.element]!, left.offset)
        }?.element
    }
}
