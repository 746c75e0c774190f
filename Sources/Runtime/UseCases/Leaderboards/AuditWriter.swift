package import ControlPlane
import Leaderboards
package import Logging
import ServiceLifecycle
import Synchronization

/// Writes the audit entries of leaderboard actions in the background, in order and in batches.
///
/// These actions change shards, so they must neither wait for the control database nor fail with it. A failed write is
/// retried. Entries that don't fit into the queue, or are still in it at shutdown, go to the node's log instead.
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
    }

    private static let interval = Duration.milliseconds(50)
    private static let batchCount = 200
    /// Each redaction is repeated after this time, for entries that were still queued on other nodes.
    static let repeatDelay = Duration.seconds(60)

    private let store: any AuditStore
    private let capacity: Int
    private let logger: Logger
    private let state = Mutex(State())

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

    /// Waits until the queue is empty, for 2 s at most. Doesn't wait while writes fail.
    package func flush() async {
        let deadline = ContinuousClock.now + .seconds(2)
        while .now < deadline, !state.withLock({ $0.isFailing || $0.entries.isEmpty && $0.redactions.isEmpty }) {
            do { try await Task.sleep(for: .milliseconds(5)) } catch { return }
        }
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            var delay = Self.interval
            while (try? await Task.sleep(for: delay)) != nil {
                // In a task of its own: a write that is cancelled may have been made, and would be made twice.
                delay = await Task { await self.write() }.value ? Self.interval : .seconds(1)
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
                    if let player = entry.player { note.target += "/\(player)" }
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
        state.withLock { $0.isFailing = isFailing }
        return !isFailing
    }

    private func apply(_ redaction: Redaction) async throws(ControlError) {
        let principal = redaction.principal
        try await store.redact(player: redaction.player, in: principal.project, of: principal.tenant)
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
