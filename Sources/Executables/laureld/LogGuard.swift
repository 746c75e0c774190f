import Glibc
import Jobs
import Leaderboards
import LocalStorage
import Logging
import NATS
import NIOPosix
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import ServiceLifecycle
import Synchronization
import Telemetry

/// Stores how far the log has come, for the next start, and reports a log that was removed or replaced.
final class LogGuard: Service {
    private let engine: Engine
    private let node: Node
    private let context: StartContext
    /// Of a standalone log's lock file, which stays open. It tells the log from a copy of it.
    private let lockInode: ino_t?
    private let fault = Mutex<Fault?>(nil)

    init(_ engine: Engine, _ node: Node, _ context: StartContext) {
        (self.engine, self.node, self.context) = (engine, node, context)
        lockInode = DatabaseFile.inode(of: context.directory.logPath + "/lock")
    }

    func run() async {
        context.checks.add { [weak self] in self?.fault.withLock { $0 }.map { [$0] } ?? [] }
        // A log that recovery refuses must not be remembered as the right one.
        try? await cancelWhenGracefulShutdown { [node] in
            while await node.readiness().isStarting { try await Task.sleep(for: .milliseconds(10)) }
        }
        if Task.isCancelled || Task.isShuttingDownGracefully { return }
        // The job repeats and reports a failure.
        let first = try? await storeMarks(unless: nil)
        await PeriodicJob("recording the log's position", every: .seconds(2), state: first, logger: context.logger) {
            self.report(try await self.findFault())
            $0 = try await self.storeMarks(unless: $0)
        }
        .run()
    }

    private func storeMarks(unless stored: [[UInt64]]?) async throws -> [[UInt64]] {
        let (file, rows): (MarkFile, [[UInt64]])
        switch engine {
        case .alone(let log):
            file = context.directory.logMark
            rows = [[log.id, await log.lastPositions().values.max()?.value ?? 0]]
        case .shared(let cluster, _, _):
            file = context.directory.shardMarks(inCluster: context.settings.cluster.name ?? "")
            rows = cluster.marks.rows
        }
        if rows != stored { try await NIOThreadPool.singleton.runIfActive { try file.write(rows) } }
        return rows
    }

    private func findFault() async throws -> Fault? {
        switch engine {
        case .alone(let log):
            let path = context.directory.logPath
            let isInPlace = try await NIOThreadPool.singleton.runIfActive { [lockInode] in
                try SegmentedLog.id(in: path) == log.id
                    && (DatabaseFile.inode(of: path + "/lock") ?? lockInode) == lockInode
            }
            if !isInPlace || fault.withLock({ $0 != nil }) { await node.setLogMissing(!isInPlace) }
            if isInPlace { return nil }
            return Fault(
                .log, "The log in \(path) was removed or replaced, so the node refuses writes.",
                advice: "Move the original folder back, or export your leaderboards before you stop the node.")
        case .shared(let cluster, _, _):
            let missing = cluster.logs.filter(\.isMissing).map(\.group.stream).joined(separator: ", ")
            let problem = missing.isEmpty ? cluster.marks.problem : "NATS no longer has the log's streams: \(missing)."
            let advice = "Start the NATS servers on their original stores, or see the runbook for LaurelLogChanged."
            return problem.map { Fault(.log, $0, advice: advice) }
        }
    }

    private func report(_ found: Fault?) {
        guard fault.withLock({ exchange(&$0, with: found) }) != found else { return }
        guard let found else { return context.logger.notice("the log matches this node's records again") }
        context.logger.critical("\(found.message) \(found.advice)")
    }
}
