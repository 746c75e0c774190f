import Formats
import Leaderboards
import ShardModel

/// Reads submissions into a batch: each field once, directly from the body's bytes. Only the batch allocates memory.
///
/// A wrong submission leaves the batch unchanged.
struct SubmissionReader {
    /// The leaderboard's id in the last submission: the next one mostly has the same.
    private var leaderboard = Submission.Slice.absent
    /// Only a score that is sent by itself may have one.
    var allowsAttachment = false

    /// Reads the object at the cursor.
    mutating func read(_ scanner: inout JSONScanner, into batch: inout SubmissionBatch) throws(JSONError) -> Submission
    {
        let byteCount = batch.bytes.count
        do {
            let submission = try fields(&scanner, &batch)
            leaderboard = submission.leaderboard
            return submission
        } catch {
            batch.bytes.removeLast(batch.bytes.count - byteCount)
            throw error
        }
    }

    /// Reads the body that starts a run: the `user`, `dimensions` and `build` of its future score.
    func readStart(_ bytes: UnsafeRawBufferPointer, into batch: inout SubmissionBatch) throws(JSONError) -> Submission {
        var (scanner, submission, seen, isFirst) = (JSONScanner(bytes), Submission(), UInt16(0), true)
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirst) {
            guard let field = Field(name), field == .user || field == .dimensions || field == .build else {
                throw JSONError(.unknownField, at: name.string, "A run starts with only user, dimensions and build.")
            }
            guard seen & field.bit == 0 else {
                throw JSONError(.duplicateField, at: field.name, "The field occurs twice.")
            }
            seen |= field.bit
            do {
                if field == .user {
                    submission.user = try user(scanner.string(), &batch)
                } else if scanner.isAtNull() {
                    try scanner.null()
                } else if field == .build {
                    var terms = SubmissionTerms()
                    terms.build = try build(scanner.string())
                    submission.terms = batch.append(terms.encoded)
                } else {
                    submission.attributes = try dimensions(&scanner, &batch)
                }
            } catch {
                throw error.inField(field.name)
            }
        }
        try scanner.finish()
        try require(.user, seen)
        return submission
    }

    private enum Field: UInt8 {
        case leaderboard, user, score, scores, at, age, metadata, dimensions, attachment, build, `operator`, `if`, run
        case despiteClear

        @inline(__always)
        init?(_ name: JSONString) {
            switch name.raw.count {
            case 2 where name.equals("at"): self = .at
            case 4 where name.equals("user"): self = .user
            case 5 where name.equals("score"): self = .score
            case 6 where name.equals("age_ms"): self = .age
            case 6 where name.equals("scores"): self = .scores
            case 8 where name.equals("metadata"): self = .metadata
            case 10 where name.equals("dimensions"): self = .dimensions
            case 10 where name.equals("attachment"): self = .attachment
            case 11 where name.equals("leaderboard"): self = .leaderboard
            case 2 where name.equals("if"): self = .if
            case 3 where name.equals("run"): self = .run
            case 5 where name.equals("build"): self = .build
            case 8 where name.equals("operator"): self = .operator
            case 13 where name.equals("despite_clear"): self = .despiteClear
            default:
                guard name.hasEscapes else { return nil }
                self.init(plain: name.decoded())
            }
        }

        /// A decoded name that was written with escapes.
        private init?(plain bytes: [UInt8]) {
            guard let field = bytes.withUnsafeBytes({ Field(JSONString($0)) }) else { return nil }
            self = field
        }

        var name: String { self == .age ? "age_ms" : self == .despiteClear ? "despite_clear" : "\(self)" }
        var bit: UInt16 { 1 << rawValue }
        var isRequired: Bool { self == .leaderboard || self == .user }
    }

    private mutating func fields(
        _ scanner: inout JSONScanner, _ batch: inout SubmissionBatch
    ) throws(JSONError) -> Submission {
        var submission = Submission()
        var seen: UInt16 = 0
        // Many languages write null for a field that isn't set.
        var given: UInt16 = 0
        var isFirst = true
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirst) {
            guard let field = Field(name) else {
                if name.equals("updates"), scanner.isAtNull() {
                    try scanner.null()
                    continue
                }
                throw JSONError(.unknownField, at: name.string, "A score has no field of this name.")
            }
            guard seen & field.bit == 0 else {
                throw JSONError(.duplicateField, at: field.name, "The field occurs twice.")
            }
            seen |= field.bit
            if !field.isRequired, scanner.isAtNull() {
                try scanner.null()
                continue
            }
            given |= field.bit
            do {
                try value(of: field, &scanner, &submission, &batch)
            } catch {
                throw error.inField(field.name)
            }
        }
        try require(.leaderboard, seen)
        try require(.user, seen)
        if given & Field.run.bit != 0 { batch.addLevel(ofTicketTo: &submission) }
        if given & Field.age.bit != 0, submission.at != nil {
            throw JSONError(.invalidValue, at: "age_ms", "Give either at or age_ms.")
        }
        switch given & (Field.score.bit | Field.scores.bit) {
        case 0 where seen & Field.score.bit != 0:
            throw JSONError(.wrongType, at: "score", "Expected a number, not null.")
        case 0:
            throw JSONError(.missingField, at: "score", "Give score, or scores if the leaderboard has several columns.")
        case Field.score.bit | Field.scores.bit:
            throw JSONError(.invalidValue, at: "scores", "Give either score or scores.")
        default: return submission
        }
    }

    @inline(__always)
    private func require(_ field: Field, _ seen: UInt16) throws(JSONError) {
        guard seen & field.bit != 0 else { throw JSONError(.missingField, at: field.name, "The field is required.") }
    }

    @inline(__always)
    private mutating func value(
        of field: Field, _ scanner: inout JSONScanner, _ submission: inout Submission, _ batch: inout SubmissionBatch
    ) throws(JSONError) {
        switch field {
        case .leaderboard: submission.leaderboard = try leaderboard(scanner.string(), &batch)
        case .user: submission.user = try user(scanner.string(), &batch)
        case .score:
            // `scores` may have filled it. The caller refuses a score with both.
            submission.score = Score()
            submission.score.append(try score(&scanner))
        case .scores: try scores(&scanner, &submission.score)
        case .at: submission.at = try time(scanner.string())
        case .age: submission.ageMilliseconds = try age(scanner.number())
        case .metadata: submission.metadata = try metadata(&scanner, &batch)
        case .dimensions: submission.attributes = try dimensions(&scanner, &batch)
        case .attachment:
            submission.attachment = try AttachmentField.read(
                scanner.string(), into: &batch, isAllowed: allowsAttachment)
        case .run: submission.ticket = try ticket(scanner.string(), &batch)
        case .build, .operator, .if, .despiteClear:
            var terms = batch.terms(of: submission)
            switch field {
            case .build: terms.build = try build(scanner.string())
            case .operator: terms.override = try otherOperator(scanner.string())
            case .despiteClear: terms.isDespiteClear = try scanner.boolean()
            default: terms.condition = try condition(&scanner)
            }
            submission.terms = batch.append(terms.encoded)
        }
    }
}

