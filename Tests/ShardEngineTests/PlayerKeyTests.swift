import Leaderboards
import ShardModel
import TestSupport
import Testing

@testable import ShardEngine

@Suite("Request keys of players")
struct PlayerKeyTests {
    private static let sum = LeaderboardDefinition(columns: [Examples.column("points", .integer, .descending, .sum)])

    /// Keeps a shared key twice: among the project's and among the player's.
    private struct Twin {
        typealias Receipt = (user: String, points: Int64, total: Int64)

        var ofProject: [String: Receipt] = [:]
        var ofPlayers: [[String]: Receipt] = [:]
        /// The project's keys that a player has taken, and that the server can take over.
        private var shared: Set<String> = []
        private var totals: [String: Int64] = [:]

        /// Nil if the key was used for another score.
        mutating func submit(_ points: Int64, of user: String, key: String, isFromPlayer: Bool)
            -> (total: Int64, isReplay: Bool)?
        {
            let own = isFromPlayer ? ofPlayers[[user, key]] : ofProject[key]
            for case let known? in [ofProject[key], own] where known.user == user && known.points == points {
                return (known.total, true)
            }
            if own != nil, isFromPlayer || !shared.contains(key) { return nil }
            let total = totals[user, default: 0] + points
            totals[user] = total
            if isFromPlayer { ofPlayers[[user, key]] = (user, points, total) }
            if !isFromPlayer || ofProject[key] == nil && user.first != "_" {
                ofProject[key] = (user, points, total)
                if isFromPlayer { shared.insert(key) } else { shared.remove(key) }
            }
            return (total, false)
        }
    }

    private func send(_ points: Int64, of user: String, key: String, isFromPlayer: Bool, _ harness: ShardHarness) throws
        -> SubmissionOutcome
    {
        var batch = SubmissionBatch([Entrant(user: user, score: [.integer(points)], requestKey: key)])
        batch.offlineSecondsMax = isFromPlayer ? 60 : nil
        return try harness.submit(batch)[0]
    }

    private func receipt(_ key: [UInt8], _ harness: ShardHarness) throws -> Column.Value? {
        try harness.load(harness.shard.missing(for: Examples.key))
        // First the indexes, then the pages.
        for _ in 0..<2 { try harness.load(harness.shard.idempotencyKeys.missing(forRequestKey: key, project: "p")) }
        return try? harness.shard.idempotencyKeys.receipt(key, of: Examples.key, now: harness.now).score.value(0)
    }

    @Test(
        "Players, guests and the server who use the same keys get the twin's outcomes", arguments: [1, 2] as [UInt64])
    func model(seed: UInt64) throws {
        var (random, twin) = (SplitMix64(seed: seed), Twin())
        let (harness, users) = (Examples.harness(Self.sum), ["ann", "bob", "_guest:1"])
        for step in 1...3000 {
            let number = Bool.random(using: &random) ? step : Int.random(in: 0...step, using: &random)
            let key = number % 20 < 10 ? "k\(number / 20)/\(number % 5)" : "k\(number / 2)"
            let (user, points) = (users.randomElement(using: &random)!, Int64.random(in: 1...2, using: &random))
            let isFromPlayer = Int.random(in: 0..<4, using: &random) > 0
            let expected = twin.submit(points, of: user, key: key, isFromPlayer: isFromPlayer)
            let outcome = try send(points, of: user, key: key, isFromPlayer: isFromPlayer, harness)
            try #require(outcome.refusal == (expected == nil ? .requestKeyReused : nil), "step \(step)")
            if let expected {
                try #require(
                    outcome.score.value(0) == .integer(expected.total) && outcome.isReplay == expected.isReplay)
            }
            if step % 400 == 0 { harness.checkpoint() }
            if step % 1000 == 0 { try harness.restart() }
            let other = users.randomElement(using: &random)!
            let own = try receipt(PlayerScope.key(key.utf8, of: other.utf8), harness)
            try #require(own == twin.ofPlayers[[other, key]].map { .integer($0.total) }, "step \(step)")
            try #require(try receipt(Array(key.utf8), harness) == twin.ofProject[key].map { .integer($0.total) })
        }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    /// The state of `Shard.fingerprint` before the score, which a player can compute.
    private func fingerprintBeforeScore(of user: String) -> UInt64 {
        [Examples.key.id, user, "", ""].reduce(0x9E37_79B9_7F4A_7C15) { state, text in
            let word = state ^ Array(text.utf8).withUnsafeBytes { checksum(ofBuffer: $0) }
            let (high, low) = word.multipliedFullWidth(by: 0xA076_1D64_78BD_642F)
            return high ^ low ^ word
        }
    }

