import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Storage shares")
struct GrowthLedgerTests {
    private let pool = StoragePool(id: 0, limit: 100_000, used: 60_000, shareMin: 1)

    private func sender(_ number: UInt64) -> GrowthLedger.Subjects {
        Array("player-\(number)".utf8).withUnsafeBytes { GrowthLedger.Subjects(user: $0, network: number) }
    }

    @Test("Charges halve every day, and are forgotten in the end")
    func ageing() {
        var ledger = GrowthLedger()
        let start = Timestamp(seconds: 1_800_000_000)
        ledger.age(to: start)
        ledger.add(20_000, to: pool, for: sender(0))
        #expect(ledger.bound(on: 1, in: pool, for: sender(0)) == .player(1250))
        ledger.age(to: start.advanced(by: GrowthLedger.halfLife))
        #expect(ledger.bound(on: 625, in: pool, for: sender(0)) == nil)
        #expect(ledger.bound(on: 626, in: pool, for: sender(0)) == .player(1250))
        ledger.age(to: start.advanced(by: GrowthLedger.halfLife * 15))
        #expect(ledger.charges.isEmpty)
    }

    @Test("A crowd neither overfills the ledger nor displaces a heavy sender")
    func crowd() {
        var ledger = GrowthLedger()
        ledger.add(1250, to: pool, for: sender(0))
        for number in 1...10_000 as ClosedRange<UInt64> { ledger.add(2, to: pool, for: sender(number)) }
        #expect(ledger.charges.count <= GrowthLedger.countMax)
        #expect(ledger.bound(on: 1, in: pool, for: sender(0)) == .player(1250))
    }

    @Test("A batch takes its network to another node", arguments: [nil, 3])
    func trailer(generation: Int?) throws {
        var batch = SubmissionBatch([Entrant(user: "ann", score: [.integer(1)])])
        (batch.offlineSecondsMax, batch.accountGeneration, batch.network) = (60, generation, .max - 1)
        let copy = try SubmissionBatch.decode(batch.picking([0]).encoded)
        #expect(copy.sender == batch.sender && copy.accountGeneration == generation && copy.bytes == batch.bytes)
    }
}
