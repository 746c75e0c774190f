import Leaderboards
import ShardEngine
import ShardModel

/// Empty if the project has no key yet.
struct SigningKey: FieldCoded {
    let bytes: [UInt8]

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    static let layout = Layout(Self.init, .bytes(\.bytes))
}

/// Asks for the key of a project's device secrets.
struct SigningKeyQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "signing-key"

    let key: LeaderboardKey

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> SigningKey {
        SigningKey(shard.accounts.signingKey(of: key.project) ?? [])
    }

    static let layout = Layout(Self.init, .value(\.key))
}

/// Stores such a key unless there is one.
struct SigningKeyRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "adopt-signing-key"

    let key: LeaderboardKey
    let proposal: [UInt8]

    func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal) -> SigningKey {
        SigningKey(try shard.accounts.adopt(signingKey: proposal, in: key.project, into: &record))
    }

    static let layout = Layout(Self.init, .value(\.key), .bytes(\.proposal))
}

extension LeaderboardService {
    /// The key that signs a project's device secrets. The first proposal is kept for ever.
    package func signingKey(of project: String, proposing proposal: [UInt8]) async throws(ServiceError) -> [UInt8] {
        let roster = LeaderboardKey(rosterOf: project)
        let stored = try await answer(SigningKeyQuestion(key: roster)).value.bytes
        if !stored.isEmpty { return stored }
        return try await apply(SigningKeyRequest(key: roster, proposal: proposal)).value.bytes
    }
}