    @Test("A forged fingerprint doesn't pass for the score of somebody else", arguments: [false, true], [0, 100])
    func forged(isFromPlayer: Bool, earlierCount: Int) throws {
        let harness = Examples.harness(Self.sum)
        for number in 0..<earlierCount { _ = try send(1, of: "bob", key: "b\(number)", isFromPlayer: false, harness) }
        let points = Int64(bitPattern: 7 ^ fingerprintBeforeScore(of: "ann") ^ fingerprintBeforeScore(of: "eve"))
        let fingerprints = [("ann", 7), ("eve", points)].map { user, points in
            let batch = SubmissionBatch([Entrant(user: user, score: [.integer(points)])])
            return batch.bytes.withUnsafeBytes {
                harness.shard.idempotencyKeys.fingerprint(of: batch.submissions[0], in: $0)
            }
        }
        try #require(fingerprints[0] == fingerprints[1])
        _ = try send(points, of: "eve", key: "k", isFromPlayer: true, harness)
        for isRetry in [false, true] {
            let outcome = try send(7, of: "ann", key: "k", isFromPlayer: isFromPlayer, harness)
            #expect(outcome.score.value(0) == .integer(7) && outcome.isReplay == isRetry)
        }
    }

    @Test("A player's score doesn't make the server's forgotten key look remembered")
    func forgotten() throws {
        let harness = Examples.harness(Self.sum)
        _ = try send(1, of: "eve", key: "k", isFromPlayer: true, harness)
        let verdicts = try [Array("k".utf8), PlayerScope.key("k".utf8, of: "eve".utf8)].map {
            try harness.shard.idempotencyKeys.mayRepeat(
                $0, sentAgo: .seconds(2 * 86_400), to: Examples.key, now: harness.now)
        }
        #expect(verdicts == [false, true])
    }

    @Test("A key that a player shares with the server is stored once")
    func storedOnce() throws {
        let harness = Examples.harness(Self.sum)
        for number in 0..<50 { _ = try send(1, of: "ann", key: "k\(number)", isFromPlayer: true, harness) }
        let count = try #require(harness.shard.idempotencyKeys.archive["p"]).open.hashes.count
        _ = try send(1, of: "ann", key: "last", isFromPlayer: true, harness)
        #expect(harness.shard.idempotencyKeys.archive["p"]?.open.hashes.count == count + 1)
    }

    @Test("A player's scope, digests and receipts, and a page's checksum, are for ever")
    func golden() {
        let key = PlayerScope.key("k".utf8, of: "ann".utf8)
        #expect(String(decoding: key, as: UTF8.self) == "SZFeDX1LQC4wF9AQ k")
        var digester = RequestDigester()
        let digests = key.withUnsafeBytes { digester.digests(of: $0) }
        var page = RequestPage()
        for (digest, player) in [(digests.sent, digests.player), (digests.scoped!, 0)] {
            page.append(
                RequestPage.Receipt(
                    digest: digest, time: Timestamp(milliseconds: 2),
                    origin: RequestPage.Origin(incarnation: 3, id: "a", windows: []), fingerprint: 4, outcome: [5],
                    player: player))
        }
        let expected = """
            01030000000000000001610054c094576e93fa148e2c658a978bc09eddd202000000000000007937ec19034369a900000400\
            000000000000010005a0f1c390435bc2fe241cbd7b92c3ddb47b020000000000000000000400000000000000010005
            """
        #expect(page.encoded.map { String(Int($0) + 256, radix: 16).dropFirst() }.joined() == expected)
        #expect(page.checksum == 0x9C77_4D57_FC3B_533F)
    }
}
