import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Adopted sorted sets")
struct AdoptionTests {
    private let key = LeaderboardKey(project: "p", id: "a")

    @Test("Operations keep their bytes")
    func bytes() throws {
        let cause = HidingCause(user: [9], origin: "b", review: "c")
        let examples: [(AdoptionOperation, [UInt8])] = [
            (.adopt(project: "p", SetAdoption(pattern: "*", order: .ascending)), [1, 1, 112, 1, 42, 1, 0]),
            (.release(project: "p", pattern: "*"), [2, 1, 112, 1, 42]),
            (.moderate(key, PlayerCase(user: [9], ban: .direct)), [3, 1, 112, 1, 97, 1, 9, 1, 0]),
            (.forget(key), [4, 1, 112, 1, 97]), (.purge(project: "p"), [5, 1, 112]),
            (.moderate(key, PlayerCase(user: [9], ban: .inherited)), [3, 1, 112, 1, 97, 1, 9, 2, 0]),
            (.inherit(key, [HidingCause(banOf: [9])]), [6, 1, 112, 1, 97, 1, 1, 9]), (.prune(key), [7, 1, 112, 1, 97]),
            (
                .moderate(key, PlayerCase(user: [9], inherited: [cause])),
                [8, 1, 112, 1, 97, 1, 9, 0, 0, 1, 1, 9, 1, 98, 1, 99, 1]
            ),
            (.inherit(key, [cause]), [9, 1, 112, 1, 97, 1, 1, 9, 1, 98, 1, 99, 1]),
            (.disinherit(key, keepsHiding: true), [10, 1, 112, 1, 97, 1]),
        ]
        for (operation, bytes) in examples {
            #expect(operation.encoded == bytes)
            #expect(try AdoptionOperation.decode(bytes) == operation)
        }
        let events: [SetEvent] = [.created, .deleted, .trimmed, .hiding(user: [9], isHidden: true)]
        #expect(events.encoded == [4, 1, 2, 3, 4, 1, 9, 1])
    }

    @Test("The most specific pattern applies")
    func patterns() {
        let all = ["*", "a*bc", "lb*", "lb", "é*é"].map { SetAdoption(pattern: $0) }
        let found = ["abbc", "abcd", "lb", "lb1", "éèé", "a\0", ""].map { all.adoption(of: $0)?.pattern }
        #expect(found == ["a*bc", "*", "lb", "lb*", "é*é", nil, nil])
    }

    @Test("At the limit, a moderator's bans stay even if their key has no set")
    func limit() throws {
        let shard = Shard(id: ShardID(0))
        func ban(_ numbers: Range<Int>, on id: String, at seconds: Int64) throws {
            var record = shard.makeRecord(at: Timestamp(milliseconds: seconds * 1000))
            try shard.adoptions.adopt(SetAdoption(pattern: "*"), in: "p", into: &record)
            for number in numbers {
                try shard.setHidden(
                    true, LeaderboardKey(project: "p", id: id), user: Array("\(number)".utf8), into: &record)
            }
        }
        try ban(1..<2 * Adoptions.caseCountMax + 1, on: "a", at: 1)
        #expect(throws: Refusal.self) { try ban(0..<1, on: "a", at: 2) }
        #expect(throws: Refusal.self) { try ban(0..<1, on: "b", at: 3) }
        #expect(shard.usage["p"]?.adoptions.caseCount == 2 * Adoptions.caseCountMax)
    }

    @Test("The inherited bans of deleted copies make room for new ones")
    func inheritedLimit() throws {
        let shard = Shard(id: ShardID(0))
        let users = (0..<Adoptions.caseCountMax / 4).map { Array("\($0)".utf8) }
        for number in 1...6 {
            var record = shard.makeRecord(at: Timestamp(milliseconds: Int64(number)))
            let copy = LeaderboardKey(project: "p", id: "copy\(number)")
            let admitted = try shard.adoptions.admit(
                users.map { HidingCause(user: $0, origin: "a") }, under: copy, into: &record)
            shard.adoptions.inherit(admitted, under: copy, into: &record)
            #expect(shard.adoptions.hides(users[0], under: copy))
            #expect(try #require(shard.usage["p"]).adoptions.inheritedCount <= Adoptions.caseCountMax)
            #expect(admitted.hasOrigins)
        }
    }

    @Test("Too many causes of one player displace the ended ones, and then become a ban")
    func causeLimit() {
        var player = PlayerCase(user: [9])
        for number in 0...PlayerCase.inheritedCountMax {
            player.inherit(HidingCause(user: [9], origin: "a", review: "\(number)", hides: number > 0))
        }
        #expect(player.inherited.count == PlayerCase.inheritedCountMax && !player.isBanned)
        player.inherit(HidingCause(user: [9], origin: "b"))
        #expect(player == PlayerCase(user: [9], ban: .inherited))
    }
}
