import ControlPlane
import Dashboard
import Feeds
import UseCases

/// Where events go, as the admin API lets a visitor see and change it.
extension OpenDesk {
    func endpoints(of project: ProjectID) async throws -> [EndpointGlance]? {
        guard administration.hasWebhooks else { return nil }
        return try await ask { administration in
            var glances: [EndpointGlance] = []
            for report in try await administration.endpoints(of: project, call) {
                let latest = try await administration.deliveries(
                    to: report.endpoint.id, of: project, nil, after: nil, limit: EndpointGlance.latestCountMax, call)
                glances.append(
                    EndpointGlance(
                        endpoint: report.endpoint, standing: report.standing, counts: report.counts, latest: latest))
            }
            return glances
        }
    }

    func makeEndpoint(_ url: String, _ types: [String], in project: ProjectID) async throws -> String {
        try await ask { try await $0.createEndpoint(EndpointEdit(url: url, types: types), in: project, call).secret }
    }

    func replaceSecret(of endpoint: EndpointID, in project: ProjectID) async throws -> String {
        try await ask { try await $0.rotateEndpoint(endpoint, of: project, overlapSeconds: 86_400, call).secret }
    }

    func carryOut(_ action: EndpointAction, on endpoint: EndpointID, in project: ProjectID) async throws {
        try await ask { administration in
            switch action {
            case .pause: _ = try await administration.pauseEndpoint(endpoint, of: project, call)
            case .resume:
                _ = try await administration.resumeEndpoint(endpoint, of: project, skipsWaiting: false, call)
            case .skip: _ = try await administration.resumeEndpoint(endpoint, of: project, skipsWaiting: true, call)
            case .test: _ = try await administration.testEndpoint(endpoint, of: project, leaderboard: nil, call)
            case .retry(let event):
                _ = try await administration.retryDelivery(of: event, to: endpoint, of: project, call)
            case .retryFailed:
                var replay = Administration.EndpointReplay()
                replay.onlyFailed = true
                _ = try await administration.replay(replay, to: endpoint, of: project, call)
            case .delete: try await administration.deleteEndpoint(endpoint, of: project, call)
            }
        }
    }

    func attempts(
        of event: String, to endpoint: EndpointID, in project: ProjectID
    ) async throws -> [DeliveryAttempt] {
        try await ask { try await $0.delivery(of: event, to: endpoint, of: project, call).attempts }
    }
}
