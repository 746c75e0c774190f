package import Leaderboards
package import ShardEngine
package import ShardModel

/// Hides a user in every ranking of a leaderboard, or shows them again.
package struct HidingRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "hide-user"

    package var key: LeaderboardKey
    package var user: [UInt8]
    package var isHidden: Bool

    package init(_ key: LeaderboardKey, user: [UInt8], isHidden: Bool) {
        self.key = key
        self.user = user
        self.isHidden = isHidden
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.setHidden(isHidden, key, user: user, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user), .flag(\.isHidden))
}

/// A `HidingRequest` whose response says whether it changed anything.
package struct ReportedHidingRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "hide-user-reported"

    let request: HidingRequest
    package var key: LeaderboardKey { request.key }

    package init(_ request: HidingRequest) { self.request = request }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        let countBefore = record.operationCount
        _ = try request.apply(to: shard, into: &record)
        return record.operationCount > countBefore
    }

    package static let layout = Layout(Self.init, .value(\.request))
}

extension LeaderboardService {
    package func setHidden(
        _ isHidden: Bool, _ key: LeaderboardKey, user: [UInt8]
    ) async throws(ServiceError) -> LogPosition {
        try await apply(HidingRequest(key, user: user, isHidden: isHidden)).position
    }
}
