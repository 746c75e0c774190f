import Formats
import Leaderboards
import NodeCalls
import ShardModel

/// `order=desc`: a plain sorted set in reverse order.
///
/// A leaderboard's definition says which score is better. A plain set has no definition and is read as in Redis, with
/// the lowest score first; this reverses it, like ZREVRANGE and ZREVRANK.
extension GatewayResponder {
    /// Whether the request asks for the reverse order. Throws if the leaderboard has only one order.
    func isReversed(_ key: LeaderboardKey, _ query: Query) async throws -> Bool {
        guard let text = query[.order] else { return false }
        guard let order = DefinitionWords.orders.first(where: { $0.0 == text })?.1 else {
            throw Problem(invalid: .order, "It must be asc, for the lowest score first, or desc, for the highest.")
        }
        let definition = try await service.describe(key).value.definition
        if definition.columns[0].order == order { return false }
        guard definition.isPlainSet else {
            throw Problem(
                invalid: .order,
                "The leaderboard's definition says which score is first. Only plain sorted sets can be "
                    + "read in both orders."
            )
        }
        return true
    }
}
