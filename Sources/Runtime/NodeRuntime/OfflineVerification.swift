internal import Leaderboards
internal import ShardModel
package import StoragePorts

/// Checks a node's data on disk by using it: loads every kept checkpoint completely, replays the log from each, and
/// compares the results. Changes nothing.
package struct OfflineVerification {
    private let environment: ShardEnvironment

    package init(log: any CommitLog, store: any CheckpointStore, configuration: NodeConfiguration) {
        environment = .offline(store, log: log, configuration)
    }

    package struct Report: Sendable {
        package var problems: [String] = []
        package var checkpointCount = 0
        package var entryCount = 0
        package var isSound: Bool { problems.isEmpty }
    }

    package func run(_ say: (String) -> Void) async -> Report {
        var report = Report()
        let inLog = await environment.log.lastPositions()
        for number in 0..<environment.configuration.shardCount {
            let id = ShardID(UInt16(number))
            await verify(id, isInLog: inLog[id] != nil, &report, say)
        }
        say(
            "state: \(report.checkpointCount) checkpoints loaded with \(report.entryCount) entries, \(report.problems.count) problems"
        )
        return report
    }

    private func verify(_ id: ShardID, isInLog: Bool, _ report: inout Report, _ say: (String) -> Void) async {
        func problem(_ text: String) {
            report.problems.append(text)
            say("shard \(id): \(text)")
        }
        var rebuilt: [(name: String, state: ShardRecovery.Rebuilt)] = []
        let generations: [UInt64]
        do {
            generations = try environment.store.serials(of: .shardManifest, shard: id)
        } catch {
            return problem("checkpoints can't be listed: \(error)")
        }
        // A shard with a checkpoint has records as well: if the log has none, files of it are missing.
        if generations.isEmpty, !isInLog { return }
        report.checkpointCount += generations.count
        // If the log still has the shard's first record, its whole history can be replayed.
        let reachesBack = await environment.log.firstPosition() == .start
        let starts: [UInt64?] = generations.isEmpty || reachesBack ? generations + [nil] : generations
        for generation in starts {
            let name = generation.map { "checkpoint \($0)" }
            do throws(RecoveryError) {
                let recovered = try await ShardRecovery(environment: environment).rebuild(id, generation: generation)
                report.entryCount += recovered.entries
                rebuilt.append((name ?? "the whole log", recovered))
            } catch {
                problem("\(name ?? "replay of the whole log"): \(error)")
            }
        }
        func list(_ hash: (ShardRecovery.Rebuilt) -> ChainHash) -> String {
            rebuilt.map { "\($0.name) \(hash($0.state))" }.joined(separator: ", ")
        }
        if Set(rebuilt.map { $0.state.hash }).count > 1 {
            problem("the same records lead to different states: \(list(\.hash))")
        }
        // Checkpoints of versions that didn't count usage know nothing of earlier usage.
        for (_, alike) in Dictionary(grouping: rebuilt, by: { $0.state.countedSince })
        where Set(alike.map { $0.state.usage }).count > 1 {
            problem("the same records lead to different usage: \(list(\.usage))")
        }
    }
}
