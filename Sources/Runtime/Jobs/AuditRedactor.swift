package import ControlPlane
import Cryptography
package import EventHistories
import Events
package import Leaderboards
package import Logging
package import NodeCalls

/// Follows `user.erased` events, and removes those players from the audit entries before them.
///
/// The node that erases a player does so at once, but can crash while the control database is down. This job stores no
/// cursor: it begins with the oldest event, which also covers a restored control database.
package struct AuditRedactor: Sendable {
    package struct Progress: Sendable {
        fileprivate var places: [String: EventPlace] = [:]
        /// By project.
        fileprivate var repeats: [String: (erasures: [String: Timestamp], due: Timestamp)] = [:]

        package init() {}
    }

    /// A redaction is repeated after this time, for entries that other nodes still had queued.
    private static let repeatDelay = Duration.seconds(60)

    private let store: any RetentionStore
    private let history: any PurgeableHistory
    private let clockSkew: Duration
    private let bulkhead: Bulkhead

    /// - Parameter clockSkew: how far the clocks of the nodes that write entries may differ
    package init(
        _ store: any RetentionStore, following history: any PurgeableHistory, clockSkew: Duration, logger: Logger
    ) {
        (self.store, self.history, self.clockSkew) = (store, history, clockSkew)
        bulkhead = Bulkhead("redacting the audit log", logger: logger)
    }

    package func redact(_ progress: inout Progress, at now: Timestamp, in share: JobShare) async throws {
        for (project, last) in try await history.lastEventPlaces()
        where share.includes(project) && (progress.places[project] != last || progress.repeats[project] != nil) {
            await bulkhead.run(for: "project \(project)") {
                if let pending = progress.repeats[project], pending.due <= now {
                    try await redact(pending.erasures, in: project)
                    progress.repeats[project] = nil
                }
                // Further erasures wait for the repetition, which bounds how often the audit log is read.
                guard progress.repeats[project] == nil || JobRound.current?.isHurried == true else { return }
                guard progress.places[project] != last else { return }
                let erasures = try await history.erasures(in: project, after: progress.places[project] ?? .start)
                if !erasures.isEmpty {
                    try await redact(erasures, in: project)
                    let all = erasures.merging(progress.repeats[project]?.erasures ?? [:], uniquingKeysWith: max)
                    progress.repeats[project] = (all, now.advanced(by: Self.repeatDelay))
                }
                progress.places[project] = last
            }
        }
    }

    private func redact(_ erasures: [String: Timestamp], in project: String) async throws {
        guard let id = ProjectID(project), let project = try await store.project(id) else { return }
        try await store.redactPlayers(in: project) { player, time in
            Set([player, AuditNote.unescaped(player)]).compactMap(EventDocument.name(of:)).contains { name in
                erasures[SHA256.digest(of: name).bytes.hexadecimal].map { time <= $0.advanced(by: clockSkew) } ?? false
            }
        }
    }
}
