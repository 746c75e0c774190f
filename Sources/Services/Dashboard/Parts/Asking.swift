import Leaderboards
import NodeCalls
import Sharding

extension Visit {
    /// A part of a ranking. Nil if the service refuses it: the leaderboard was deleted in the meantime, or doesn't have
    /// the player.
    func page(_ id: String, _ board: BoardSelector, _ request: PageRequest) async throws -> Page? {
        do throws(ServiceError) {
            return try await service.page(key(id), board, request, ReadOptions()).value
        } catch {
            guard case .refused = error else { throw error }
            return nil
        }
    }

    /// The same in the order that the dashboard shows: a plain sorted set begins with its highest score.
    func page(
        of description: LeaderboardDescription, _ board: BoardSelector, _ request: PageRequest
    ) async throws -> Page? {
        let id = description.key.id
        guard description.definition.isPlainSet else { return try await page(id, board, request) }
        guard case .from(let offset, let limit) = request else { return try await page(id, board, request)?.reversed() }
        var (total, attemptCount) = (description.entryCount, 0)
        while true {
            // The service counts from the other end, and the set may have changed its size since `total` was read.
            let start = max(0, total - offset - limit - Self.slack)
            guard var found = try await page(id, board, .from(offset: start, limit: limit + 2 * Self.slack))?.reversed()
            else { return nil }
            attemptCount += 1
            guard abs(found.total - total) <= Self.slack || attemptCount == Self.attemptCountMax else {
                total = found.total
                continue
            }
            found.entries = found.entries.filter { (offset..<offset + limit).contains($0.rank.number - 1) }
            found.offset = found.entries.first.map { $0.rank.number - 1 } ?? min(offset, found.total)
            return found
        }
    }

    private static let slack = 64
    private static let attemptCountMax = 8
}

extension Array where Element: Sendable {
    /// Does something with all elements at the same time. The results are in their order.
    func concurrently<Result: Sendable>(
        _ body: @escaping @Sendable (Element) async throws -> Result
    ) async throws -> [Result] {
        try await withThrowingTaskGroup(of: (Int, Result).self) { group in
            for (index, element) in enumerated() { group.addTask { (index, try await body(element)) } }
            var results = [Result?](repeating: nil, count: count)
            for try await (index, result) in group { results[index] = result }
            return results.compactMap(\.self)
        }
    }
}
