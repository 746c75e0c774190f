package import Leaderboards
internal import ShardModel
package import StoragePorts

/// Selective reading for logs in tests, made of their other calls so that their faults apply to it.
extension SharedLog {
    /// Also delivers the claims and releases of other shards, in place of a broadcast.
    package func follow(
        _ selection: ShardSelection, from position: LogPosition,
        _ take: @escaping @Sendable (LogProgress) async -> Void
    ) async throws(ReadError) {
        try await deliver(watch(.everything, from: position), selection, take)
    }

    private func deliver(
        _ entries: some LogEntries, _ selection: ShardSelection, _ take: @Sendable (LogProgress) async -> Void
    ) async throws(ReadError) {
        var iterator = entries.makeAsyncIterator()
        while let batch = try await iterator.next(isolation: #isolation), let last = batch.last {
            let shards = selection.shards
            let wanted = batch.filter {
                shards?.contains($0.record.shard) != false || [.claim, .release].contains($0.record.kind)
            }
            await take(LogProgress(wanted, next: LogPosition(last.position.value + 1)))
        }
    }

    package func survey(_ shards: [ShardID], from position: LogPosition) async throws(ReadError) -> LogSurvey {
        try await tails(of: shards, from: position)
    }

    package func tails(of shards: [ShardID], from position: LogPosition) async throws(ReadError) -> LogSurvey {
        var survey = LogSurvey(next: position)
        for shard in shards {
            do throws(ReadError) {
                if let tail = try await tail(of: shard), tail.position >= position { survey.tails[shard] = tail }
            } catch {
                if case .failed = error { throw error }
                survey.problems[shard] = "\(error)"
            }
        }
        return survey
    }

    package func listenForOwners(_ hear: @escaping @Sendable (LogEntry) async -> Void) async {}
}
