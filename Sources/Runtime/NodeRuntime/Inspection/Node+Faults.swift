internal import Leaderboards
package import NodeCalls
import ShardEngine
internal import ShardModel
internal import StoragePorts
package import Telemetry

// The health checks of the shards and the history's reader. Their thresholds are those of the alerts.
extension Node {
    /// The cluster's nodes as gossip knows them. Empty for a standalone node.
    package var knownMembers: [ClusterMember] { cluster?.membership.members() ?? [] }

    /// False while the node starts.
    package func reachesLog() async -> Bool { await keeper?.reachesAllLogs ?? false }

    package func faults() async -> [Fault] {
        let shards: [ShardActor]
        do throws(ServiceError) { shards = try self.shards() } catch {
            let advice = "Wait if it is starting or stopping. Otherwise, read its log."
            return [Fault(.node, "The node isn't ready: \(error).", advice: advice)]
        }
        // Shards share their disk and their log, so one example of each kind is enough.
        var kinds = Set<Fault.Kind>()
        let found = await shards.inspect { $0.faults() }.joined().filter { kinds.insert($0.kind).inserted }
        return [standing.objection?.fault].compactMap(\.self) + found + (await feedFaults())
    }

    private func feedFaults() async -> [Fault] {
        guard let feed, let lag = await historyLag() else { return [] }
        let problem = await feed.status().problem
        var found: [Fault] = []
        let seconds = feed.lag.components.seconds
        if seconds > (problem == nil ? 600 : 10) {
            let advice =
                problem == nil
                ? "Unless an import is running, give the history a faster database or retain fewer events."
                : "Fix the history's database. The history then catches up."
            let cause = problem.map { ": \($0)" } ?? "."
            found.append(Fault(.feed, "The history is \(seconds) s behind the log\(cause)", advice: advice))
        }
        let project = lag.projects.filter(\.value.isNearLimit).max { $0.value.delay < $1.value.delay }?.key
        if lag.shared.isNearLimit || project != nil {
            let subject = project.map { " of project \($0)" } ?? ""
            let advice = "Run laurel events status. Fix the database, throttle the project, or give the log more room."
            found.append(Fault(.feed, "The history is about to drop score events\(subject).", advice: advice))
        }
        return found
    }
}

extension ShardActor {
    fileprivate func faults() -> [Fault] {
        var found: [Fault] = []
        if isStalled() {
            let advice = "Check the NATS servers, or the disk of a standalone node."
            found.append(Fault(.node, "Writes to shard \(id) are waiting for the log.", advice: advice))
        }
        let age = Duration.seconds(secondsWithoutCheckpoint())
        if let failure = checkpoint.failure {
            let advice = "Fix the disk error. If it persists, restart the node. The data is safe in the log."
            found.append(Fault(.checkpoints, "The checkpoint of shard \(id) failed: \(failure)", advice: advice))
        } else if age > max(.seconds(1800), environment.configuration.checkpointAge * 2) {
            let message = "Shard \(id) has had no checkpoint for \(age.components.seconds / 60) minutes."
            found.append(Fault(.checkpoints, message, advice: "Check whether the disk is saturated or hangs."))
        }
        let used = requestKeyUsage.limitUsed
        if used > 0.8, let project = shard.idempotencyKeys.requestBytes.max(by: { $0.value < $1.value })?.key {
            let message = "Project \(project) uses \(Int(used * 100))% of idempotency-bytes in shard \(id)."
            let advice = "Raise idempotency-bytes on every node. At the limit, a late retry could count twice."
            found.append(Fault(.idempotency, message, advice: advice))
        }
        return found
    }
}
