import Leaderboards
import ShardModel
import Testing

@Suite struct ByteLayoutTests {
    private enum Color: UInt8 { case red = 3 }
    private enum Side: String { case up }

    private struct Numbers: FieldCoded, Equatable {
        var flag = true
        var fixed: UInt16 = 0x0102
        var varint: UInt8 = 200
        var count = 9
        var optionalCount: Int? = 4
        var rank = Rank(6)
        var optionalRank: Rank?
        var color = Color.red
        var time = Timestamp(milliseconds: 7)
        var optionalTime: Timestamp?
        var position = LogPosition(8)

        static let bytes: [UInt8] = [1, 2, 1, 200, 1, 9, 5, 6, 0, 3, 7, 0, 0, 0, 0, 0, 0, 0, 0, 8, 0, 0, 0, 0, 0, 0, 0]
        static let layout = Layout(
            Self.init, .flag(\.flag), .fixed(\.fixed), .varint(\.varint), .count(\.count, atMost: 9),
            .optionalCount(\.optionalCount), .rank(\.rank), .optionalRank(\.optionalRank), .enumCase(\.color),
            .time(\.time), .optionalTime(\.optionalTime), .fixedPosition(\.position))
    }

    private struct Word: FieldCoded, Equatable {
        var text: String

        static let layout = Layout(Self.init, .text(\.text)).checking("word") { !$0.text.isEmpty }
    }

    private struct Nested: FieldCoded, Equatable {
        let word: Word
        let bytes: [UInt8]
        var inner = Word(text: "")
        var optional: Word?
        var side: Side?
        var words: [Word] = []
        var scores: [String: Int] = [:]

        static let layout = Layout({ Self(word: $1, bytes: $0) }, .bytes(\.bytes), .value(\.word)).then(
            .text(\.inner.text), .optional(\.optional), .optional(\.side, of: .caseName(\.self)),
            .list(\.words, atMost: 1), .dictionary(\.scores, .text(\.self), .count(\.self)))
    }

    private let nested = Nested(
        word: Word(text: "a"), bytes: [9], inner: Word(text: "b"), side: .up, words: [Word(text: "c")],
        scores: ["f": 3, "d": 1, "e": 2])

    @Test("Each kind of number has its documented bytes")
    func numbers() throws {
        #expect(Numbers().encoded == Numbers.bytes)
        #expect(try Numbers.decode(Numbers.bytes) == Numbers())
    }

    @Test("Fields are in the order of the layout, and dictionaries in the order of their keys")
    func order() throws {
        let bytes: [UInt8] = [1, 9, 1, 97, 1, 98, 0, 1, 2, 117, 112, 1, 1, 99, 3, 1, 100, 1, 1, 101, 2, 1, 102, 3]
        #expect(nested.encoded == bytes)
        #expect(try Nested.decode(bytes) == nested)
    }

    @Test("Bytes that end early are rejected")
    func truncation() {
        let bytes = nested.encoded
        for count in bytes.indices {
            #expect(throws: ByteReader.Problem.self) { try Nested.decode(Array(bytes[..<count])) }
        }
    }

    @Test("A flag, varint, count or case outside its range is rejected")
    func ranges() {
        for (offset, problem) in [(0, "flag"), (4, "varint"), (5, "count 10 above 9"), (9, "Color")] {
            var bytes = Numbers.bytes
            bytes[offset] += 1
            #expect(throws: ByteReader.Problem.invalid(problem)) { try Numbers.decode(bytes) }
        }
    }

    @Test("A list above its limit and a value that fails its check are rejected")
    func checks() {
        var long = nested
        long.words += long.words
        #expect(throws: ByteReader.Problem.invalid("count 2 above 1")) { try Nested.decode(long.encoded) }
        #expect(throws: ByteReader.Problem.invalid("word")) { try Word.decode([0]) }
    }
}
