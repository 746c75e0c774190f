package import Leaderboards
package import ShardEngine
package import ShardModel

// Between nodes, each of these calls is its stored properties in order.

/// Sets or removes names.
package struct NamingRequest: LeaderboardChange {
    package typealias Answer = [NamingOutcome]
    package static let operation: PeerOperation = "set-names"
    /// Keeps a step short, and its notes within the smallest record.
    package static let countMax = 50

    private let project: String
    private let changes: [NameChange]
    private let source: NameSource
    private let areUnique: Bool

    package init(_ changes: [NameChange], in project: String, from source: NameSource, areUnique: Bool) {
        (self.project, self.changes, self.source, self.areUnique) = (project, changes, source, areUnique)
    }

    package var key: LeaderboardKey { LeaderboardKey(rosterOf: project) }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> [NamingOutcome]
    {
        try shard.setNames(
            changes.map { (user: $0.user, name: $0.name) }, in: project, from: source, areUnique: areUnique,
            into: &record)
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        changes.write(to: &writer)
        writer.write(source.rawValue)
        writer.write(flag: areUnique)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        changes = try reader.readValue()
        guard let source = NameSource(rawValue: try reader.read()) else { throw .invalid("source of a name") }
        self.source = source
        areUnique = try reader.readFlag()
    }
}

/// Resets a name or erases a profile. Returns whether a name was reset.
package struct NameRemovalRequest: LeaderboardChange {
    package typealias Answer = PeerFlag
    package static let operation: PeerOperation = "remove-name"

    package enum Kind: UInt8, Sendable {
        case reset, erasure, selfErasure
    }

    private let project: String
    private let user: [UInt8]
    private let kind: Kind

    package init(_ kind: Kind, of user: [UInt8], in project: String) {
        (self.project, self.user, self.kind) = (project, user, kind)
    }

    package var key: LeaderboardKey { LeaderboardKey(rosterOf: project) }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> PeerFlag
    {
        if kind == .reset { return PeerFlag(shard.resetName(of: user, in: project, into: &record)) }
        shard.eraseProfile(of: user, in: project, keepsResets: kind == .selfErasure, into: &record)
        return PeerFlag(false)
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.writeRun(user)
        writer.write(kind.rawValue)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        user = try reader.readArray()
        guard let kind = Kind(rawValue: try reader.read()) else { throw .invalid("removal of a name") }
        self.kind = kind
    }
}

/// Reads one profile.
package struct ProfileQuestion: LeaderboardQuestion {
    package typealias Answer = ProfileData
    package static let operation: PeerOperation = "profile"

    let project: String
    let user: [UInt8]

    package var key: LeaderboardKey { LeaderboardKey(rosterOf: project) }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> ProfileData {
        shard.profileData(of: user, in: project)
    }
}

extension ProfileQuestion {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.writeRun(user)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(project: try reader.readString(), user: try reader.readArray())
    }
}

/// Searches profiles by the beginning of a name or an id.
package struct ProfileSearchQuestion: LeaderboardQuestion {
    package typealias Answer = [Profile]
    package static let operation: PeerOperation = "search-profiles"

    let project: String
    let prefix: String
    let limit: Int
    let viewer: [UInt8]?

    package var key: LeaderboardKey { LeaderboardKey(rosterOf: project) }
    package var cost: Int { 4 + limit }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Profile] {
        shard.profiles(matching: prefix, in: project, limit: limit, seenBy: viewer)
    }
}

extension ProfileSearchQuestion {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.writeRun(prefix)
        writer.writeCount(limit)
        writer.writeOptional(viewer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            project: try reader.readString(), prefix: try reader.readString(), limit: try reader.readCount(),
            viewer: try reader.readOptionalArray())
    }
}

/// Fills and revalidates a node's cache of names.
struct NamesQuestion: LeaderboardQuestion {
    typealias Answer = NameLookup
    static let operation: PeerOperation = "names"
    static let userCountMax = 1024

    let project: String
    let users: [[UInt8]]
    let revision: ContentHash
    /// Not sent to other nodes.
    var options = ReadOptions()

    var key: LeaderboardKey { LeaderboardKey(rosterOf: project) }
    var cost: Int { 1 + users.count / 2 }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> NameLookup {
        shard.names(of: users, in: project, since: revision, at: now)
    }
}

extension NamesQuestion {
    func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        UserNames(users).write(to: &writer)
        revision.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            project: try reader.readString(), users: try UserNames(from: &reader).names,
            revision: try ContentHash(from: &reader))
    }
}

extension LeaderboardService {
    package func profile(of user: [UInt8], in project: String) async throws(ServiceError) -> ProfileData {
        try await answer(ProfileQuestion(project: project, user: user)).value
    }

    /// The profiles whose names begin with `prefix`, exact matches first, then those whose ids do.
    ///
    /// - Parameter viewer: a player, who is found even if they are banned, and can't search by id
    package func profiles(
        matching prefix: String, in project: String, limit: Int, includesBanned: Bool = false, viewer: [UInt8] = []
    ) async throws(ServiceError) -> [Profile] {
        let question = ProfileSearchQuestion(
            project: project, prefix: prefix, limit: limit, viewer: includesBanned ? nil : viewer)
        return try await answer(question).value
    }

    /// Whether any player of the project has a name.
    package func hasNames(in project: String) async throws(ServiceError) -> Bool {
        try await !profiles(matching: "", in: project, limit: 1, includesBanned: true).isEmpty
    }

    /// Bypasses the node's cache.
    package func currentNames(of users: [[UInt8]], in project: String) async throws(ServiceError) -> NameDirectory.Names
    {
        var names = NameDirectory.Names()
        for start in stride(from: 0, to: users.count, by: NamesQuestion.userCountMax) {
            let batch = Array(users[start...].prefix(NamesQuestion.userCountMax))
            let lookup = try await answer(NamesQuestion(project: project, users: batch, revision: .zero)).value
            for profile in lookup.profiles { names[profile.user] = profile.name }
        }
        return names
    }

    package func eraseProfile(of user: [UInt8], in project: String, isByPlayer: Bool = false) async throws(ServiceError)
    {
        let request = NameRemovalRequest(isByPlayer ? .selfErasure : .erasure, of: user, in: project)
        _ = try await apply(request)
    }
}
