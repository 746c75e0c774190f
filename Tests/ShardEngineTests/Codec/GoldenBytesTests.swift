import Leaderboards
import ShardEngine
import ShardModel
import Testing

/// Stored bytes never change: every later version must write and read them in the same way.
@Suite("Stored bytes")
struct GoldenBytesTests {
    @Test("Every operation is encoded as in the last release")
    func operations() throws {
        #expect(try StoredExamples.written().payloads == RecordedLog("every-operation-revision-3").payloads)
    }

    @Test("A season's result, a main ranking and a clan's reward keep their bytes")
    func results() throws {
        var reward = Reward(name: "w", window: "d")
        (reward.rank, reward.clans) = (1, "c")
        var contest = Contest()
        (contest.rewards, contest.mainRanking) = ([reward], .standings)
        let rewardBytes = "0177" + "0164" + "02" + "00" + "04" + "00" + "0000" + "020163"
        #expect(
            StoredExamples.hex(contest.encoded) == "0000" + "20" + "01" + rewardBytes + "00" + "097374616e64696e6773")
        #expect(try Contest.decode(contest.encoded) == contest)

        let settlement = Settlement(at: Timestamp(milliseconds: 1), cause: .reviews)
        var result = SettledResult(
            season: SettledSeason(window: "d", season: "s", settlement, playerCount: 2, first: []))
        result.mainRanking = .clans(by: "clan")
        result.winners = [WinnerPage.Winner(user: [0x61], claim: Claim(reward: reward, rank: 1))]
        let season = "0164" + "0173" + "0100000000000000" + "01" + "02" + "00"
        let winner = "0161" + rewardBytes + "010000" + "00000000"
        #expect(StoredExamples.hex(result.encoded) == season + "0105636c616e73" + "00" + "01" + winner + "00")
        #expect(try SettledResult.decode(result.encoded) == result)
    }

    @Test("Records of older versions replay to the same state")
    func replay() throws {
        let harness = try StoredExamples.harness()
        let shard = try harness.replayed(Self.payloads.map(Self.bytes))
        #expect(try shard.stateHash().description == RecordedLog("every-operation").stateHash)
    }

    @Test("Every kind of checkpoint piece is encoded as it always was")
    func pieces() throws {
        let harness = try StoredExamples.harness()
        harness.checkpoint()
        let stored = harness.store.pieces.sorted { ($0.serial, $0.kind.rawValue) < ($1.serial, $1.kind.rawValue) }
        #expect(stored.count == Self.pieces.count)
        for (piece, golden) in zip(stored, Self.pieces) {
            #expect("\(piece.kind) \(piece.serial) \(StoredExamples.hex(harness.store.bytes(of: piece)!))" == golden)
        }
        let manifest = StoredExamples.hex(try #require(try harness.store.manifest(1)).encoded())
        #expect(manifest == Self.manifest)
    }

    @Test("Pieces of this version and of older ones load to the same state", arguments: 0..<3)
    func load(age: Int) throws {
        let (pieces, manifest) = [
            (Self.pieces, Self.manifest), (Self.pieces, Self.manifestOfVersion2),
            (Self.piecesOfVersion1, Self.manifestOfVersion1),
        ][age]
        let harness = try StoredExamples.harness()
        let store = harness.store
        for piece in pieces {
            let parts = piece.split(separator: " ").map(String.init)
            let kind = try #require(
                [StoredPiece.Kind.leaderboardManifest, .entryChunk, .memberChunk].first { "\($0)" == parts[0] })
            store.write(Self.bytes(parts[2]), to: StoredPiece(kind: kind, serial: UInt64(parts[1])!))
        }
        let decoded = try Self.bytes(manifest).withUnsafeBytes { try ShardManifest($0) }
        let shard = try Shard(id: ShardHarness.id, decoded, limits: ShardHarness.limits)
        // Sizes on disk are estimated from the lists of pieces, and counted exactly after loading.
        for stored in shard.unsized { shard.setSize(try store.loader.estimatedSize(of: stored), of: stored) }
        #expect(shard.usage(of: "p").holdings.entries == harness.shard.usage(of: "p").holdings.entries)
        #expect(shard.usageCountedSince == (age == 0 ? 0 : 7))
        _ = try harness.stateHash(of: shard)
        #expect(shard.stateHash(withUsage: false) == harness.shard.stateHash(withUsage: false))
        let counters = shard.usage(of: "p").counters
        #expect(counters == (age == 0 ? harness.shard.usage(of: "p").counters : UsageCounters()))
        #expect(shard.unsized.isEmpty)
    }

    private static func bytes(_ hex: String) -> [UInt8] {
        let digits = Array(hex.utf8).map { UInt8(Character(UnicodeScalar($0)).hexDigitValue!) }
        return stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
    }
}
