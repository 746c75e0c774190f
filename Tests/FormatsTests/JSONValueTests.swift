import Testing

@testable import Formats

@Suite struct JSONValueTests {
    private func read(_ text: String) throws -> JSONValue {
        try Array(text.utf8).withUnsafeBytes { bytes throws(JSONError) in try JSONValue(bytes) }
    }

    @Test("Every text reads back as it was written")
    func roundTrip() throws {
        let text = "quote \" backslash \\ line\nend\r\ttab \u{0} \u{1F} \u{7F} \u{2028} é 🏁"
        let json: JSONValue = [
            "a": .string(text), "b": .array([.integer(1), .null, .boolean(true), .boolean(false), .decimal(1.5)]),
            "c": ["d": .integer(Int64.max), "e": .integer(Int64.min)],
        ]
        #expect(try read(json.description) == json)
    }

    @Test("A decimal keeps its point, an integer has none")
    func numbers() {
        #expect("\(JSONValue.array([.decimal(12), .decimal(0.125), .integer(12)]))" == "[12.0,0.125,12]")
    }

    @Test("The first name that occurs twice is an error with its path, unless the caller wants both members")
    func repeatedNames() throws {
        let text = #"{"a":[{"b":1,"\u0062":2}]}"#
        #expect { try read(text) } throws: { error in
            (error as? JSONError)?.code == .duplicateField && (error as? JSONError)?.field == "a[0].b"
        }
        let value = try Array(text.utf8).withUnsafeBytes { bytes throws(JSONError) in
            try JSONValue(bytes, allowsRepeatedNames: true)
        }
        #expect(value == ["a": .array([["b": .integer(1), "b": .integer(2)]])])
    }

    @Test("Merge patches follow RFC 7396", arguments: RFC7396.cases)
    func merging(example: RFC7396.Case) throws {
        let merged = try read(example.original).merged(with: read(example.patch))
        #expect(isSame(merged, try read(example.result)))
    }

    @Test("A patch with as many members as a request can hold adds and removes them all", .timeLimit(.minutes(1)))
    func mergingManyMembers() {
        let names = (0..<100_000).map { "k\($0)" }
        let full = JSONValue.object(names.map { JSONValue.Member($0, .string("x")) })
        #expect(JSONValue.object([]).merged(with: full) == full)
        #expect(full.merged(with: .object(names.map { JSONValue.Member($0, .null) })) == .object([]))
    }

    /// In an object the order of members doesn't matter.
    private func isSame(_ value: JSONValue, _ other: JSONValue) -> Bool {
        guard case .object(let members) = value, case .object(let others) = other else { return value == other }
        return Set(members) == Set(others)
    }

    /// The examples of its appendix A.
    enum RFC7396 {
        struct Case: Sendable {
            var original: String
            var patch: String
            var result: String

            init(_ original: String, _ patch: String, _ result: String) {
                (self.original, self.patch, self.result) = (original, patch, result)
            }
        }

        static let cases = [
            Case(#"{"a":"b"}"#, #"{"a":"c"}"#, #"{"a":"c"}"#),
            Case(#"{"a":"b"}"#, #"{"b":"c"}"#, #"{"a":"b","b":"c"}"#),
            Case(#"{"a":"b"}"#, #"{"a":null}"#, "{}"), Case(#"{"a":"b","b":"c"}"#, #"{"a":null}"#, #"{"b":"c"}"#),
            Case(#"{"a":["b"]}"#, #"{"a":"c"}"#, #"{"a":"c"}"#), Case(#"{"a":"c"}"#, #"{"a":["b"]}"#, #"{"a":["b"]}"#),
            Case(#"{"a":{"b":"c"}}"#, #"{"a":{"b":"d","c":null}}"#, #"{"a":{"b":"d"}}"#),
            Case(#"{"a":[{"b":"c"}]}"#, #"{"a":[1]}"#, #"{"a":[1]}"#),
            Case(#"["a","b"]"#, #"["c","d"]"#, #"["c","d"]"#),
            Case(#"{"a":"b"}"#, #"["c"]"#, #"["c"]"#), Case(#"{"a":"foo"}"#, "null", "null"),
            Case(#"{"e":null}"#, #"{"a":1}"#, #"{"a":1,"e":null}"#),
            Case("[1,2]", #"{"a":"b","c":null}"#, #"{"a":"b"}"#),
            Case("{}", #"{"a":{"bb":{"ccc":null}}}"#, #"{"a":{"bb":{}}}"#),
        ]
    }
}
