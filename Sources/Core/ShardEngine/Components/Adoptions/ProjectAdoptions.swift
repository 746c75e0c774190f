import Leaderboards
import ShardModel

/// A project's patterns, and the bans and reviews of its sorted sets in one shard.
///
/// They belong to keys rather than sets, so they outlast `DEL`, `RENAME` and expiry (docs/decisions/0089).
/// Invariant: every key has a case, and no case is empty.
struct ProjectAdoptions {
    /// Sorted by pattern.
    private(set) var patterns: [SetAdoption] = []
    private(set) var cases: [LeaderboardKey: PlayerCases] = [:]
    /// Without those that have only inherited causes.
    private(set) var caseCount = 0
    private(set) var inheritedCount = 0
    /// No review has a higher number.
    private(set) var reviewCount = 0

    var isEmpty: Bool { patterns.isEmpty && cases.isEmpty }

    subscript(key: LeaderboardKey, user: [UInt8]) -> PlayerCase { cases[key]?[user] ?? PlayerCase(user: user) }

    mutating func apply(_ operation: AdoptionOperation) {
        switch operation {
        case .adopt(_, let adoption):
            let all = patterns.filter { $0.pattern != adoption.pattern } + [adoption]
            patterns = all.sorted { $0.pattern.utf8.lexicographicallyPrecedes($1.pattern.utf8) }
        case .release(_, let pattern): patterns.removeAll { $0.pattern == pattern }
        case .moderate(let key, let new): update(new.user, in: key) { $0 = new }
        case .forget(let key): updateAll(in: key) { $0 = PlayerCase(user: $0.user) }
        case .purge: self = ProjectAdoptions()
        case .inherit(let key, let causes): for cause in causes { update(cause.user, in: key) { $0.inherit(cause) } }
        case .disinherit(let key, let keepsHiding):
            updateAll(in: key) { $0 = $0.disinherited(keepingHiding: keepsHiding) }
        case .prune(let key): updateAll(in: key) { $0 = $0.pruned }
        }
    }

    private mutating func updateAll(in key: LeaderboardKey, _ change: (inout PlayerCase) -> Void) {
        for user in Array((cases[key] ?? [:]).keys) { update(user, in: key, change) }
    }

    private mutating func update(_ user: [UInt8], in key: LeaderboardKey, _ change: (inout PlayerCase) -> Void) {
        var player = self[key, user]
        count(player, as: -1)
        change(&player)
        count(player, as: 1)
        reviewCount = max(reviewCount, player.reviews.map(\.number).max() ?? 0)
        cases[key, default: [:]][user] = player.isEmpty ? nil : player
        if cases[key]?.isEmpty == true { cases[key] = nil }
    }

    private mutating func count(_ player: PlayerCase, as weight: Int) {
        if player.isCounted { caseCount += weight }
        inheritedCount += weight * player.inheritedCount
    }

    /// In the order of the players' bytes.
    func sortedCases(of key: LeaderboardKey) -> [PlayerCase] {
        (cases[key] ?? [:]).values.sorted { $0.user.lexicographicallyPrecedes($1.user) }
    }
}

extension UsageAccount {
    /// Also makes every set look up its pattern and its hidden members again.
    func replaceAdoptions(_ new: ProjectAdoptions) {
        adoptions = new
        states.overlayVersion += 1
    }

    @inline(__always)
    var adoptions: ProjectAdoptions {
        _read { yield states.adoptions }
        _modify { yield &states.adoptions }
    }
}

extension UsageTable {
    /// The operations that rebuild all adoptions, in a stable order. Manifests, parcels and hashes have this list.
    var adoptionOperations: [AdoptionOperation] {
        var operations: [AdoptionOperation] = []
        for account in all.filter({ !$0.adoptions.isEmpty }).sorted(by: { $0.project < $1.project }) {
            let adoptions = account.adoptions
            operations += adoptions.patterns.map { .adopt(project: account.project, $0) }
            for key in adoptions.cases.keys.sorted() {
                operations += adoptions.sortedCases(of: key).map { .moderate(key, $0) }
            }
        }
        return operations
    }
}