extension SubmissionReader {
    @inline(__always)
    private mutating func leaderboard(
        _ text: JSONString, _ batch: inout SubmissionBatch
    ) throws(JSONError) -> Submission.Slice {
        if !leaderboard.isEmpty, !text.hasEscapes, batch.isEqual(leaderboard, text.raw) { return leaderboard }
        let start = batch.bytes.count
        let count = text.append(to: &batch.bytes)
        guard (1...LeaderboardDefinition.idByteCountMax).contains(count),
            batch.bytes.withUnsafeBytes({ $0[start...].allSatisfy(isIDByte) })
        else {
            throw JSONError(.invalidName, "A leaderboard's id has 1 to 128 of the characters A-Z a-z 0-9 _ - . :")
        }
        return Submission.Slice(offset: start, count: count)
    }

    @inline(__always)
    private func user(_ text: JSONString, _ batch: inout SubmissionBatch) throws(JSONError) -> Submission.Slice {
        let start = batch.bytes.count
        // The longest form of a byte is \u001ae9.
        guard text.raw.count <= LeaderboardDefinition.userByteCountMax * 8 else { throw UserName.problem }
        let count = text.append(to: &batch.bytes)
        let isValid = batch.bytes.withUnsafeBytes {
            $0.endOfASCII(from: start) == $0.count
                ? UserName.isLength(count) : UserName.isEnterable($0.part(from: start))
        }
        if isValid, !text.isCut { return Submission.Slice(offset: start, count: count) }
        return try unusualUser(text, &batch, from: start)
    }

    /// A name with escaped bytes, or a wrong one.
    private func unusualUser(
        _ text: JSONString, _ batch: inout SubmissionBatch, from start: Int
    ) throws(JSONError) -> Submission.Slice {
        if text.isCut { throw .halfCharacter(.invalidName) }
        let written = Array(batch.bytes[start...])
        guard written.contains(UserName.substitute), let name = UserName.decoded(written) else {
            throw UserName.problem
        }
        batch.bytes.replaceSubrange(start..., with: name)
        return Submission.Slice(offset: start, count: name.count)
    }

    func scores(_ scanner: inout JSONScanner, _ values: inout Score) throws(JSONError) {
        try scanner.beginArray()
        var isFirst = true
        while try scanner.nextElement(&isFirst) {
            guard values.count < Score.columnCountMax else {
                throw JSONError(.tooMany, "A leaderboard has at most \(Score.columnCountMax) columns.")
            }
            do {
                values.append(try score(&scanner))
            } catch {
                throw error.inField("[\(values.count)]")
            }
        }
        if values.count == 0 { throw JSONError(.invalidValue, "Give a value for each column.") }
    }

