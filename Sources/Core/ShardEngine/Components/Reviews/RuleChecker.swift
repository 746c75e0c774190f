import Leaderboards
import RankTrees
import ShardModel

/// A leaderboard's review rules, decoded once. Checking an honest score allocates nothing.
final class RuleChecker {
    struct Finding {
        let rule: ReviewRule
        let score: Column.Value
        let reference: Column.Value
        var levels: [FeedEvent.Dimension] = []
    }

    let pace: PaceWindow?
    let canHide: Bool
    /// The shard's `evictionCount` when all levels of the leaderboard were last found in memory.
    var levelsLoadedAt: Int?

    private let rules: [ReviewRule]
    let column: Column
    private var cutoff: (value: Column.Value, at: Timestamp, board: ObjectIdentifier)?

    /// Nil if no rule applies. An unchanged pace rule keeps its counts.
    init?(_ all: [ReviewRule], column: Column, replacing old: RuleChecker?) {
        let rules = all.filter { $0.applies(to: column) }
        if rules.isEmpty { return nil }
        self.rules = rules
        self.column = column
        canHide = rules.contains { $0.reaction == .hide }
        pace = rules.first { $0.kind == .pace }.flatMap {
            old?.rules.contains($0) == true ? old?.pace : PaceWindow(seconds: $0.seconds)
        }
    }

    /// The rules that a submission breaks. Call it before the score is entered.
    ///
    /// - Parameter board: the all-time board
    /// - Parameter kinds: the rules to check, unless all
    func findings(
        for operation: SubmissionOperation, by member: UInt32?, in board: Board, at now: Timestamp,
        kinds: [ReviewRule.Kind]? = nil
    ) -> [Finding] {
        var score = operation.score.value(0)
        // Otherwise small increments could raise a best score to any value.
        if !operation.terms.isEmpty, column.operator != .sum, operation.isIncrement {
            let sum = score.double + value(of: member, in: board).double
            score = .decimal(column.fixedPoint?.rounded(sum) ?? sum)
        }
        let (number, isAscending) = (score.double, column.order == .ascending)
        var findings: [Finding] = []
        for rule in rules where kinds?.contains(rule.kind) ?? true {
            let reference: Column.Value =
                switch rule.kind {
                case .beyond: .integer(0)
                case .jump: value(of: member, in: board)
                case .pace: .integer(Int64(1 + recentCount(of: member, named: operation.user, at: now)))
                case .outlier: cutoff(in: board, for: number, rule, at: now)
                }
            if rule.isBroken(by: number, reference: reference.double, isAscending: isAscending) {
                findings.append(Finding(rule: rule, score: score, reference: reference))
            }
        }
        return findings
    }

    /// The same for a run on levels, whose `jump` and `outlier` compare within those.
    ///
    /// A car's ranking mixes all tracks, and the reverse. So a run breaks these rules only if it does in each of its levels.
    /// A level with nothing to compare excuses it only if it is the main one: a new track does, but a new car doesn't.
    /// - Parameter levels: the all-time board of each. Nil if the run is the level's first.
    /// - Parameter main: the index of the level whose dimension the definition lists first
    func findings(
        for operation: SubmissionOperation, by member: UInt32?, in board: Board, levels: [Board?], main: Int,
        at now: Timestamp
    ) -> [Finding] {
        let overall = findings(for: operation, by: member, in: board, at: now, kinds: [.beyond, .pace])
        let own = levels.map { level in
            let member = level?.members.table.find(operation.user)
            let kinds: [ReviewRule.Kind] = level == nil ? [.beyond] : [.beyond, .jump, .outlier]
            return findings(for: operation, by: member, in: level ?? board, at: now, kinds: kinds)
        }
        if overall.isEmpty, own.allSatisfy(\.isEmpty) { return [] }
        return rules.compactMap { rule -> Finding? in
            guard rule.kind.compares else { return (overall + own.joined()).first { $0.rule == rule } }
            for case (let level?, let found) in zip(levels, own) where !found.contains(where: { $0.rule == rule }) {
                let reference =
                    rule.kind == .jump
                    ? value(of: level.members.table.find(operation.user), in: level)
                    : cutoff(in: level, for: 0, rule, at: now)
                if reference.double > 0 { return nil }
            }
            return own[main].first { $0.rule == rule }
        }
    }

    private func recentCount(of member: UInt32?, named user: UnsafeRawBufferPointer, at now: Timestamp) -> Int {
        guard let pace else { return 0 }
        return pace.count(of: member, at: now) + pace.count(ofNewcomer: user, at: now)
    }

    /// 0 without an entry.
    func value(of member: UInt32?, in board: Board) -> Column.Value {
        guard let member, let key = board.ranking.forest.key(of: member) else { return .integer(0) }
        let bits = board.rules.coding.bits(ofKey: key)
        return column.type == .integer ? .integer(Int64(bitPattern: bits)) : .decimal(Double(bitPattern: bits))
    }

    /// The last score in the top 10%, or 0. It is looked up once a millisecond, and again before a score is flagged.
    private func cutoff(in board: Board, for score: Double, _ rule: ReviewRule, at now: Timestamp) -> Column.Value {
        if let cutoff, cutoff.at == now, cutoff.board == ObjectIdentifier(board), cutoff.value.double > 0,
            !rule.isBroken(by: score, reference: cutoff.value.double, isAscending: column.order == .ascending)
        {
            return cutoff.value
        }
        let count = board.visibleCount
        guard count >= ReviewRule.entryCountMin else { return .integer(0) }
        // A sorted set is stored in ascending order, whichever score is better.
        let place = board.rules.first.order == column.order ? (count + 9) / 10 - 1 : count - (count + 9) / 10
        let found = value(of: board.ranking.entry(at: place, in: 0)?.slot, in: board)
        cutoff = (found, now, ObjectIdentifier(board))
        return found
    }
}

extension SubmissionOperation {
    /// Whether its terms name the operator `sum`. Skips the build instead of decoding it.
    fileprivate var isIncrement: Bool {
        var reader = ByteReader(terms)
        do throws(ByteReader.Problem) {
            if try reader.readFlag() { _ = try reader.readRun() }
            guard try reader.readFlag() else { return false }
            return try reader.readRun().elementsEqual("sum".utf8)
        } catch {
            preconditionFailure("terms are validated with their batch: \(error)")
        }
    }
}

extension ScoreReview {
    /// Whether a later finding for the same player and kind of rule needs no review of its own.
    ///
    /// - Parameter isGain: whether the score improves an entry, as in a new season or after a removal
    func covers(_ finding: RuleChecker.Finding, in column: Column, isGain: Bool = false) -> Bool {
        if isStruck || levels != finding.levels { return false }
        let (old, new) = (score.double, finding.score.double)
        if rule.kind != .pace, column.order == .ascending ? new < old : new > old { return false }
        if hides || (state == .open && finding.rule.reaction == .note) { return true }
        // An accepted score excuses only those that gain nothing.
        return (state == .kept || isLifted) && rule.kind != .pace && column.operator != .sum && !isGain
    }
}
