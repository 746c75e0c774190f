package import Leaderboards

// Terms of a submission: the build, the name of the operator and the condition, each after u8 1, or as u8 0.
// From log revision 4, a flag for `isDespiteClear` and the derived entries may follow.
extension SubmissionTerms: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeOptional(build)
        writer.writeOptional(self.override?.rawValue)
        writer.writeOptional(value: condition)
        guard isDespiteClear || !derived.isEmpty else { return }
        writer.write(UInt8(isDespiteClear ? 1 : 0))
        derived.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        build = try reader.readOptionalString()
        if let name = try reader.readOptionalString() {
            guard let known = Override(rawValue: name) else { throw .invalid("operator") }
            self.override = known
        }
        condition = try reader.readOptionalValue()
        if reader.isAtEnd { return }
        isDespiteClear = try reader.readFlag()
        derived = try reader.readValue()
    }

    /// Precondition: the bytes are empty, or were checked when their batch or record was read.
    package init(checked bytes: some Collection<UInt8>) {
        self = bytes.isEmpty ? SubmissionTerms() : (try? Self.decode(Array(bytes))) ?? SubmissionTerms()
    }
}

extension SubmissionTerms.Derived: FieldCoded {
    package static let layout = Layout(Self.init, .optionalText(\.window), .value(\.score), .time(\.at), .flag(\.isOwn))
}

// A condition: the optional window, u8 0 for any entry, 1 for none or 2 for one that exists, and three scores.
extension SubmissionTerms.Condition: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeOptional(window)
        writer.writeOptional(count: exists.map { $0 ? 1 : 0 })
        for score in [equal, minimum, maximum] { score.write(to: &writer) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        window = try reader.readOptionalString()
        exists = try reader.readOptionalCount().map { $0 == 1 }
        equal = try reader.readValue()
        minimum = try reader.readValue()
        maximum = try reader.readValue()
    }
}

extension SubmissionBatch {
    /// Changes the terms of a submission whose texts are in this batch.
    package mutating func changeTerms(of submission: inout Submission, _ change: (inout SubmissionTerms) -> Void) {
        var terms = terms(of: submission)
        change(&terms)
        submission.terms = append(terms.encoded)
    }

    package func terms(of submission: Submission) -> SubmissionTerms {
        SubmissionTerms(checked: text(submission.terms))
    }
}
