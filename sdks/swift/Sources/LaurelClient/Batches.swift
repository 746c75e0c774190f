import Foundation

/// One score of a batch or an atomic submission.
public struct ScoreUpdate: Sendable, Hashable {
    let json: JSON

    public init(
        leaderboard: String, user: String, scores: [Score], at: Date? = nil, metadata: [String: JSON]? = nil,
        dimensions: [String: String] = [:], build: String? = nil, run: String? = nil
    ) {
        json = submission(leaderboard, user, scores, at, metadata, dimensions, build, nil, run)
    }
}

extension Laurel {
    /// Submits up to 1000 scores. Each succeeds or fails by itself.
    public func submitBatch(_ updates: [ScoreUpdate], key: String? = nil) async throws -> [Result<Place, LaurelError>] {
        try await submit(updates, to: "update", key: key).list {
            $0["code"] == .null ? .success(try Place($0)) : .failure(LaurelError(problem: $0))
        }
    }

    /// Submits up to 100 scores. Either all count or none does.
    @discardableResult
    public func submitAtomic(_ updates: [ScoreUpdate], key: String? = nil) async throws -> [Place] {
        try await submit(updates, to: "atomic", key: key).list(Place.init)
    }

    private func submit(_ updates: [ScoreUpdate], to route: String, key: String?) async throws -> JSON {
        let body: JSON = ["updates": .array(updates.map(\.json))]
        return try await request("POST", "/v1/scores/\(route)", body, headers: ["idempotency-key": key ?? randomKey()])[
            "results"]
    }
}
