import Leaderboards
import Synchronization
import TestSupport
import Testing

@Suite struct FairShareTests {
    @Test func `Each owner is admitted to half of what the others leave`() {
        var share = FairShare<Int>(capacity: 64)
        for owner in 0..<3 { while share.take(for: owner) {} }
        #expect((0..<3).map { share[$0] } == [32, 16, 8])
        #expect(share.victim(of: 2) == 0 && share.victim(of: 0) == nil)
    }

    @Test(arguments: 1...10 as ClosedRange<UInt64>)
    func `A table evicts the oldest entry of a heaviest owner, as a plain list does`(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        var (table, list) = (FairShare<Int>.Table<Int, Int>(capacity: 60), [(key: Int, owner: Int, cost: Int)]())
        func held(_ owner: Int) -> Int { list.reduce(0) { $0 + ($1.owner == owner ? $1.cost : 0) } }
        for step in 1...500 {
            let (key, owner, cost) = (random.below(60), random.below(12), 1 + random.below(5))
            list.removeAll { $0.key == key }
            list.append((key, owner, cost))
            for evicted in table.set(key, for: key, owner: owner, cost: cost) {
                let loser = list.first { $0.key == evicted }?.owner ?? -1
                #expect(held(loser) == (0..<12).map(held).max() && list.first { $0.owner == loser }?.key == evicted)
                list.removeAll { $0.key == evicted }
            }
            if step.isMultiple(of: 20) {
                table.removeAll { key, _ in key % 3 == 0 }
                list.removeAll { $0.key % 3 == 0 }
            }
            #expect(table.values.sorted() == list.map(\.key).sorted() && table.share.free >= 0)
            #expect((0..<12).allSatisfy { table.share[$0] == held($0) })
        }
    }

    @Test func `A full gate refuses the heaviest owner's newest work, and owners take turns`() {
        let gate = FairShare<Character>.Gate(slotCount: 1, waiterCountMax: 3)
        let log = Mutex<[String]>([])
        for name in ["a1", "a2", "a3", "a4", "a5", "b1"] {
            gate.enter(name[name.startIndex]) { isAdmitted in
                log.withLock { $0.append(isAdmitted ? name : "no \(name)") }
            }
        }
        for owner in "abaa" { gate.leave(owner) }
        let seen = log.withLock { $0 }
        #expect(seen == ["a1", "no a5", "no a4", "b1", "a2", "a3"])
    }

    @Test func `A buffer beyond its owner's share is refused until another one is freed`() {
        let budget = FairShare<Int>.Budget(byteCountMax: 100)
        var buffers = [1, 2, 1].map { FairShare.Reservation(of: $0, in: budget) }
        #expect(buffers[2].hold(60) && !buffers[0].hold(1) && buffers[1].hold(10))
        buffers.removeLast()
        #expect(buffers[0].hold(1))
    }
}
