import Formats
import Leaderboards
package import NodeCalls
package import ShardModel

extension LeaderboardActions {
    /// How long `clearLevel` waits. After that, the shard finishes alone.
    private static let levelClearPatience = Duration.seconds(8)

    /// Declares a level, or replaces its settings. Nil removes its declaration.
    @discardableResult
    package func setLevel(_ level: LevelName, to settings: LevelSettings?, in id: String, by principal: Principal)
        async throws -> Positioned<LevelChange>
    {
        let request = LevelSettingsRequest(try principal.authorize(id), level, settings)
        var details = [level.auditText]
        if let bound = settings?.minimum { details.append("min \(bound.auditText)") }
        if let bound = settings?.maximum { details.append("max \(bound.auditText)") }
        if settings?.isRetired == true { details.append("retired") }
        return try await audited(
            settings == nil ? "level.unset" : "level.set", id, by: principal, detail: details.joined(separator: ", "),
            if: { $0.value.isChange }, change: { try await service.apply(request) })
    }

    /// Removes a level's scores from the open rankings. A very large level is still `isClearing` when this returns.
    @discardableResult
    package func clearLevel(_ level: LevelName, in id: String, requestKey: String? = nil, by principal: Principal)
        async throws -> Positioned<LevelChange>
    {
        let request = LevelClearRequest(try principal.authorize(id), level, requestKey: requestKey)
        return try await finish("level.clear", level, in: request.key, by: principal) {
            try await service.apply(request)
        }
    }

    /// Brings back what the last clear has removed, within seven days.
    @discardableResult
    package func undoClear(of level: LevelName, in id: String, by principal: Principal) async throws -> Positioned<
        LevelChange
    > {
        let request = LevelEntriesRequest(try principal.authorize(id), level, .undoClear)
        return try await finish("level.undo-clear", level, in: request.key, by: principal) { try await apply(request) }
    }

    /// Deletes a level with its settings and all its scores, even those of closed seasons.
    @discardableResult
    package func purgeLevel(_ level: LevelName, in id: String, isForced: Bool, by principal: Principal) async throws
        -> Positioned<
            LevelChange
        >
    {
        let request = LevelEntriesRequest(try principal.authorize(id), level, .purge, isForced: isForced)
        return try await finish("level.purge", level, in: request.key, by: principal) { try await apply(request) }
    }

    /// Removes one player's entries from the open rankings of a level.
    package func removeEntry(
        of user: [UInt8], from level: LevelName, in id: String, isForced: Bool, by principal: Principal
    )
        async throws
    {
        let request = LevelEntriesRequest(
            try principal.authorize(id), level, .removePlayer, user: user, isForced: isForced)
        _ = try await audited("player.remove", id, player: user, by: principal, detail: level.auditText) {
            try await apply(request)
        }
        // A score in the same millisecond would count as removed.
        try await clock.sleep(for: .milliseconds(2))
    }

    private func apply(_ request: LevelEntriesRequest) async throws -> Positioned<LevelChange> {
        guard service.clusterSupports(revision: 4) else { throw ServiceError.refused(.objection(.olderNodes)) }
        return try await service.apply(request)
    }

    /// Begins work on all of a level's entries, and takes its steps for a while.
    private func finish(
        _ action: String, _ level: LevelName, in key: LeaderboardKey, by principal: Principal,
        beginning begin: () async throws -> Positioned<LevelChange>
    ) async throws -> Positioned<LevelChange> {
        let deadline = clock.uptime() + Self.levelClearPatience
        var answer = try await audited(
            action, key.id, by: principal, detail: level.auditText, if: { $0.value.isChange }, change: begin)
        var request = LevelClearRequest(key, level, requestKey: nil)
        request.isFirstStep = false
        // An error must not say that nothing was changed.
        while answer.value.level.isClearing, clock.uptime() < deadline, let next = try? await service.apply(request) {
            answer = next
        }
        // The level takes no score in the millisecond of its clear.
        try await clock.sleep(for: .milliseconds(2))
        return answer
    }
}

extension LevelName {
    /// Quoted, because not every database can store a zero byte.
    fileprivate var auditText: String { JSONValue.string(dimension.map { "\($0):\(value)" } ?? value).description }
}

extension Column.Value {
    var auditText: String {
        switch self {
        case .integer(let integer): String(integer)
        case .decimal(let decimal): String(decimal)
        }
    }
}
