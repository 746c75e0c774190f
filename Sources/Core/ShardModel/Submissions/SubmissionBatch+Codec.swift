import Leaderboards

// A batch, between nodes and while it waits for a transaction:
//
//   run     the texts, possibly with a trailer (SubmissionBatch+Trailer)
//   varint  submissions, then for each:
//             leaderboard, user, metadata, attributes, request key: varint place in the texts, varint length
//             the score
//             u8 flags: 1 and i64 milliseconds when it was reached; 2 and place and length of its terms;
//             4 and the same of its attachment; 8 and varint age in milliseconds;
//             16 and place and length of its ticket
//             varint line
extension SubmissionBatch: ByteCoded {
    private static let texts: [any WritableKeyPath<Submission, Submission.Slice> & Sendable] = [
        \.leaderboard, \.user, \.metadata, \.attributes, \.requestKey,
    ]
    static let allTexts = texts + [\Submission.terms, \Submission.attachment, \Submission.ticket]

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(textsWithTrailer)
        writer.writeVarint(UInt64(count))
        for submission in submissions {
            for text in Self.texts { write(submission[keyPath: text], to: &writer) }
            submission.score.write(to: &writer)
            var flags: UInt8 = (submission.at == nil ? 0 : 1) | (submission.terms.isEmpty ? 0 : 2)
            if !submission.attachment.isEmpty { flags |= 4 }
            if submission.ageMilliseconds != nil { flags |= 8 }
            if !submission.ticket.isEmpty { flags |= 16 }
            writer.write(flags)
            if let at = submission.at { writer.write(at.milliseconds) }
            if !submission.terms.isEmpty { write(submission.terms, to: &writer) }
            if !submission.attachment.isEmpty { write(submission.attachment, to: &writer) }
            if let age = submission.ageMilliseconds { writer.writeVarint(UInt64(age)) }
            if !submission.ticket.isEmpty { write(submission.ticket, to: &writer) }
            writer.writeVarint(submission.line)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(bytes: try reader.readArray())
        for _ in 0..<(try reader.readCount(atMost: 1 << 24)) {
            var submission = Submission()
            for text in Self.texts { submission[keyPath: text] = try readSlice(&reader) }
            submission.score = try Score(from: &reader)
            let flags: UInt8 = try reader.read()
            if flags & 1 != 0 { submission.at = try reader.readTime() }
            if flags & 2 != 0 { submission.terms = try readSlice(&reader) }
            if flags & 4 != 0 { submission.attachment = try readSlice(&reader) }
            if flags & 8 != 0 {
                submission.ageMilliseconds = Int64(try reader.readCount(atMost: Int(Submission.ageMillisecondsMax)))
            }
            if flags & 16 != 0 { submission.ticket = try readSlice(&reader) }
            submission.line = try reader.readVarint()
            guard flags < 32, isWellFormed(submission) else { throw .invalid("submission") }
            submissions.append(submission)
        }
        if count > 1, submissions.contains(where: { !$0.attachment.isEmpty }) { throw .invalid("attachment") }
        try readTrailer()
    }

    private func write(_ slice: Submission.Slice, to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(slice.offset))
        writer.writeVarint(UInt64(slice.count))
    }

    private func readSlice(_ reader: inout ByteReader) throws(ByteReader.Problem) -> Submission.Slice {
        let offset = try reader.readCount(atMost: bytes.count)
        return Submission.Slice(offset: offset, count: try reader.readCount(atMost: bytes.count - offset))
    }
}

extension SubmissionBatch {
    /// The rules that gateways check before they pass a submission on.
    private func isWellFormed(_ submission: Submission) -> Bool {
        guard 1...LeaderboardDefinition.userByteCountMax ~= Int(submission.user.count),
            submission.attachment.count <= EntryAttachment.byteCountMax,
            submission.metadata.count <= LeaderboardDefinition.metadataByteCountMax
        else { return false }
        var rest = text(submission.attributes)
        var count = 0
        while let length = rest.popFirst() {
            guard rest.count >= length else { return false }
            rest = rest.dropFirst(Int(length))
            count += 1
        }
        return count % 2 == 0
            && (submission.terms.isEmpty || (try? SubmissionTerms.decode(Array(text(submission.terms)))) != nil)
    }

    /// The dimension values of a well-formed submission.
    package func dimensions(of submission: Submission) -> [FeedEvent.Dimension] {
        var rest = text(submission.attributes)
        func next() -> String? {
            guard let count = rest.popFirst().map(Int.init) else { return nil }
            defer { rest = rest.dropFirst(count) }
            return String(decoding: rest.prefix(count), as: UTF8.self)
        }
        var found: [FeedEvent.Dimension] = []
        while let name = next(), let value = next() { found.append(.init(name: name, value: value)) }
        return found
    }

    /// Some of the submissions, with only their own texts.
    package func picking(_ indices: [Int]) -> SubmissionBatch {
        var part = SubmissionBatch()
        part.offlineSecondsMax = offlineSecondsMax
        part.accountGeneration = accountGeneration
        part.network = network
        part.submissions.reserveCapacity(indices.count)
        for index in indices {
            var submission = submissions[index]
            for text in Self.allTexts {
                // An empty one has a place, too, which may lie beyond the part's texts.
                let slice = submission[keyPath: text]
                submission[keyPath: text] = slice.isEmpty ? .absent : part.append(self.text(slice))
            }
            part.submissions.append(submission)
        }
        return part
    }

    /// An estimate.
    package var loggedByteCount: Int { bytes.count + 48 * count }
}
