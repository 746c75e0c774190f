import Formats
import Foundation
import TestSupport
import Testing

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

@Suite struct RequestBodyTests {
    private func read(_ text: String) throws -> JSONValue { try JSONValue(body: Array(text.utf8)) }

    @Test("All types of values are read, with white space everywhere that it is allowed")
    func values() throws {
        #expect(
            try read(" { \"b\" : [ 1 , -0 , 2.5 , 1e2 , true , false , null , {} , [] ] ,\n\t\"a\" : \"x\" }\r\n")
                == [
                    "a": "x", "b": .array([1, 0, .decimal(2.5), 100, .boolean(true), .boolean(false), .null, [:], []]),
                ])
        #expect(try read("9223372036854775807") == .integer(Int64.max))
        #expect(try read("-9223372036854775808") == .integer(Int64.min))
        #expect(try read("9223372036854775808") == .decimal(9_223_372_036_854_775_808))
        #expect(try read(#""\"\\\/\b\f\n\r\t\u00e9\ud83C\uDFC1é🏁""#) == .string("\"\\/\u{8}\u{C}\n\r\té🏁é🏁"))
    }

    @Test(
        "Text that isn't JSON is refused",
        arguments: [
            "", " ", "{", "[", "[1", "[1,]", "[,1]", "{\"a\"}", "{\"a\":}", "{\"a\":1,}", "{,}", "{a:1}", "{'a':1}",
            "1 2", "{} x", "tru", "nul", "True", "NaN", "Infinity", "+1", "01", "1.", ".5", "1e", "1e+", "--1", "0x1",
            "1e999", "-1e999", "\"", "\"a", "\"\\x\"", "\"\\u12\"", "\"\\u12g4\"", "\"\\ud800\"", "\"\\udc00\"",
            "\"\\ud800\\u0041\"", "\"a\nb\"", "\"\u{0}\"", "// x\n1", "/**/1", "\u{FEFF}1", "\u{FEFF}x",
        ])
    func malformed(text: String) {
        #expect(throws: BodyError.malformed) { try read(text) }
    }

    @Test("Invalid UTF-8 and endless nesting are refused")
    func bytes() {
        for bytes in [[0x22, 0xFF, 0x22], [0x22, 0xC0, 0x80, 0x22], [0x22, 0xED, 0xA0, 0x80, 0x22]] as [[UInt8]] {
            #expect(throws: BodyError.malformed) { try JSONValue(body: bytes) }
        }
        func nested(_ depth: Int) -> String {
            String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
        }
        #expect(throws: Never.self) { try read(nested(JSONValue.bodyDepthMax)) }
        for text in [nested(JSONValue.bodyDepthMax + 1), String(repeating: "[", count: 200_000)] {
            #expect(throws: BodyError.malformed) { try read(text) }
        }
        #expect(throws: BodyError.malformed) { try read(String(repeating: "{\"a\":", count: 50_000)) }
    }

    @Test("A repeated member is reported with its path, however its name is written")
    func duplicates() {
        for (text, fields) in [
            (#"{"a":1,"a":1}"#, ["a"]), (#"{"a":1,"b":2,"a":null}"#, ["a"]), (#"{"a":1,"\u0061":2,"a":3}"#, ["a"]),
            (#"{"q":{"keys":1,"keys":2}}"#, ["q.keys"]), (#"{"t":{"k":[{},{"id":1,"id":2}]}}"#, ["t.k[1].id"]),
            (#"[{"a":1,"a":2}]"#, ["[0].a"]), (#"{"a":{"x":1,"x":2},"a":1}"#, ["a.x", "a"]), (#"{"":1,"":2}"#, [""]),
            // Both names look the same, and Swift compares them as equal.
            ("{\"\u{E9}\":1,\"e\u{301}\":2}", ["\u{E9}"]),
        ] {
            #expect(throws: BodyError.duplicates(fields), "\(text)") { try read(text) }
        }
        #expect(throws: Never.self) { try read(#"{"a":{"a":{"a":1}},"A":2,"b":[{"a":1},{"a":1}]}"#) }
    }

    @Test("At most a hundred repeated members are reported, however long their paths")
    func manyDuplicates() {
        let twice = (0..<5000).map { #""\#($0)":1,"\#($0)":2"# }.joined(separator: ",")
        let text = #"{"\#(String(repeating: "long", count: 30_000))":{\#(twice)}}"#
        // An expectation about the error itself would describe all of its 12 MB.
        var fields: [String] = []
        if case .failure(let error) = Result(catching: { try read(text) }),
            case .duplicates(let found) = error as? BodyError
        {
            fields = found
        }
        let (count, end) = (fields.count, fields.first?.suffix(6))
        #expect(count == 100 && end == "long.0")
    }

    @Test("Random documents read back as they were, and Foundation reads them as well", arguments: 0..<20)
    func twins(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let value = Self.made(&random, depth: 4)
        let bytes = Array(value.description.utf8)
        #expect(try JSONValue(body: bytes) == value)
        #expect(try JSONSerialization.jsonObject(with: Data(bytes), options: .fragmentsAllowed) is NSObject)
        // Truncated, or with a changed byte, it is read or refused, but never crashes.
        for _ in 0..<200 {
            var wrong = bytes
            let place = Int(random.next() % UInt64(bytes.count))
            if random.next() % 2 == 0 {
                wrong.removeSubrange(place...)
            } else {
                wrong[place] = UInt8(truncatingIfNeeded: random.next())
            }
            _ = try? JSONValue(body: wrong)
        }
    }

    private static func made(_ random: inout SplitMix64, depth: Int) -> JSONValue {
        switch random.next() % (depth == 0 ? 5 : 7) {
        case 0: return .null
        case 1: return .boolean(random.next() % 2 == 0)
        case 2: return .integer(Int64(bitPattern: random.next()))
        case 3: return .decimal(Double(Int32(truncatingIfNeeded: random.next())) + 0.5)
        case 4:
            let texts = ["", "a", "é🏁", "\"\\\n\u{1}\u{7F}\u{2028}", "/"]
            return .string(texts[Int(random.next() % 5)])
        case 5:
            var elements: [JSONValue] = []
            for _ in 0..<random.next() % 4 { elements.append(made(&random, depth: depth - 1)) }
            return .array(elements)
        default:
            var members: [JSONValue.Member] = []
            for index in 0..<random.next() % 4 {
                members.append(JSONValue.Member("m\(index)", made(&random, depth: depth - 1)))
            }
            return .object(members)
        }
    }
}
