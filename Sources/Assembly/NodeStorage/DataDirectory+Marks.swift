import Leaderboards
package import LocalStorage
import NodeSettings

/// How far a node has seen its log go, kept outside the log: a title line, then rows of decimal numbers.
package struct MarkFile: Sendable {
    package let path: String
    fileprivate let title: String

    /// Empty if the file is missing or has another title.
    package func read() throws -> [[UInt64]] {
        guard let lines = try DataDirectory.read(path)?.split(separator: "\n"), lines.first == title[...] else {
            return []
        }
        return lines.dropFirst().map { $0.split(separator: " ").compactMap { UInt64($0) } }
    }

    package func write(_ rows: [[UInt64]]) throws {
        let lines = [title] + rows.map { $0.map { String($0) }.joined(separator: " ") }
        try DataDirectory.write(lines.joined(separator: "\n") + "\n", to: path, mode: 0o644)
    }
}

extension DataDirectory {
    /// One row: the ID of a standalone node's log, and the position of a durable record or 0.
    package var logMark: MarkFile { MarkFile(path: path + "/log.mark", title: "log") }

    /// The rows of `ShardMarks`.
    package func shardMarks(inCluster name: String) -> MarkFile {
        MarkFile(path: path + "/shards.mark", title: "cluster \(name)")
    }

    /// Call it before opening the log, which would create a missing one.
    func requireOwnLog() throws {
        guard let known = try logMark.read().first?.first else { return }
        guard let id = try SegmentedLog.id(in: logPath) else { throw wrongLog("is missing or empty") }
        guard id == known else { throw wrongLog("belongs to another node") }
    }

    package func requireKnownEnd(of log: SegmentedLog) throws {
        guard let known = try logMark.read().first?.dropFirst().first, known > 0, log.endPosition.value <= known
        else { return }
        throw wrongLog("is older than before: it ends at \(log.endPosition), but had a record at \(known)")
    }

    private func wrongLog(_ problem: String) -> StartError {
        StartError(
            "the log in \(logPath) \(problem). Put this node's log back, or restore a backup. "
                + "To accept the loss of its records, delete \(logMark.path)")
    }
}
