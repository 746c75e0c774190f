import Foundation
import NIOCore
import TestSupport
import Testing

@testable import Formats

private func read(_ bytes: [UInt8]) -> Result<JSONValue, JSONError> {
    bytes.withUnsafeBytes { bytes in
        do throws(JSONError) {
            return .success(try JSONValue(bytes))
        } catch {
            return .failure(error)
        }
    }
}

private func number(_ text: String) -> JSONNumber? {
    switch read(Array(text.utf8)) {
    case .success(.integer(let integer)): .integer(integer)
    case .success(.decimal(let decimal)): .decimal(decimal)
    default: nil
    }
}

private func double(_ value: JSONNumber) -> Double {
    switch value {
    case .integer(let integer): Double(integer)
    case .decimal(let decimal): decimal
    }
}

@Suite struct JSONScannerTests {
    @Test(
        "Strings are decoded by RFC 8259",
        arguments: [
            (#""""#, ""), (#""plain""#, "plain"), (#""\"\\\/\b\f\n\r\t""#, "\"\\/\u{8}\u{C}\n\r\t"),
            (#""\u0041\u00e9\u20AC""#, "Aé€"), (#""\ud83d\ude00""#, "😀"), ("\"é€😀\"", "é€😀"),
            (#""abcdefgh\nijklmnopq""#, "abcdefgh\nijklmnopq"), (#""abcdefghijklmno€""#, "abcdefghijklmno€"),
        ])
    func strings(text: String, expected: String) {
        #expect(try! read(Array(text.utf8)).get() == .string(expected))
    }

    @Test(
        "Whole numbers are integers however they are written, others the nearest double",
        arguments: [
            ("0", JSONNumber.integer(0)), ("-0", .integer(0)), ("5", .integer(5)), ("5.0", .integer(5)),
            ("5e3", .integer(5000)), ("5000e-3", .integer(5)), ("-9223372036854775808", .integer(.min)),
            ("9223372036854775807", .integer(.max)), ("9007199254740993", .integer(9_007_199_254_740_993)),
            ("9223372036854775807.0", .integer(.max)), ("9.223372036854775807e18", .integer(.max)),
            ("-922337203685477580800e-2", .integer(.min)), ("9007199254740993.00", .integer(9_007_199_254_740_993)),
            ("12e2", .integer(1200)), ("1e18", .integer(1_000_000_000_000_000_000)), ("0e999999", .integer(0)),
            ("9223372036854775808", .decimal(0x1p63)),
            ("654158062941473700000", .decimal(6.541580629414737e20)),
            ("0.99999999999999999999", .decimal(1)), ("9007199254740992.5", .decimal(0x1p53)),
            ("1" + String(repeating: "0", count: 308), .decimal(1e308)),
            ("1" + String(repeating: "0", count: 309), nil),
            ("18.5", .decimal(18.5)), ("0.1", .decimal(0.1)), ("-2.5e-3", .decimal(-0.0025)),
            ("1e400e", nil), ("1e-400", .decimal(0)), ("1e308", .decimal(1e308)),
            ("1.7976931348623157e308", .decimal(.greatestFiniteMagnitude)),
            ("1.7976931348623159e308", nil), ("4.9406564584124654e-324", .decimal(.leastNonzeroMagnitude)),
            ("123456789012345678901234567890.5", .decimal(123456789012345678901234567890.5)),
            (
                "0.000000000000000000000000000000000000012345678901234567890",
                .decimal(0.000000000000000000000000000000000000012345678901234567890)
            ),
        ] as [(String, JSONNumber?)])
    func numbers(text: String, expected: JSONNumber?) {
        #expect(number(text) == expected)
    }

    @Test("Numbers are rounded like strtod's", arguments: [1, 2, 3])
    func rounding(seed: UInt64) {
        var generator = SplitMix64(seed: seed)
        for _ in 0..<30_000 {
            let text = randomNumber(&generator)
            let expected = strtod(text, nil)
            guard expected.isFinite else {
                #expect(number(text) == nil, "seed \(seed): \(text)")
                continue
            }
            let value = number(text)
            #expect(
                value.map { double($0).bitPattern } == (expected == 0 ? 0 : expected.bitPattern),
                "seed \(seed): \(text)")
        }
    }

    /// Shortest and longer forms of random doubles, halfway cases, and digits at random.
    private func randomNumber(_ generator: inout SplitMix64) -> String {
        switch Int.random(in: 0..<5, using: &generator) {
        case 0:
            let value = Double(bitPattern: generator.next())
            return value.isFinite ? "\(value)" : "1.5"
        case 1:
            let value = Double.random(in: -1e6...1e6, using: &generator)
            return String(format: "%.\(Int.random(in: 1...25, using: &generator))f", value)
        case 2:
            let value = Double.random(in: 0.1...1, using: &generator)
            return String(format: "%.40e", (value + value.nextUp) / 2)
        case 3:
            return
                "\(Int64.random(in: -99999...99999, using: &generator)).\(UInt16.random(in: 0...999, using: &generator))"
        default:
            let digits = (0..<Int.random(in: 1...30, using: &generator)).map { _ in
                String(Int.random(in: 0...9, using: &generator))
            }
            return "0.\(digits.joined())e\(Int.random(in: -340...310, using: &generator))"
        }
    }

    @Test("Written numbers read back as the same, with the fewest digits", arguments: [1, 2])
    func roundTrip(seed: UInt64) {
        var generator = SplitMix64(seed: seed)
        for index in 0..<20_000 {
            var value = Double(bitPattern: generator.next())
            if index % 2 == 0 { value = (Double.random(in: -1e7...1e7, using: &generator) * 100).rounded() / 100 }
            guard value.isFinite else { continue }
            var writer = JSONWriter()
            writer.double(value)
            let text = String(buffer: writer.buffer)
            #expect(strtod(text, nil) == value, "seed \(seed): \(text)")
            #expect(number(text).map(double) == value, "seed \(seed): \(text)")
            #expect(text.utf8.count <= "\(value)".utf8.count)
        }
    }

    @Test(
        "Numbers are written shortest",
        arguments: [
            (JSONNumber.decimal(330.3), "330.3"), (.decimal(5), "5"), (.decimal(-0.5), "-0.5"),
            (.decimal(1e16), "1e+16"),
            (.decimal(0), "0"), (.integer(.min), "-9223372036854775808"), (.integer(.max), "9223372036854775807"),
            (.integer(10), "10"), (.integer(-9), "-9"), (.decimal(0.1 + 0.2), "0.30000000000000004"),
        ])
    func writing(value: JSONNumber, expected: String) {
        var writer = JSONWriter()
        writer.number(value)
        #expect(String(buffer: writer.buffer) == expected)
    }

    @Test("Strings are written only with the escapes that JSON requires")
    func escapes() throws {
        var writer = JSONWriter()
        writer.string("a\"b\\c/\u{8}\u{C}\n\r\t\u{0}\u{1F}\u{7F}é😀")
        let text = String(buffer: writer.buffer)
        #expect(text == #""a\"b\\c/\b\f\n\r\t\u0000\u001f"# + "\u{7F}é😀\"")
        #expect(try read(Array(text.utf8)).get() == .string("a\"b\\c/\u{8}\u{C}\n\r\t\u{0}\u{1F}\u{7F}é😀"))
    }

    @Test("Every sequence of two bytes is UTF-8 or not, as the standard library sees it")
    func utf8() {
        for first in UInt8.min...255 {
            for second in UInt8.min...255 {
                for tail: [UInt8] in [[], [0x80], [0x80, 0x80], [0xBF, 0xBF]] {
                    let bytes = [first, second] + tail
                    let expected = String(validating: bytes, as: UTF8.self) != nil
                    #expect(bytes.withUnsafeBytes(isUTF8) == expected, "\(bytes)")
                }
            }
        }
    }

    @Test("Values nested to any depth can be skipped", arguments: [63, 64, 65, 128, 129, 100_000])
    func deepSkipping(depth: Int) {
        // Objects and arrays in an order that two counters couldn't check.
        let kinds = (0..<depth).map { $0 % 3 == 0 || $0 % 64 == 1 }
        let opening = kinds.map { $0 ? #"{"a":"# : "[" }.joined()
        let closing = kinds.reversed().map { $0 ? "}" : "]" }.joined()
        let text = Array("\(opening)1\(closing)".utf8)
        func skips(_ text: [UInt8]) -> Bool {
            text.withUnsafeBytes { bytes in
                var scanner = JSONScanner(bytes)
                return (try? scanner.skipValue()) != nil && scanner.offset == bytes.count
            }
        }
        #expect(skips(text))
        #expect(!skips(text.dropLast()))
        var wrong = text
        let bracket = text.count - depth / 2
        wrong[bracket] = text[bracket] == UInt8(ascii: "}") ? UInt8(ascii: "]") : UInt8(ascii: "}")
        #expect(!skips(wrong))
    }

    @Test("Values nest 32 deep and no deeper")
    func depth() {
        let nested = { (depth: Int) in
            Array((String(repeating: "[", count: depth) + String(repeating: "]", count: depth)).utf8)
        }
        #expect(throws: Never.self) { try read(nested(32)).get() }
        #expect(throws: JSONError.self) { try read(nested(33)).get() }
    }
}
