internal import EventHistories
internal import Glibc
internal import Leaderboards
internal import ShardModel

// The stored format of a block. `HistorySchema.scoreFunctions` decodes it in SQL.
//
// `numbers` is a sequence of LEB128 varints, and `texts` has the strings whose lengths they give. For each score:
//
// 1. The header, a list of 13 fields. A changed field is stored as the XOR with that of the previous score.
//      0 turns before the block's last   1 number   2 operation   3 time   4 record   5 chain   6 template
//      7 shard   8 identity   9 index in `packedTypes`   10 leaderboard   11 member's length   12 suffix's length
// 2. Leaderboard and template are indices into one dictionary. For each that is new, its length and its text.
// 3. The texts of member and suffix.
// 4. The template's values, a list that is compared with the template's previous use. A changed value is stored as the
//    index (below 32) of an equal one earlier in the list, or else as itself plus 32.
//
// A list is stored in groups of seven: a bit mask of the changed elements, then those. All elements start at zero.

private let packedTypes: [EventType] = [.scoreChanged, .scoreKept, .levelScoreChanged]
private let headerCount = 13
private let referenceCount = 32

private struct DictionaryEntry {
    let text: [UInt8]
    var values: [UInt64]

    init(_ text: [UInt8]) {
        self.text = text
        values = Array(repeating: 0, count: text.count { $0 == PackedDetails.placeholder })
    }
}

/// Appending a score allocates only for a new template or leaderboard.
struct ScoreEncoder: ~Copyable {
    private var numberWriter = ByteWriter()
    private var textWriter = ByteWriter()
    private var header = InlineArray<13, UInt64>(repeating: 0)
    private var dictionary: [DictionaryEntry] = []

    var numbers: [UInt8] { numberWriter.bytes }
    var texts: [UInt8] { textWriter.bytes }

    mutating func append(_ score: borrowing PackedScore, lastTurn: Int64) {
        let known = dictionary.count
        let leaderboard = index(of: score.leaderboard)
        let template = index(of: score.details.template)
        let type: UInt64 = score.id.type == .scoreChanged ? 0 : score.id.type == .scoreKept ? 1 : 2
        let fields: InlineArray<13, UInt64> = [
            UInt64(lastTurn - score.place.turn), UInt64(score.place.number),
            UInt64(truncatingIfNeeded: score.id.operation), UInt64(bitPattern: score.at.milliseconds), score.id.record,
            UInt64(score.id.chain), UInt64(template), UInt64(score.id.shard.number), score.id.identity,
            type, UInt64(leaderboard), UInt64(score.member.bytes.count),
            UInt64(score.details.suffix.count),
        ]
        let previous = exchange(&header, with: fields)
        numberWriter.writeList(count: headerCount) { fields[$0] == previous[$0] ? nil : fields[$0] ^ previous[$0] }
        for index in known..<dictionary.count {
            numberWriter.writeVarint(UInt64(dictionary[index].text.count))
            textWriter.write(bytes: dictionary[index].text)
        }
        unsafe score.member.bytes.withUnsafeBytes { unsafe textWriter.write(bytes: $0) }
        unsafe score.details.suffix.withUnsafeBytes { unsafe textWriter.write(bytes: $0) }
        numberWriter.write(score.details.values, replacing: &dictionary[template].values)
    }

    private mutating func index(of text: [UInt8]) -> Int {
        for index in dictionary.indices where dictionary[index].text.count == text.count {
            if unsafe text.isEmpty || memcmp(dictionary[index].text, text, text.count) == 0 { return index }
        }
        dictionary.append(DictionaryEntry(text))
        return dictionary.count - 1
    }
}

extension ByteWriter {
    fileprivate mutating func write(_ values: [UInt64], replacing previous: inout [UInt64]) {
        writeList(count: values.count) { index in
            if values[index] == previous[index] { return nil }
            for earlier in 0..<min(index, referenceCount) where values[earlier] == values[index] {
                return UInt64(earlier)
            }
            return values[index] + UInt64(referenceCount)
        }
        for index in values.indices { previous[index] = values[index] }
    }

