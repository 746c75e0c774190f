import Leaderboards
import Randomness
import Testing

@testable import ShardEngine

@Suite("Sums of groups")
struct ExactSumTests {
    @Test("A member who came and went leaves no trace, whatever the order", arguments: 0..<20)
    func order(seed: UInt64) {
        var chance = SplitMix64(seed: seed)
        let all = (0..<50).map { _ in
            Double.random(in: -1...1, using: &chance) * Double(1 << Int.random(in: 0...60, using: &chance))
        }
        var (all50, only10) = (ExactSum(), ExactSum())
        for number in all.shuffled(using: &chance) { all50.add(.decimal(number)) }
        for number in all.dropFirst(10).shuffled(using: &chance) { all50.add(.decimal(number), isNegated: true) }
        for number in all.prefix(10) { only10.add(.decimal(number)) }
        #expect(all50.value(as: .decimal) == only10.value(as: .decimal), "seed \(seed)")
    }

    @Test("The result is the nearest double, where adding one by one would be off")
    func rounding() {
        for (numbers, expected) in [
            ([1e100, 1, -1e100], 1.0), ([0x1p53, 1, 0x1p-100], 0x1p53 + 2), (Array(repeating: 0.1, count: 10), 1),
        ] {
            var sum = ExactSum()
            for number in numbers { sum.add(.decimal(number)) }
            #expect(sum.value(as: .decimal) == .decimal(expected) && numbers.reduce(0, +) != expected)
        }
    }

    @Test("A sum beyond its type shows the greatest value, and comes back from there")
    func limits() {
        var (integers, decimals) = (ExactSum(), ExactSum())
        for _ in 0..<2 {
            integers.add(.integer(.max))
            decimals.add(.decimal(.greatestFiniteMagnitude))
        }
        #expect(integers.value(as: .integer) == .integer(.max))
        #expect(decimals.value(as: .decimal) == .decimal(.greatestFiniteMagnitude))
        integers.add(.integer(.max), isNegated: true)
        integers.add(.integer(7), isNegated: true)
        #expect(integers.value(as: .integer) == .integer(.max - 7))
    }
}
