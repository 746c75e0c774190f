import Leaderboards
import ShardModel

/// A score with the operator `set` and a level. It replaces the entry on that level, and the mix of levels is derived again.
///
/// The derived entries are logged in the score's terms, so that it has one operation, one outcome and one event like any other.
struct LevelCorrection {
    private typealias Derived = (season: SeasonName?, entry: StoredEntry, isOwn: Bool)

    /// The terms to log.
    let terms: [UInt8]
    private let at: Timestamp
    private let entries: [Derived]
    /// By the draft's names. Nil unless it has the only copy of the player's entries.
    private let drafted: [Derived]?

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
        func derive(in seasons: [SeasonName?]) throws(Refusal) -> [Derived] {
            var entries: [Derived] = []
            for season in seasons {
                guard let current = whole.storedEntry(of: user, in: season) else { continue }
                let old = level?.storedEntry(of: user, in: season)
                do {
                    let new = try rules.entry(old, after: score, by: .set) ?? score
                    let derived = try LevelRemainder(rules).entry(current, replacing: old, with: new) {
                        siblings =
                            siblings
                            ?? shard.levels(of: whole, having: user).filter {
                                $0 !== level && whole.isSibling($0, of: key)
                            }
                        return siblings?.compactMap { $0.storedEntry(of: user, in: season) } ?? []
                    }
                    entries.append((season, derived, derived.at == new.at))
                } catch { throw .score(error) }
            }
            return entries
        }
        let seasons: [SeasonName?] = [nil] + slots.map { Optional($0.name) }
        let entries = try derive(in: seasons)
        let isDrafted = shard.drafts.hasOnlyCopy(ofEntriesOf: user, in: whole)
        drafted = isDrafted ? try derive(in: seasons.map { Draft.name(of: $0) }) : nil
        (self.entries, at) = (entries, operation.at)
        terms.override = .setOnLevel
        terms.derived = entries.map {
            .init(window: $0.season?.window, score: $0.entry.score, at: $0.entry.at, isOwn: $0.isOwn)
        }
        self.terms = terms.encoded
    }

    /// The player's entry in the mix afterwards. Nil if it is their first.
    func entry(in season: SeasonName?) -> EntryState? { entries.first { $0.season == season }?.entry.state }

    /// Call this after the score. An entry that comes from another level gets that one's metadata, and no attachment.
    func finish(for user: [UInt8], in whole: Leaderboard, of shard: Shard, into record: inout RecordBuilder) {
        let all = entries + (drafted ?? [])
        for (season, entry, _) in all {
            shard.rewriteEntry(of: user, in: season, of: whole, to: entry, into: &record)
        }
        whole.members.withholdAttachment(from: all.filter { !$0.isOwn }.map { $0.season ?? .allTimeRanking })
        guard drafted != nil else { return shard.drafts.refreshDraft(of: user, in: whole, into: &record) }
        // Where the score is the player's first, both sides have the same entry.
        let open = whole.slots(at: at).filter { !$0.isClosed && !$0.isDraft }
        for season in [nil] + open.map({ Optional($0.name) }) {
            let name = Draft.name(of: season)
            guard whole.board(named: name) != nil, whole.storedEntry(of: user, in: name) == nil else { continue }
            let entry = whole.storedEntry(of: user, in: season)
            shard.rewriteEntry(of: user, in: name, of: whole, to: entry, into: &record)
        }
    }
}

extension LeaderboardDefinition {
    /// If each entry is the latest score anyway, the `set` of 0.3.0 will do while its nodes are running.
    var derivesOnSet: Bool { columns.contains { $0.operator != .latest && $0.operator != .count } }
}
