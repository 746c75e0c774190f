import HTTPConventions
import JSON
import Leaderboards
import ScoreImports
import ShardModel

/// Turns the lines of a prepared import into submissions that fit one leaderboard.
extension ScoreFile {
    private static let batchCountMax = 500

    mutating func take(_ prepared: PreparedImport, for board: LeaderboardDescription) throws {
        try prepared.check(against: board)
        (report, rows) = (prepared.report, prepared.rows)
        (badRowCount, badRows) = (prepared.badRowCount, prepared.problems.map(\.inDashboard))
        if let user = prepared.paddedUser { report.append(("spaces", "kept around ids such as \(quoted(user))")) }
        digest = prepared.uploadName(salt: board.createdAt.description)
        var line = 0
        while let part = try prepared.nextPart() {
            for text in part.split(separator: 10) {
                line += 1
                try add(text.withUnsafeBytes { try JSONValue($0) }, line: line, to: board)
            }
        }
        batches.removeAll { $0.count == 0 }
    }

    private mutating func add(_ score: JSONValue, line: Int, to board: LeaderboardDescription) throws {
        if batches.last?.count ?? Self.batchCountMax == Self.batchCountMax { batches.append(SubmissionBatch()) }
        do { try batches[batches.count - 1].add(score, line: line, to: board) } catch let problem as ImportProblem {
            badRowCount += 1
            if badRows.count < PreparedImport.shownCountMax { badRows.append("row \(rows[line - 1]): \(problem)") }
        }
    }
}

extension PreparedImport {
    fileprivate func check(against board: LeaderboardDescription) throws {
        let definition = board.definition
        if mixesBoards { throw ImportProblem("The file has several leaderboards. Split it, or use laurel import.") }
        guard columnCount == definition.columns.count else {
            let names = definition.columns.map { quoted($0.name) }.joined(separator: ", ")
            throw ImportProblem("Choose a column for each of the leaderboard’s values: \(names).")
        }
        if let name = dimensions.first(where: { !definition.dimensions.contains($0) }) {
            throw ImportProblem("The leaderboard has no dimension \(quoted(name)). Remove that column.")
        }
        guard Set(dimensions).count == dimensions.count else {
            throw ImportProblem("Two columns have the same dimension. Remove one.")
        }
        if let reason = boards[board.key.id]?.formatMisfit({ definition.notations[$0]?.format?.unitsPerSecond != nil })
        {
            throw ImportProblem("The leaderboard \(reason)")
        }
    }
}

extension SubmissionBatch {
    fileprivate mutating func add(_ json: JSONValue, line: Int, to board: LeaderboardDescription) throws {
        var submission = Submission()
        submission.line = UInt64(line)
        submission.score = try json.score(for: board.definition)
        submission.leaderboard = append(board.key.id.utf8)
        submission.user = append(try json.user())
        submission.attributes = append(try json.attributes())
        if let metadata = json["metadata"] { submission.metadata = append(metadata.description.utf8) }
        if case .string(let text)? = json["at"] {
            guard let time = Timestamp(rfc3339: text) else { throw ImportProblem("\(quoted(text)) is out of range.") }
            submission.at = time
        }
        submissions.append(submission)
    }
}

extension JSONValue {
    fileprivate func user() throws -> [UInt8] {
        guard case .string(let text)? = self["user"],
            text.utf8.contains(UserName.substitute) || Array(text.utf8).withUnsafeBytes(UserName.isEnterable),
            let name = UserName.decoded(Array(text.utf8))
        else { throw ImportProblem("The user has a control character.") }
        return name
    }

    fileprivate func score(for definition: LeaderboardDefinition) throws -> Score {
        guard case .array(let values)? = self["scores"] else { throw damaged }
        var score = Score()
        for value in values {
            if case .integer(let whole) = value { score.append(.integer(whole)) }
            if case .decimal(let decimal) = value { score.append(.decimal(decimal)) }
        }
        do throws(ScoreError) { _ = try definition.score(of: score) } catch {
            if case .type = error { throw ImportProblem("The leaderboard takes whole numbers of up to 64 bits.") }
            throw ImportProblem("The score is outside the leaderboard’s bounds.")
        }
        return score
    }

    fileprivate func attributes() throws -> [UInt8] {
        guard case .object(let members)? = self["dimensions"] else { return [] }
        let limit = LeaderboardDefinition.dimensionValueByteCountMax
        return try members.flatMap { member -> [UInt8] in
            guard case .string(let value) = member.value, value.utf8.count <= limit,
                !Array(value.utf8).withUnsafeBytes(containsControl)
            else { throw ImportProblem("The \(member.name) isn't 1 to \(limit) bytes without control characters.") }
            return [member.name, value].flatMap { [UInt8($0.utf8.count)] + $0.utf8 }
        }
    }
}
