import ControlPlane
import Formats
import NodeCalls
import StoragePorts
package import UseCases

// The consumers of a cluster's log, for which its records are kept.
extension Administration {
    /// - Returns: the consumers, and for each log whose consumers can't be listed the reason
    package func consumers(_ call: AdminCall) async throws -> (
        found: [ConsumerState], problems: [(log: String, text: String)]
    ) {
        let inspection = try inspection(call)
        let state = try await visibleState(call)
        let groups = await inspection.logGroups()
        let problems = groups.compactMap { group in
            group.consumersProblem.map { (log: group.name, text: $0) }
        }
        return (state.consumers(of: groups), problems)
    }

    /// Removes a consumer from one log, or from all logs that have it.
    ///
    /// - Returns: the consumer in each of these logs, as it was before
    package func removeConsumer(
        _ name: String, of log: String?, dryRun: Bool, _ call: AdminCall
    ) async throws -> [ConsumerState] {
        let (all, problems) = try await consumers(call)
        if let problem = problems.first(where: { log == nil || $0.log == log }) {
            throw AdminProblem(.notPossible, "The consumers of \(problem.log) can't be listed: \(problem.text).")
        }
        let found = all.filter { $0.consumer.name == name && (log == nil || $0.log == log) }
        guard !found.isEmpty else {
            throw AdminProblem(
                .unknownConsumer, "\(log.map { "Log \($0) doesn't have" } ?? "No log has") a consumer \(name).")
        }
        if dryRun { return found }
        let debts = found.map { "\($0.log): \($0.consumer.debt)" }
        let note = note(call, "consumer.remove", name, detail: debts.joined(separator: "; "))
        // First the audit log, since afterwards nothing shows what was given up.
        _ = try await reading { try await store.commit([], note, at: clock()) }
        let inspection = try inspection(call)
        for consumer in found {
            do throws(AppendError) {
                _ = try await inspection.removeConsumer(name, ofGroup: consumer.group)
            } catch {
                let reason = if case .failed(let text) = error { text } else { "\(error)" }
                throw AdminProblem(
                    .notPossible, "\(consumer.log): \(reason). It stays removed from the logs before this one.")
            }
        }
        return found
    }
}
