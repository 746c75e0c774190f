import Leaderboards
import ShardEngine
import ShardModel

/// Asks for the key of a project's device secrets. The answer is empty if it has none yet.
struct SigningKeyQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "signing-key"

    let key: LeaderboardKey

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> PeerBytes {
        PeerBytes(shard.accounts.signingKey(of: key.project) ?? [])
    }

    static let layout = Layout(Self.init, .value(\.key))
}

/// Stores such a key unless there is one.
struct SigningKeyRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "adopt-signing-key"

    let key: LeaderboardKey
    let proposal: [UInt8]

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerBytes {
        PeerBytes(try shard.accounts.adopt(signingKey: proposal, in: key.project, into: &record))
    }

    static let layout = Layout(Self.init, .value(\.key), .bytes(\.proposal))
}

extension LeaderboardService {
    /// The key that signs a project's device secrets. The first proposal is kept for ever.
    package func signingKey(of project: String, proposing proposal: [UInt8]) async throws(ServiceError) -> [UInt8] {
        let roster = LeaderboardKey(directoryOf: project)
        let stored = try await answer(SigningKeyQuestion(key: roster)).value.bytes
        if !stored.isEmpty { return stored }
        return try await apply(SigningKeyRequest(key: roster, proposal: proposal)).value.bytes
    }
}
