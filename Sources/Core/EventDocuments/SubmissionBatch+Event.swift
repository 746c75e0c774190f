import HTTPConventions
internal import JSON
package import Leaderboards
package import ShardModel

extension SubmissionBatch {
    /// Adds the score of an event as it was submitted. Returns false if it has none.
    ///
    /// - Parameter line: within an upload
    package mutating func append(_ event: EventDocument, line: UInt64) -> Bool {
        guard event.type.isScore, let user = event.user.flatMap(EventDocument.name(of:)) else { return false }
        let start = bytes.count
        var submission = Submission()
        submission.line = line
        submission.user = append(user)
        submission.at = event.at
        let details = Array("{\(event.details)}".utf8)
        let isRead = details.withUnsafeBytes { text in
            var scanner = JSONScanner(text)
            do throws(JSONError) { try read(&scanner, into: &submission) } catch { return false }
            return true
        }
        guard isRead else {
            bytes.removeLast(bytes.count - start)
            return false
        }
        submissions.append(submission)
        return true
    }

    /// The time at which the last one counts, and its user.
    package var last: (user: ArraySlice<UInt8>, at: Timestamp)? {
        submissions.last.map { (text($0.user), $0.at!) }
    }

    package mutating func removeLast() { submissions.removeLast() }

    private mutating func read(_ scanner: inout JSONScanner, into submission: inout Submission) throws(JSONError) {
        var entered: Score?
        var late: [UInt8] = []
        var isFirst = true
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirst) {
            if let score = try score(name, &scanner) {
                submission.score = score
            } else if name.equals("submitted") {
                var isFirst = true
                try scanner.beginObject()
                while let name = try scanner.nextName(&isFirst) {
                    if let score = try score(name, &scanner) { entered = score } else { try scanner.skipValue() }
                }
            } else if name.equals("reached_at") {
                submission.at = Timestamp(rfc3339: try scanner.string().raw) ?? submission.at
            } else if name.equals("metadata") {
                let start = bytes.count
                try scanner.copyValue(to: &bytes, countMax: .max)
                submission.metadata = Submission.Slice(offset: start, count: bytes.count - start)
            } else if name.equals("build") {
                let build = try scanner.string().string
                changeTerms(of: &submission) { $0.build = build }
            } else if name.equals("operator") {
                let other = SubmissionTerms.Override(rawValue: try scanner.string().string)
                changeTerms(of: &submission) { $0.override = other }
            } else if name.equals("windows") {
                late += try lateSeasons(&scanner)
            } else if name.equals("device_at") {
                if let time = Timestamp(rfc3339: try scanner.string().raw) { late += Submission.deviceTime(time) }
            } else if name.equals("dimensions") {
                submission.attributes = try attributes(&scanner)
            } else {
                try scanner.skipValue()
            }
        }
        if !late.isEmpty { submission.lateSeasons = append(late) }
        if let entered { submission.score = entered }
    }

    /// Nil if the member isn't a score. Then nothing was read.
    private func score(_ name: JSONString, _ scanner: inout JSONScanner) throws(JSONError) -> Score? {
        var score = Score()
        if name.equals("score") {
            score.append(Column.Value(try scanner.number()))
            return score
        }
        guard name.equals("scores") else { return nil }
        var isFirst = true
        try scanner.beginArray()
        while try scanner.nextElement(&isFirst) { score.append(Column.Value(try scanner.number())) }
        return score
    }

    /// The seasons that the score was late for, so that it stays out of them.
    private func lateSeasons(_ scanner: inout JSONScanner) throws(JSONError) -> [UInt8] {
        var late: [UInt8] = []
        var isFirstWindow = true
        try scanner.beginArray()
        while try scanner.nextElement(&isFirstWindow) {
            var (window, season, isLate, isFirst) = ("", "", false, true)
            try scanner.beginObject()
            while let name = try scanner.nextName(&isFirst) {
                if name.equals("window") {
                    window = try scanner.string().string
                } else if name.equals("season") {
                    season = try scanner.string().string
                } else {
                    if name.equals("late") { isLate = true }
                    try scanner.skipValue()
                }
            }
            if isLate { late += Submission.lateSeason(season, of: window) }
        }
        return late
    }

    /// Pairs of name and value, each after a byte with its length.
    private mutating func attributes(_ scanner: inout JSONScanner) throws(JSONError) -> Submission.Slice {
        let start = bytes.count
        var isFirst = true
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirst) {
            for text in [name, try scanner.string()] {
                let place = bytes.count
                bytes.append(0)
                bytes[place] = UInt8(truncatingIfNeeded: text.append(to: &bytes))
            }
        }
        return Submission.Slice(offset: start, count: bytes.count - start)
    }
}
