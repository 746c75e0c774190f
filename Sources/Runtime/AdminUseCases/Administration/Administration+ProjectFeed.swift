package import ControlPlane
package import EventHistories
import Formats
package import Leaderboards
import NodeCalls
package import UseCases

/// How far the history is behind one project's scores, and what it may lack.
package struct ProjectFeed: Sendable {
    package var lagSeconds: Int
    /// Whether score events will soon be dropped unless scores slow down.
    package var isNearLimit: Bool
    package var hasBackpressure: Bool
    package var areScoresPaused: Bool
    /// Newest first. Nil while the history is unavailable, which is when the lag matters most.
    package var gaps: [ShardGap]?
    /// As in `TrimmedHistory`.
    package var trims: [HistoryPart: Timestamp] = [:]

    static let gapCountMax = 100
}

extension Administration {
    package func feed(of id: ProjectID, _ call: AdminCall) async throws -> ProjectFeed {
        let project = try await project(id, call)
        guard let hooks = hooks.history else { throw Self.noHistory }
        let lag = await hooks.lag()
        let standing = project.settings.history == .nothing ? nil : lag?[id.text]
        let isNearLimit = standing?.isNearLimit ?? false
        var feed = ProjectFeed(
            lagSeconds: Int(standing?.delay.components.seconds ?? 0), isNearLimit: isNearLimit,
            hasBackpressure: project.settings.hasHistoryBackpressure == true,
            areScoresPaused: project.settings.pausesForHistory && hooks.areScoresPaused(id.text))
        do throws(FeedError) {
            let gaps = try await hooks.history.gaps().filter { $0.gap.affects(id.text) && $0.at >= project.createdAt }
            feed.trims = try await hooks.history.trims(of: id.text)
            feed.gaps = Array(gaps.sorted { $0.at > $1.at }.prefix(ProjectFeed.gapCountMax))
        } catch {
            if case .failed(let reason) = error {
                throw AdminProblem(.unavailable, "The history can't be read: \(reason)")
            }
        }
        return feed
    }
}
