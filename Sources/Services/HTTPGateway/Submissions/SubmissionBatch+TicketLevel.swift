import Cryptography
import Formats
import Leaderboards
import ShardModel

extension SubmissionBatch {
    /// Adds the level that a ticket names, unless the score names that dimension itself. The shard checks the signature,
    /// which covers the level, so a wrong one makes the ticket invalid.
    @inline(never)
    mutating func addLevel(ofTicketTo submission: inout Submission) {
        let parts = string(submission.ticket).split(separator: IssuedTicket.levelMark)
        guard parts.count == 2, let level = Cryptography.bytes(ofBase64URL: String(parts[1])) else { return }
        let nameEnd = 1 + Int(level.first ?? 0)
        guard nameEnd < level.count, level.count == nameEnd + 1 + Int(level[nameEnd]),
            case let value = level[(nameEnd + 1)...], !value.withUnsafeBytes(containsControl),
            1...LeaderboardDefinition.dimensionValueByteCountMax ~= value.count,
            String(validating: value, as: UTF8.self) != nil
        else { return }
        let (given, start) = (Array(text(submission.attributes)), bytes.count)
        bytes += given + level[..<nameEnd]
        if hasAttribute(start + given.count, from: start) { return bytes.removeSubrange(start...) }
        bytes += level[nameEnd...]
        submission.attributes = Submission.Slice(offset: start, count: bytes.count - start)
    }
}
