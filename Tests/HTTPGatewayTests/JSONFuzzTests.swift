import Formats
import Foundation
import TestSupport
import Testing

@testable import HTTPGateway

private func read(_ bytes: [UInt8]) -> Result<JSONValue, JSONError> {
    bytes.withUnsafeBytes { bytes in
        do throws(JSONError) {
            return .success(try JSONValue(bytes))
        } catch {
            return .failure(error)
        }
    }
}

/// Compares the scanner with Foundation's, on randomly damaged texts.
@Suite struct JSONFuzzTests {
    static let texts = [
        #"{"leaderboard":"career","user":"jamesle01","score":18.5,"at":"1996-04-21T00:00:00Z","metadata":{"a":[1,2.5e-3,true,null]}}"#,
        #"[1,-0,0.5,1e5,-1.25E+2,123456789012,9007199254740993,0.1,1E-7]"#,
        #"{"a":"\u0041\n\"\\\/","é":"€😀","b":"\ud83d\ude00","":[[],{},[{}]]}"#,
        #" [ true , false , null , "x" ] "#,
        #""abcdefghijklmnopqrstuvwxyz0123456789""#,
    ]
    static let letters =
        Array(#"{}[]:,"\/0123456789.eE+-truefalsn \u00d8 "#.utf8) + [0x09, 0x0A, 0x1F, 0x7F, 0x80, 0xC2, 0xE2, 0xFF]

    @Test("Damaged texts are read or refused as by Foundation", arguments: 1...8)
    func twins(seed: UInt64) {
        var generator = SplitMix64(seed: seed)
        var readCount = 0
        for _ in 0..<4_000 {
            var text = Array(Self.texts.randomElement(using: &generator)!.utf8)
            for _ in 0..<Int.random(in: 0...3, using: &generator) { mutate(&text, &generator) }
            if compare(text, seed) { readCount += 1 }
        }
        // If no text was read, or every one, the comparison proved little.
        #expect((500...3_500).contains(readCount))
    }

    private func mutate(_ text: inout [UInt8], _ generator: inout SplitMix64) {
        guard !text.isEmpty else { return }
        let place = Int.random(in: 0..<text.count, using: &generator)
        let letter = Self.letters.randomElement(using: &generator)!
        switch Int.random(in: 0..<5, using: &generator) {
        case 0: text[place] = letter
        case 1: text.insert(letter, at: place)
        case 2: text.remove(at: place)
        case 3: text.removeSubrange(place..<min(text.count, place + Int.random(in: 1...6, using: &generator)))
        default:
            let piece = Array(text[place..<min(text.count, place + Int.random(in: 1...6, using: &generator))])
            text.insert(contentsOf: piece, at: Int.random(in: 0...text.count, using: &generator))
        }
    }

    /// Returns whether the text was read.
    private func compare(_ text: [UInt8], _ seed: UInt64) -> Bool {
        let shown = String(decoding: text, as: UTF8.self)
        // Must never read beyond the text.
        text.withUnsafeBytes { _ = try? Updates($0, requestKey: "k", countMax: 5) }
        let twin = try? JSONSerialization.jsonObject(with: Data(text), options: .fragmentsAllowed)
        // Skipping must agree with reading.
        let skips = text.withUnsafeBytes { bytes in
            do throws(JSONError) {
                var scanner = JSONScanner(bytes)
                try scanner.skipValue()
                try scanner.finish()
                return true
            } catch {
                return false
            }
        }
        switch read(text) {
        case .success(let value):
            #expect(skips, "seed \(seed): \(shown)")
            #expect(twin.map { agrees(value, $0) } == true, "seed \(seed): \(shown)")
            return true
        case .failure(let error):
            // Foundation accepts these.
            if error.code == .duplicateField || error.code == .numberOutOfRange || error.code == .tooDeep {
                return false
            }
            // Half a surrogate pair is valid JSON, but not valid text.
            if error.code == .invalidValue {
                #expect(twin == nil, "seed \(seed): \(shown)")
                return false
            }
            #expect(!skips, "seed \(seed): \(shown)")
            // Foundation also accepts a comma after an array's last element.
            if twin != nil, !shown.contains(/,[ \t\n]*\]/) { Issue.record("seed \(seed): \(error.message) \(shown)") }
            return false
        }
    }

    /// Foundation rounds long decimals twice. JSONScannerTests checks the rounding.
    private func isClose(_ left: Double, _ right: Double) -> Bool {
        left == right || abs(left - right) <= abs(right) * 1e-15
    }

    private func agrees(_ value: JSONValue, _ twin: Any) -> Bool {
        switch value {
        case .null: twin is NSNull
        case .boolean(let boolean): (twin as? Bool) == boolean
        case .integer(let integer): (twin as? NSNumber).map { isClose($0.doubleValue, Double(integer)) } == true
        case .decimal(let decimal): (twin as? NSNumber).map { isClose($0.doubleValue, decimal) } == true
        case .string(let string): (twin as? String).map { Array($0.utf8) == Array(string.utf8) } == true
        case .array(let elements):
            (twin as? [Any]).map { $0.count == elements.count && zip(elements, $0).allSatisfy(agrees) } == true
        case .object(let members):
            (twin as? [String: Any]).map { twin in
                twin.count == members.count
                    && members.allSatisfy { member in twin[member.name].map { agrees(member.value, $0) } == true }
            } == true
        }
    }
}