    /// - Parameter code: nil for an unchanged element
    @inline(__always)
    fileprivate mutating func writeList(count elementCount: Int, code: (Int) -> UInt64?) {
        for start in stride(from: 0, to: elementCount, by: 7) {
            let maskOffset = count
            var mask: UInt8 = 0
            write(mask)
            for index in start..<min(start + 7, elementCount) {
                guard let code = code(index) else { continue }
                mask |= 1 &<< UInt8(truncatingIfNeeded: index &- start)
                writeVarint(code)
            }
            overwrite(mask, at: maskOffset)
        }
    }
}

/// A cursor over the scores of a block. Skipping a score allocates nothing.
struct ScoreDecoder {
    private let numbers: [UInt8]
    private var offset = 0
    private let texts: ArraySlice<UInt8>
    private var textOffset: Int
    private let lastTurn: Int64
    private var header = InlineArray<13, UInt64>(repeating: 0)
    private var dictionary: [DictionaryEntry] = []
    private var (memberRange, suffixRange) = (0..<0, 0..<0)

    static let damaged = SQLError.failed("a block of scores in the history is damaged")

    init(numbers: [UInt8], texts: ArraySlice<UInt8>, lastTurn: Int64) {
        (self.numbers, self.texts, self.lastTurn) = (numbers, texts, lastTurn)
        textOffset = texts.startIndex
    }

    var member: PackedMember { PackedMember(bytes: texts[memberRange]) }

    var place: EventPlace {
        EventPlace(turn: lastTurn &- Int64(bitPattern: header[0]), number: Int64(bitPattern: header[1]))
    }

    var score: PackedScore {
        let template = dictionary[Int(header[6])]
        var id = EventID(
            shard: ShardID(UInt16(truncatingIfNeeded: header[7])), record: header[4],
            operation: Int(truncatingIfNeeded: header[2]), type: packedTypes[Int(header[9])],
            board: 0, chain: UInt32(truncatingIfNeeded: header[5]))
        id.identity = header[8]
        return PackedScore(
            place: place, id: id, at: Timestamp(milliseconds: Int64(bitPattern: header[3])),
            leaderboard: dictionary[Int(header[10])].text, member: member,
            details: PackedDetails(template: template.text, values: template.values, suffix: texts[suffixRange]))
    }

    /// Moves to the next score. Returns false at the end.
    mutating func advance() throws(SQLError) -> Bool {
        if offset == numbers.count { return false }
        var mask: UInt64 = 0
        for index in 0..<headerCount {
            mask = try index % 7 == 0 ? number() : mask >> 1
            if mask & 1 == 1 { header[index] ^= try number() }
        }
        guard header[0] <= lastTurn, header[1] <= Int64.max, header[9] < packedTypes.count else { throw Self.damaged }
        while max(header[6], header[10]) >= dictionary.count {
            dictionary.append(DictionaryEntry(Array(texts[try text(length: try number())])))
        }
        memberRange = try text(length: header[11])
        suffixRange = try text(length: header[12])
        var values = exchange(&dictionary[Int(header[6])].values, with: [])
        for index in 0..<values.count {
            mask = try index % 7 == 0 ? number() : mask >> 1
            guard mask & 1 == 1 else { continue }
            let code = try number()
            guard code >= referenceCount || code < index else { throw Self.damaged }
            values[index] = code < referenceCount ? values[Int(code)] : code - UInt64(referenceCount)
        }
        dictionary[Int(header[6])].values = values
        return true
    }

    @inline(__always)
    private mutating func number() throws(SQLError) -> UInt64 {
        var (number, shift): (UInt64, UInt64) = (0, 0)
        while offset < numbers.count, shift < 64 {
            let byte = numbers[offset]
            offset += 1
            number |= UInt64(byte & 127) &<< shift
            if byte < 128 { return number }
            shift += 7
        }
        throw Self.damaged
    }

    private mutating func text(length: UInt64) throws(SQLError) -> Range<Int> {
        guard length <= texts.endIndex - textOffset else { throw Self.damaged }
        textOffset += Int(length)
        return textOffset - Int(length)..<textOffset
    }
}
