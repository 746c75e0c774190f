import Admission
package import Leaderboards
package import NodeCalls
package import ShardModel
import Tenancy

/// Definitions, seasons, and the tools of test projects.
extension LeaderboardActions {
    /// The checks that `create` makes of an id, for a dry run.
    @discardableResult
    package func checkNewID(_ id: String, by principal: Principal) throws -> LeaderboardKey {
        let key = try principal.authorize(id)
        guard let filter = gatekeeper.filter(of: principal.project) else { return key }
        if let verdict = gatekeeper.refusal(of: id, as: .leaderboard, by: filter) { throw ActionError.blocked(verdict) }
        return key
    }

    @discardableResult
    package func create(
        _ id: String, _ definition: LeaderboardDefinition, by principal: Principal
    ) async throws -> Positioned<LeaderboardDescription> {
        let key = try checkNewID(id, by: principal)
        return try await audited("leaderboard.create", id, by: principal) {
            try await createWithinQuota(key, definition, in: principal.project)
        }
    }

    /// - Parameter version: the version to replace; by default that of `current`
    @discardableResult
    package func change(
        _ id: String, from current: LeaderboardDefinition, to new: LeaderboardDefinition,
        ifVersion version: UInt32? = nil, by principal: Principal
    ) async throws -> Positioned<LeaderboardDescription> {
        let key = try principal.authorize(id)
        let action = new.auditAction(replacing: current)
        return try await audited(action ?? "leaderboard.change", id, by: principal, if: { _ in action != nil }) {
            if let version { return try await service.update(key, new, replacing: version) }
            return try await update(key, from: current, to: new)
        }
    }

    /// A replay raises the version without changing the definition, which is no conflict.
    private func update(_ key: LeaderboardKey, from current: LeaderboardDefinition, to new: LeaderboardDefinition)
        async throws -> Positioned<LeaderboardDescription>
    {
        var current = current
        while true {
            do { return try await service.update(key, new, replacing: current.version) } catch {
                guard case ServiceError.refused(.versionConflict) = error else { throw error }
                let latest = try await service.describe(key).value.definition
                guard latest.version > current.version else { throw error }
                current.version = latest.version
                guard latest == current else { throw error }
            }
        }
    }

    package func delete(_ id: String, ifVersion version: UInt32? = nil, by principal: Principal) async throws {
        let key = try principal.authorize(id)
        try await unpublish(key, ifVersion: version, by: principal)
        try await audited("leaderboard.delete", id, by: principal) { try await service.delete(key, ifVersion: version) }
    }

    /// Ends the running season of a window, provided that it is `season` if that is given.
    @discardableResult
    package func endSeason(
        _ season: String?, window: String, of id: String, by principal: Principal
    ) async throws -> SeasonDescription {
        let request = SeasonEndRequest(try principal.authorize(id), window: window, season: season)
        // Only the response names the season, so a success is recorded afterwards.
        let ended = try await audited("season.end", "\(id)/\(window)", by: principal, if: { _ in false }) {
            try await service.apply(request).value
        }
        await record("season.end", "\(id)/\(window)/\(ended.season.id)", by: principal)
        return ended
    }

    /// Returns the new time of the leaderboard's test clock.
    @discardableResult
    package func setClock(
        of id: String, to start: Timestamp? = nil, advancedBy seconds: Int, by principal: Principal
    ) async throws -> Positioned<Timestamp> {
        let request = ClockRequest(try principal.authorize(id), to: start, advancedBy: seconds)
        try principal.requireTestProject()
        return try await audited("leaderboard.advance", id, by: principal, if: { _ in start != nil || seconds > 0 }) {
            try await service.apply(request).map { Timestamp(milliseconds: Int64(clamping: $0.number)) }
        }
    }

    /// Submits generated scores. Throws if all are refused.
    @discardableResult
    package func fill(
        _ id: String, with filling: Filling, by principal: Principal
    ) async throws -> Positioned<Filling.Result> {
        let key = try principal.authorize(id)
        try principal.requireTestProject()
        return try await audited("leaderboard.fill", id, by: principal) {
            let filled = try await filling.run(on: key, service)
            if filled.value.enteredCount == 0, let refusal = filled.value.refusal {
                throw ServiceError.refused(refusal)
            }
            return filled
        }
    }
}

extension LeaderboardDefinition {
    /// Nil if the definitions differ only in the fields that the shard maintains.
    fileprivate func auditAction(replacing old: LeaderboardDefinition) -> String? {
        var rest = self
        (rest.version, rest.clockOffsetMilliseconds) = (old.version, old.clockOffsetMilliseconds)
        (rest.expiry.idleSince, rest.contest.builds.refused) = (old.expiry.idleSince, old.contest.builds.refused)
        if rest != old { return "leaderboard.change" }
        let (before, after) = (Set(old.contest.builds.refused), Set(contest.builds.refused))
        if after == before { return nil }
        return after.isSubset(of: before) ? "leaderboard.allow-build" : "leaderboard.refuse-build"
    }
}
