import Glibc
import TestSupport
import Testing

@testable import RedisProtocol

/// Doubles written without C's formatting functions, compared with their output.
@Suite("Doubles as text")
struct DoubleTextTests {
    @Test("Doubles of any size are written as in C", arguments: UInt64(0)..<8)
    func everyExponent(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        // Exponents from -14 (1e-4) to 52 are formatted here; the few on either side are left to C.
        for exponent in -18...58 {
            for _ in 0..<4000 {
                let bits = UInt64(1023 + exponent) << 52 | random.next() >> 12
                expectAsC(Double(bitPattern: bits | (random.chance(4) ? 1 << 63 : 0)))
            }
        }
    }

    @Test("Halves, which round to even, and numbers with few bits are written as in C", arguments: UInt64(0)..<4)
    func ties(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        for _ in 0..<100_000 {
            // A whole number and a fraction of a power of two: the digits after the 17th are often exactly half.
            let whole = Double(random.next() >> (11 + random.next() % 53))
            let fraction = Double(random.next() % 1024) * exp2(-Double(1 + random.next() % 52))
            expectAsC(whole + fraction)
            expectAsC(Double(1 + random.next() % 4096) * exp2(-Double(random.next() % 26)))
        }
        // 16 digits before the decimal point leave one after it, so quarters and eighths are halves of that digit.
        for _ in 0..<20_000 {
            let whole = 1e15 + Double(random.next() % 100_000_000_000_000)
            for eighth in 0..<8 { expectAsC(whole + Double(eighth) / 8) }
        }
    }

    @Test("Powers of ten and their neighbours, where the number of digits changes, are written as in C")
    func powersOfTen() {
        for exponent in -6...18 {
            for factor in 1...9 {
                let value = Double("\(factor)e\(exponent)")!
                var (below, above) = (value, value)
                for _ in 0..<200 {
                    expectAsC(below)
                    expectAsC(above)
                    (below, above) = (below.nextDown, above.nextUp)
                }
            }
        }
        var edge = 0x1p53
        for _ in 0..<1000 {
            edge = edge.nextDown
            expectAsC(edge)
        }
    }

    @Test("Seventeen nines and numbers close to them carry as in C", arguments: UInt64(0)..<4)
    func carries(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        for _ in 0..<20_000 {
            let nines = String(repeating: "9", count: 1 + random.below(17))
            let digits = "\(random.chance(2) ? "" : String(random.below(100_000)))\(nines)"
            let value = Double("\(digits)e-\(random.below(22))")!
            for value in [value, value.nextUp, value.nextDown] { expectAsC(value) }
        }
    }

    @Test("The number of digits is right on both sides of every power of ten and of two")
    func digitCounts() {
        #expect(decimalDigitCount(0) == 1)
        var power: UInt64 = 1
        for digits in 1...19 {
            #expect(decimalDigitCount(power) == digits)
            #expect(decimalDigitCount(power + 1) == digits)
            let (next, isTooGreat) = power.multipliedReportingOverflow(by: 10)
            #expect(!isTooGreat && decimalDigitCount(next - 1) == digits)
            power = next
        }
        #expect(decimalDigitCount(power) == 20)
        for shift in 0..<64 {
            let value: UInt64 = 1 << UInt64(shift)
            for value in [value - 1, value, value + 1] {
                #expect(decimalDigitCount(value) == String(value).utf8.count)
            }
        }
        #expect(decimalDigitCount(.max) == 20)
    }

    private func expectAsC(_ value: Double) {
        withUnsafeTemporaryAllocation(byteCount: 64, alignment: 8) { bytes in
            let written = UnsafeMutableRawBufferPointer(start: bytes.baseAddress!, count: 32)
            let expected = UnsafeMutableRawBufferPointer(start: bytes.baseAddress! + 32, count: 32)
            let count = writeDouble(value, to: written)
            // glibc's `gcvt` prints with "%.17g", and needs no `va_list`, which Swift is slow to build.
            let expectedCount = Int(strlen(gcvt(value, 17, expected.baseAddress!.assumingMemoryBound(to: CChar.self))))
            if count == expectedCount, memcmp(written.baseAddress!, expected.baseAddress!, count) == 0 { return }
            let texts = (
                String(decoding: written[..<count], as: UTF8.self),
                String(decoding: expected[..<expectedCount], as: UTF8.self)
            )
            Issue.record("\(value) with bits \(value.bitPattern): \(texts.0) and not \(texts.1)")
        }
    }
}
