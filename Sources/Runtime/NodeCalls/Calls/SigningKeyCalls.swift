import Leaderboards
import ShardEngine
import ShardModel

/// A run, which is empty if the project has no key yet.
struct SigningKey: PeerMessage {
    let bytes: [UInt8]

    init(_ bytes: [UInt8]) { self.bytes = bytes }
    init(from reader: inout ByteReader) throws(ByteReader.Problem) { bytes = try reader.readArray() }
    func write(to writer: inout ByteWriter) { writer.writeRun(bytes) }
}

/// Asks for the key of a project's device secrets: the roster's name.
struct SigningKeyQuestion: LeaderboardQuestion {
    typealias Answer = SigningKey
    static let operation: PeerOperation = "signing-key"

    let key: LeaderboardKey

    init(_ key: LeaderboardKey) { self.key = key }
    init(from reader: inout ByteReader) throws(ByteReader.Problem) { key = try reader.readValue() }
    func write(to writer: inout ByteWriter) { key.write(to: &writer) }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> SigningKey {
        SigningKey(shard.signingKey(of: key.project) ?? [])
    }
}

/// Stores such a key unless there is one: the roster's name, run the proposed key.
struct SigningKeyRequest: LeaderboardChange {
    typealias Answer = SigningKey
    static let operation: PeerOperation = "adopt-signing-key"

    let key: LeaderboardKey
    let proposal: [UInt8]

    init(_ key: LeaderboardKey, proposal: [UInt8]) {
        self.key = key
        self.proposal = proposal
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(try reader.readValue(), proposal: try reader.readArray())
    }

    func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(proposal)
    }

    func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal) -> SigningKey {
        SigningKey(try shard.adopt(signingKey: proposal, in: key.project, into: &record))
    }
}

extension LeaderboardService {
    /// The key that signs a project's device secrets. The first proposal is kept for ever.
    package func signingKey(of project: String, proposing proposal: [UInt8]) async throws(ServiceError) -> [UInt8] {
        let roster = LeaderboardKey(rosterOf: project)
        let stored = try await answer(SigningKeyQuestion(roster)).value.bytes
        if !stored.isEmpty { return stored }
        return try await apply(SigningKeyRequest(roster, proposal: proposal)).value.bytes
    }
}
