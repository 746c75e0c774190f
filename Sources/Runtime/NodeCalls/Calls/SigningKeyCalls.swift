import Leaderboards
import ShardEngine
package import ShardModel

/// A project's keys of device secrets.
///
/// Until the first rotation it is one run: the original key, or no bytes. Afterwards an empty run and the list follow
/// each other. An older region can't read that, so it fails a sign-in instead of telling the device to discard its secret.
struct SigningKeys: PeerMessage {
    let keys: [DeviceKey]

    init(_ keys: [DeviceKey]) { self.keys = keys }

    func write(to writer: inout ByteWriter) {
        let isRotated = keys.last?.createdAt != nil
        writer.writeRun(isRotated ? [] : keys.first?.bytes ?? [])
        if isRotated { keys.write(to: &writer) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let original = try reader.readArray()
        if reader.isAtEnd {
            keys = original.isEmpty ? [] : [DeviceKey(createdAt: nil, bytes: original)]
        } else {
            keys = try reader.readValue()
        }
    }
}

struct SigningKeyQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "signing-key"

    let key: LeaderboardKey

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> SigningKeys {
        SigningKeys(shard.accounts.deviceKeys(of: key.project))
    }

    static let layout = Layout(Self.init, .value(\.key))
}

/// Stores the original key unless there is one.
struct SigningKeyRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "adopt-signing-key"

    let key: LeaderboardKey
    let proposal: [UInt8]

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> SigningKeys {
        _ = try shard.accounts.adopt(signingKey: proposal, in: key.project, into: &record)
        return SigningKeys(shard.accounts.deviceKeys(of: key.project))
    }

    static let layout = Layout(Self.init, .value(\.key), .bytes(\.proposal))
}

extension LeaderboardService {
    /// The keys of a project's device secrets, oldest first. A project that has none adopts the proposal.
    package func deviceKeys(of project: String, proposing proposal: DeviceKey? = nil) async throws(ServiceError)
        -> [DeviceKey]
    {
        let roster = LeaderboardKey(directoryOf: project)
        let stored = try await answer(SigningKeyQuestion(key: roster)).value.keys
        guard stored.isEmpty, let proposal else { return stored }
        return try await apply(SigningKeyRequest(key: roster, proposal: proposal.bytes)).value.keys
    }
}
