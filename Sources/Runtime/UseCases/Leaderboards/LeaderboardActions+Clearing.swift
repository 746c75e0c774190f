package import Formats
import Leaderboards
package import NodeCalls
package import ShardModel

extension LeaderboardActions {
    /// Clears a leaderboard or undoes that. Its public page stays.
    package func clear(_ id: String, _ command: ClearCommand, by principal: Principal) async throws
        -> Positioned<ClearOutcome>
    {
        let request = ClearRequest(try principal.authorize(id), command)
        guard let undo = command.undo else {
            return try await audited("leaderboard.clear", id, by: principal, if: { $0.value.isChange }) {
                try await service.apply(request)
            }
        }
        let details: [String?] = [undo.deletedAt.map { "deleted at \($0)" }, undo.isForced ? "forced" : nil]
        let detail = details.compactMap(\.self).joined(separator: ", ")
        return try await audited(
            "leaderboard.undo-clear", id, by: principal, detail: detail, if: { $0.value.isChange },
            change: { try await service.apply(request) })
    }
}

extension ClearOutcome {
    /// The response of the HTTP API and the admin API.
    package func json(id: String) -> JSONValue {
        let copy: JSONValue? = removed.map {
            [
                "entry_count": .integer(Int64($0.entryCount)), "deleted_at": .string($0.deletedAt.description),
                "expires_at": .string($0.expiresAt.description),
            ]
        }
        return [
            "id": .string(id), "entry_count": .integer(Int64(entryCount)), "removed": copy ?? .null,
            "already_paid": .array(paidWindows.map { .string($0) }),
        ]
    }
}
