import Leaderboards
import ShardModel

/// A score with the operator `set` and a level. It replaces the entry on that level, and the mix of levels is derived again.
///
/// The derived entries are logged in the score's terms, so that it has one operation, one outcome and one event like any other.
struct LevelCorrection {
    /// The terms to log.
    let terms: [UInt8]
    private var entries: [(season: SeasonName?, entry: StoredEntry, isOwn: Bool)] = []

    /// Nil for any other score. Precondition: the levels are in memory.
    @inline(never)
    init?(_ operation: SubmissionOperation, to whole: Leaderboard, in shard: Shard) throws(Refusal) {
        var terms = SubmissionTerms(checked: operation.terms)
        let (rules, user) = (whole.form.definition, Array(operation.user))
        guard terms.override == .set || terms.override == .setOnLevel,
            rules.derivesOnSet || shard.mayWrite(revision: 4),
            let first = whole.inOrder(operation.runDimensions(of: rules) ?? []).first
        else { return nil }
        guard shard.mayWrite(revision: 4) else { throw .objection(.olderNodes) }
        let key = LevelKey(whole: whole.key, dimension: first.name, value: first.value)
        let level = try shard.number(of: key, in: whole).map(shard.loaded)
        let score = StoredEntry(score: operation.score, at: operation.at, metadata: Array(operation.metadata))
        let slots = whole.slots(at: operation.at).filter {
            !$0.isClosed && !$0.isDraft && whole.form.windowNames.contains($0.window) && !whole.showsAllTime($0.window)
                && operation.lateSeason(of: $0.window) == nil
        }
        var siblings: [Leaderboard]?
        for season in [nil] + slots.map({ Optional($0.name) }) {
            guard let current = whole.storedEntry(of: user, in: season) else { continue }
            let old = level?.storedEntry(of: user, in: season)
            do {
                let new = try rules.entry(old, after: score, by: .set) ?? score
                let derived = try LevelRemainder(rules).entry(current, replacing: old, with: new) {
                    siblings =
                        siblings
                        ?? shard.levels(of: whole, having: user).filter { $0 !== level && whole.isSibling($0, of: key) }
                    return siblings?.compactMap { $0.storedEntry(of: user, in: season) } ?? []
                }
                entries.append((season, derived, derived.at == new.at))
            } catch { throw .score(error) }
        }
        terms.override = .setOnLevel
        terms.derived = entries.map {
            .init(window: $0.season?.window, score: $0.entry.score, at: $0.entry.at, isOwn: $0.isOwn)
        }
        self.terms = terms.encoded
    }

    /// Call this after the score. An entry that comes from another level gets that one's metadata, and no attachment.
    func finish(for user: [UInt8], in whole: Leaderboard, of shard: Shard, into record: inout RecordBuilder) {
        for (season, entry, _) in entries {
            shard.rewriteEntry(of: user, in: season, of: whole, to: entry, into: &record)
        }
        whole.members.withholdAttachment(from: entries.filter { !$0.isOwn }.map { $0.season ?? .allTimeRanking })
        shard.drafts.refreshDraft(of: user, in: whole, into: &record)
    }
}

extension LeaderboardDefinition {
    /// If each entry is the latest score anyway, the `set` of 0.3.0 will do while its nodes are running.
    var derivesOnSet: Bool { columns.contains { $0.operator != .latest && $0.operator != .count } }
}
