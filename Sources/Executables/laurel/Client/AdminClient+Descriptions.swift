import Importers
import Leaderboards

extension AdminClient {
    func describe(_ id: String) async throws -> DescribedBoard {
        try await patiently { try await send(.get, "leaderboards/\(escaped(id))", as: DescribedBoard.self) }
    }

    /// Those of the leaderboards that exist.
    func describe(existing ids: [String]) async throws -> [String: DescribedBoard] {
        var found: [String: DescribedBoard] = [:]
        for id in ids where LeaderboardDefinition.isID(id.utf8) {
            do { found[id] = try await describe(id) } catch let failure as Failure where failure.code == .notFound {}
        }
        return found
    }
}
