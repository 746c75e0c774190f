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
        var request = LevelClearRequest(try principal.authorize(id), level, requestKey: requestKey)
        let deadline = clock.uptime() + Self.levelClearPatience
        var answer = try await audited(
            "level.clear", id, by: principal, detail: level.auditText, if: { $0.value.isChange },
            change: { try await service.apply(request) })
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
    fileprivate var auditText: String {
        switch self {
        case .integer(let integer): String(integer)
        case .decimal(let decimal): String(decimal)
        }
    }
}
