package import ControlPlane
package import EventHistories
import Formats
package import NodeCalls
package import UseCases

/// A node's history, and how far it is.
package struct HistoryHooks: Sendable {
    var history: any EventHistory
    var status: @Sendable () async -> FeedStatus?
    /// Resolves linked logins.
    package var service: (any LeaderboardService)?
    package var lag: @Sendable () async -> HistoryLag? = { nil }
    package var areScoresPaused: @Sendable (_ project: String) -> Bool = { _ in false }

    package init(_ history: any EventHistory, status: @escaping @Sendable () async -> FeedStatus?) {
        self.history = history
        self.status = status
    }
}

extension Administration {
    /// What happened in a project, the oldest first.
    package func events(of id: ProjectID, _ query: EventQuery, _ call: AdminCall) async throws -> EventPage {
        _ = try await project(id, call)
        let history = try history().history
        var query = query
        if let user = query.user.map({ Array($0.utf8) }), let service = hooks.history?.service {
            let links = PlayerLinks(service, project: id.text)
            guard let player = try? await links.player(user, on: query.leaderboard, reading: ReadOptions()) else {
                throw AdminProblem(.unavailable, "The project's linked accounts can't be read.")
            }
            query.user = String(decoding: player, as: UTF8.self)
        }
        do throws(FeedError) { return try await history.events(query) } catch {
            throw AdminProblem(.unavailable, "The history can't be read: \(error.reason)")
        }
    }

    /// How far the history is, and what it lacks.
    package func historyStatus(_ call: AdminCall) async throws -> (status: FeedStatus, gaps: [ShardGap]) {
        try call.administrator.check(.operate, in: nil)
        let hooks = try history()
        guard let status = await hooks.status() else { throw Self.noHistory }
        do throws(FeedError) {
            let gaps = try await hooks.history.gaps()
            return (status, gaps)
        } catch {
            var detail = "The history can't be read: \(error.reason)"
            if let waiting = status.waitingBytes, let limit = status.heldBytesMax {
                detail += " (the log holds \(waiting) of at most \(limit) bytes for it)"
            }
            throw AdminProblem(.unavailable, detail)
        }
    }

    private func history() throws -> HistoryHooks {
        guard let history = hooks.history else { throw Self.noHistory }
        return history
    }

    static var noHistory: AdminProblem {
        AdminProblem(.notPossible, "This node keeps no history. The setting history turns it on.")
    }
}
