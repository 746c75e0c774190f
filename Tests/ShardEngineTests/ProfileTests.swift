import Leaderboards
import NameRules
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Profiles")
struct ProfileTests {
    private let harness = ShardHarness(at: Timestamp(seconds: 1_800_000_000))
    /// The first two share a stem.
    private let users = [
        "0cb1e29c-658c-4a14-95e6-0af593bd04cf", "0cb1e29c-0000-4a14-95e6-0af593bd04cf",
        "_guest:0cb1e29c-658c-4a14-95e6-0af593bd04cf", "ann", "anna",
    ].map { Array($0.utf8) }

    private func rename(_ user: [UInt8], _ name: String) throws {
        let change: (user: [UInt8], name: Nickname?) = (user: user, name: try Nickname(name))
        _ = try harness.command { shard, record throws(Refusal) in
            try shard.profiles.setNames([change], in: "p", from: .profile, areUnique: false, into: &record)
        }.get()
        harness.commit()
    }

    private func eraseAll() {
        for user in users {
            _ = harness.command { shard, record in
                shard.eraseProfile(of: user, in: "p", keepsResets: false, into: &record)
            }
        }
    }

    private func lookup(since revision: ContentHash) throws -> NameLookup {
        try NameLookup.decode(
            harness.shard.profiles.names(of: users, in: "p", since: revision, at: harness.now).encoded)
    }

    @Test("They survive checkpoints and replay, and erasures leave no note behind")
    func recovery() throws {
        for user in users { try rename(user, "Mona") }
        harness.checkpoint()
        try rename(users[0], "Lisa")
        let hash = try harness.stateHash()
        #expect(try harness.stateHash(of: harness.replayed()) == hash)
        try harness.restart()
        #expect(try harness.stateHash() == hash)
        let found = harness.shard.profiles.profiles(matching: "mo", in: "p", limit: 10, seenBy: nil)
        #expect(Set(found.map(\.user)) == Set(users.dropFirst()))
        _ = harness.command { shard, record in shard.profiles.resetName(of: users[1], in: "p", into: &record) }
        eraseAll()
        #expect(harness.shard.directory.notes(withPrefix: [], of: "p", limit: 1).isEmpty)
    }

    @Test("Erasure removes index keys that today's rules wouldn't compute", arguments: ["Zoë", "OLD", "a\u{202E}b"])
    func otherUnicodeVersion(_ text: String) throws {
        let (key, indexed) = (
            ProfileKey(user: users[0]), IndexedName(hash: [1, 0, 0, 1], searchKey: Array("old".utf8))
        )
        let name = StoredName(text: text, isFromMetadata: true, indexed: indexed)
        let notes = [DirectoryNote(key.bytes, name.bytes)] + indexed.additions(key.stem)
        try harness.command { shard, record throws(Refusal) in
            try shard.directory.write(notes, of: "p", into: &record)
        }
        .get()
        try rename(users[1], "Léa")
        #expect(harness.shard.profiles.profiles(matching: "old", in: "p", limit: 9, seenBy: nil).map(\.name) == [text])
        eraseAll()
        #expect(harness.shard.directory.notes(withPrefix: [], of: "p", limit: 1).isEmpty)
    }

    @Test("A cache learns who was renamed, unless it is too far behind")
    func journal() throws {
        try rename(users[0], "Mona")
        let revision = try lookup(since: .zero).revision
        try rename(users[1], "Lisa")
        #expect(try lookup(since: revision).renamed == [Profile.cacheKey(of: users[1])])
        for number in 0..<RenameJournal.stepCountMax { try rename(users[2], "n\(number)") }
        #expect(try lookup(since: revision).renamed == nil)
    }

    @Test("The roster goes with its project")
    func lifecycle() throws {
        try rename(users[0], "Mona")
        #expect(harness.shard.leaderboardCount == 1)
        _ = try harness.command { shard, record throws(Refusal) in try shard.purge("p", into: &record) }.get()
        #expect(harness.shard.leaderboardCount == 0)
    }
}
