import ControlPlane
import Formats
import NodeCalls
package import StoragePorts
package import UseCases

extension Administration {
    /// Gives every stream of the log, and of this region's mirrors, the same size limit.
    ///
    /// - Returns: the streams as they were before
    package func resizeLog(to byteCount: Int, dryRun: Bool, _ call: AdminCall) async throws -> [LogCondition] {
        let inspection = try inspection(call)
        guard inspection.clusterName != nil else {
            throw AdminProblem(.notClustered, "A standalone node's log is limited only by its disk.")
        }
        let logs = inspection.resizableLogs
        var conditions: [LogCondition] = []
        for log in logs { conditions.append(await log.condition()) }
        for condition in conditions { try condition.check(limit: UInt64(byteCount)) }
        if dryRun { return conditions }
        let note = note(call, "log.resize", "log", detail: "\(byteCount) bytes")
        _ = try await reading { try await store.commit([], note, at: clock()) }
        for (log, condition) in zip(logs, conditions) where condition.byteCountMax != UInt64(byteCount) {
            // It has grown since the first check.
            try await log.condition().check(limit: UInt64(byteCount))
            do throws(AppendError) { try await log.resize(to: byteCount) } catch {
                let reason = if case .failed(let text) = error { text } else { "\(error)" }
                throw AdminProblem(
                    .notPossible, "\(condition.name) can't be resized: \(reason). Retry to finish the other streams.")
            }
        }
        return conditions
    }
}

extension LogCondition {
    /// More than a stream can grow between the check and the change.
    private static let marginMin: UInt64 = 64 << 20

    /// NATS drops the oldest records of a stream that exceeds its new limit, so shrinking needs a wide margin.
    fileprivate func check(limit: UInt64) throws(AdminProblem) {
        guard let used = byteCount else {
            throw AdminProblem(.notPossible, "The size of \(name) can't be read: \(problem ?? "no response").")
        }
        let least = min(used + max(used, Self.marginMin), byteCountMax ?? .max)
        guard limit >= least else {
            throw AdminProblem(.notPossible, "\(name) holds \(used) bytes, so its size must be at least \(least).")
        }
    }
}