    /// A number, or a string with one.
    @inline(__always)
    func score(_ scanner: inout JSONScanner) throws(JSONError) -> Column.Value {
        scanner.skipSpace()
        guard scanner.offset < scanner.bytes.count, scanner.bytes[scanner.offset] == UInt8(ascii: "\"") else {
            return Column.Value(try scanner.number())
        }
        return try scanner.string().number()
    }

    private func ticket(_ text: JSONString, _ batch: inout SubmissionBatch) throws(JSONError) -> Submission.Slice {
        // An empty one would pass for a score without a ticket.
        guard (1...IssuedTicket.textByteCountMax).contains(text.raw.count), !text.isCut else {
            throw JSONError(.invalidValue, "Send the ticket exactly as you received it when the run started.")
        }
        return batch.append(text.decoded())
    }

    private func age(_ number: JSONNumber) throws(JSONError) -> Int64 {
        let milliseconds = Column.Value(number).double
        guard milliseconds >= 0 else { throw JSONError(.numberOutOfRange, "An age is 0 or more milliseconds.") }
        return Int64(min(milliseconds, Double(Submission.ageMillisecondsMax)))
    }

    private func time(_ text: JSONString) throws(JSONError) -> Timestamp {
        if !text.hasEscapes, let time = Timestamp(rfc3339: text.raw) { return time }
        // .NET writes the plus of an offset as \u002B.
        let decoded = text.decoded()
        if let time = decoded.withUnsafeBytes({ Timestamp(rfc3339: $0) }) { return time }
        throw JSONError(.invalidTime, decoded.withUnsafeBytes(timeMessage))
    }

    private func metadata(
        _ scanner: inout JSONScanner, _ batch: inout SubmissionBatch
    ) throws(JSONError) -> Submission.Slice {
        guard try scanner.kind() == .object else { throw scanner.wrongKind("an object") }
        let start = batch.bytes.count
        try scanner.copyValue(to: &batch.bytes, countMax: LeaderboardDefinition.metadataByteCountMax)
        return Submission.Slice(offset: start, count: batch.bytes.count - start)
    }

    /// Pairs of name and value, each after a byte with its length.
    private func dimensions(
        _ scanner: inout JSONScanner, _ batch: inout SubmissionBatch
    ) throws(JSONError) -> Submission.Slice {
        let start = batch.bytes.count
        var count = 0
        var isFirst = true
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirst) {
            if scanner.isAtNull() {
                try scanner.null()
                continue
            }
            count += 1
            guard count <= LeaderboardDefinition.dimensionCountMax else {
                throw JSONError(.tooMany, "A score has at most \(LeaderboardDefinition.dimensionCountMax) dimensions.")
            }
            let nameStart = batch.bytes.count
            do throws(JSONError) {
                try attribute(name, LeaderboardDefinition.nameByteCountMax, &batch)
                if batch.hasAttribute(nameStart, from: start) {
                    throw JSONError(.duplicateField, "The dimension occurs twice.")
                }
                try attribute(scanner.string(), LeaderboardDefinition.dimensionValueByteCountMax, &batch)
            } catch {
                throw error.inField(name.string)
            }
        }
        return Submission.Slice(offset: start, count: batch.bytes.count - start)
    }

    private func attribute(
        _ text: JSONString, _ countMax: Int, _ batch: inout SubmissionBatch
    ) throws(JSONError) {
        if text.isCut { throw .halfCharacter(.invalidName) }
        let start = batch.bytes.count
        batch.bytes.append(0)
        let count = text.append(to: &batch.bytes)
        let isValid = batch.bytes.withUnsafeBytes { !containsControl($0.part(from: start + 1)) }
        guard (1...countMax).contains(count), isValid else {
            throw JSONError(.invalidName, "It must have 1 to \(countMax) bytes without control characters.")
        }
        batch.bytes[start] = UInt8(count)
    }
}

/// The same as `LeaderboardDefinition.isID` for one byte, but inlined.
@inline(__always)
func isIDByte(_ byte: UInt8) -> Bool {
    let lowercase = byte | 0x20
    return lowercase &- UInt8(ascii: "a") < 26 || byte &- UInt8(ascii: "0") <= 10 || byte == UInt8(ascii: "_")
        || byte == UInt8(ascii: "-") || byte == UInt8(ascii: ".")
}

extension SubmissionBatch {
    @inline(__always)
    fileprivate func isEqual(_ slice: Submission.Slice, _ text: UnsafeRawBufferPointer) -> Bool {
        guard text.count == slice.count else { return false }
        let offset = Int(slice.offset)
        for index in 0..<text.count where bytes[offset + index] != text[index] { return false }
        return true
    }

    /// Whether the name at `place` already occurs among the pairs that begin at `start`.
    func hasAttribute(_ place: Int, from start: Int) -> Bool {
        let name = bytes[place...]
        var offset = start
        while offset < place {
            let value = offset + 1 + Int(bytes[offset])
            if bytes[offset..<value].elementsEqual(name) { return true }
            offset = value + 1 + Int(bytes[value])
        }
        return false
    }
}
