package import ControlPlane
import Leaderboards
package import Logging
import ServiceLifecycle
import Synchronization

/// Writes the audit entries of leaderboard actions in the background, in order and in batches.
///
/// These actions change shards, so they must not fail with the control database, and wait for it only while it responds.
/// A failed write is retried. Entries that don't fit into the queue, or are still in it at shutdown, go to the node's log instead.
package final class AuditWriter: Service {
    struct Entry {
        /// Its target doesn't include the player, whose id must stay out of the node's log.
        var note: AuditNote
        var player: String?
        var at: Timestamp
    }

    struct Redaction {
        var player: String
        var principal: Principal
    }

    private struct State {
        var entries: [Entry] = []
        var redactions: [Redaction] = []
        var repeats: [(redaction: Redaction, due: ContinuousClock.Instant)] = []
        var isFailing = false
        /// Whether a flush has timed out since the last write.
        var isSlow = false
        var requestedFlushes = 0
        var completedFlushes = 0
    }

    private static let interval = Duration.milliseconds(100)
    private static let batchCount = 200
    /// Each redaction is repeated after this time, for entries that were still queued on other nodes.
    static let repeatDelay = Duration.seconds(60)

    private let store: any AuditStore
    private let capacity: Int
    private let logger: Logger
    private let state = Mutex(State())
    private let wakeUps = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    /// - Parameter capacity: how many entries may be queued, and how many redactions
    package init(store: any AuditStore, capacity: Int = 100_000, logger: Logger) {
        (self.store, self.capacity, self.logger) = (store, capacity, logger)
    }

    func enqueue(_ entry: Entry) {
        state.withLock { $0.entries.count < capacity ? $0.entries.append(entry) : log(entry) }
    }

    func enqueue(_ redaction: Redaction) {
        state.withLock { $0.redactions.count < capacity ? $0.redactions.append(redaction) : log(redaction) }
    }

    func isRedactionPending(for player: String) -> Bool {
        state.withLock { $0.redactions.contains { $0.player == player } || $0.redactions.count >= capacity }
    }

    /// Waits until what is queued now is stored, for 2 s at most. Doesn't wait while writes fail or hang.
    package func flush() async {
        let deadline = ContinuousClock.now + .seconds(2)
        let number = state.withLock {
            $0.requestedFlushes += 1
            return $0.requestedFlushes
        }
        wakeUps.continuation.yield()
        while state.withLock({ $0.completedFlushes < number && !$0.isFailing && !$0.isSlow }) {
            guard .now < deadline else { return state.withLock { $0.isSlow = true } }
            do { try await Task.sleep(for: .milliseconds(1)) } catch { return }
        }
    }

    package func run() async {
        await cancelWhenGracefulShutdown { [self] in
            await withDiscardingTaskGroup { group in
                group.addTask {
                    while (try? await Task.sleep(for: Self.interval)) != nil { self.wakeUps.continuation.yield() }
                }
                for await _ in wakeUps.stream {
                    // In a task of its own: a write that is cancelled may have been made, and would be made twice.
                    let isWritten = await Task { await self.write() }.value
                    if !isWritten { try? await Task.sleep(for: .seconds(1)) }
                }
            }
        }
        await Task { _ = await self.write() }.value
        state.withLock {
            for entry in $0.entries { log(entry) }
            for redaction in $0.redactions { log(redaction) }
        }
    }

    /// Writes what is queued, and returns whether that succeeded. Calls must not overlap.
    func write(now: ContinuousClock.Instant = .now) async -> Bool {
        // A snapshot, so that each redaction comes after the entries that were queued before it.
        let queued = state.withLock { $0 }
        var isFailing = false
        do throws(ControlError) {
            for start in stride(from: 0, to: queued.entries.count, by: Self.batchCount) {
                let batch = queued.entries[start...].prefix(Self.batchCount).map { entry in
                    var note = entry.note
                    if let player = entry.player { note.target += "/\(AuditNote.escaped(player))" }
                    return (note: note, at: entry.at)
                }
                try await store.append(batch)
                state.withLock { $0.entries.removeFirst(batch.count) }
            }
            for redaction in queued.redactions {
                try await apply(redaction)
                state.withLock { $0.repeats.append(($0.redactions.removeFirst(), now + Self.repeatDelay)) }
            }
            for (redaction, _) in queued.repeats.prefix(while: { $0.due <= now }) {
                try await apply(redaction)
                state.withLock { _ = $0.repeats.removeFirst() }
            }
            if queued.isFailing { logger.notice("the audit log is writable again") }
        } catch {
            if !queued.isFailing { logger.error("can't write the audit log; entries are queued in memory: \(error)") }
            isFailing = true
        }
        state.withLock { ($0.isFailing, $0.isSlow, $0.completedFlushes) = (isFailing, false, queued.requestedFlushes) }
        return !isFailing
    }

    private func apply(_ redaction: Redaction) async throws(ControlError) {
        let principal = redaction.principal
        // Entries of earlier versions have the id unescaped.
        for player in Set([AuditNote.escaped(redaction.player), redaction.player]) {
            try await store.redact(player: player, in: principal.project, of: principal.tenant)
        }
    }

    private func log(_ entry: Entry) {
        let note = entry.note
        let text = "\(entry.at) \(note.actor) \(note.action) \(note.target.debugDescription)"
        logger.error("audit entry not stored: \(text), request \(note.requestID)")
    }

    private func log(_ redaction: Redaction) {
        let text = "project \(redaction.principal.project), request \(redaction.principal.requestID)"
        logger.error("erased player not removed from the audit log; repeat the erasure: \(text)")
    }
}
