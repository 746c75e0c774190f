import Leaderboards
import ShardModel

/// What the scores of a trial need together, since a trial changes nothing that the next score could see.
struct JointDemand {
    /// The ids of new seasons, by window.
    fileprivate var seasons: [String: Set<String>] = [:]
    fileprivate var parts: [LeaderboardPart] = []
    fileprivate var growth = Holdings()
    fileprivate var hiddenCount = 0
    /// A promise is logged without its sender's network, so its trial charges their share.
    var isForPromise = false
}

extension AtomicSubmissions {
    /// Throws if a score that fits alone doesn't fit after the earlier ones of its batch.
    @inline(never)
    func addToTrial(
        _ operation: SubmissionOperation, within share: StorageShare?, in whole: Leaderboard, at time: Timestamp
    ) throws(Refusal) {
        guard var demand = shard.states.atomicSubmissions.demand else { return }
        let now = whole.time(at: time)
        for window in whole.definition.windows where operation.lateSeason(of: window.name) == nil {
            let count = demand.seasons[window.name]?.count ?? 0
            guard let season = try shard.seasonToOpen(of: window, at: operation.at, in: whole, now: now),
                demand.seasons[window.name, default: []].insert(season.id).inserted
            else { continue }
            try shard.requireRoom(toOpen: season, of: window, besides: count, in: whole, now: now)
        }
        demand.growth += shard.quotas.growth(by: operation, in: whole)
        func isNew(_ part: LeaderboardPart) -> Bool { shard.number(of: part, in: whole) == nil }
        for part in whole.parts(of: operation.attributes) {
            if demand.parts.contains(where: { $0.dimension == part.dimension && $0.value == part.value }) {
                if isNew(part) { demand.growth.storedBytes -= StoredBytes.ofLeaderboard(part.key) }
                continue
            }
            // An earlier score's empty part may have been freed to make room for this one.
            if isNew(part) { try shard.requireRoom(toCreate: part, of: whole, besides: demand.parts.filter(isNew)) }
            demand.parts.append(part)
        }
        try whole.account?.require(demand.growth)
        if shard.reviews.wouldHide(operation, in: whole, at: time) {
            demand.hiddenCount += 1
            try shard.requireRoom(toHide: demand.hiddenCount, in: whole, byRule: true)
        }
        if demand.isForPromise, let share { share.charge(try share.growth(by: operation, in: whole), in: whole) }
        shard.states.atomicSubmissions.demand = demand
    }
}
