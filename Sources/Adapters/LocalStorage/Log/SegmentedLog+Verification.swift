package import Leaderboards

/// The result of an offline check of a log.
package struct LogVerification: Sendable {
    /// Empty if the log is intact.
    package let damages: [LogDamage]
    /// Summary of the readable part.
    package let summary: RecoverySummary
    package let lastPositions: [ShardID: LogPosition]
}

extension SegmentedLog {
    /// Reads the whole log in `directory` and reports all damage, without changing anything. Takes the log's lock,
    /// since a log that is being written to looks torn.
    package static func verify(
        directory: String, fileSystem: any LogFileSystem = PosixFileSystem(), threads: Int = 2
    ) throws(LogOpenError) -> LogVerification {
        let started = ContinuousClock.now
        let lock = try fileSystem.lockLog(in: directory)
        defer { lock.release() }
        let recovery = try LogRecovery(
            fileSystem, directory, threads: threads, guards: .all, continuesAfterDamage: true)
        var summary = recovery.summary
        summary.duration = ContinuousClock.now - started
        return LogVerification(damages: recovery.damages, summary: summary, lastPositions: recovery.tails.positions)
    }
}
