import ControlDatabase
import ControlPlane
import EventHistories
import Leaderboards
import Logging
import NIOPosix
import NodeCalls
import NodeSettings
import NodeStorage
import SQLDatabases
import Synchronization
import Telemetry
import Tenancy

/// Reports databases that have come back different, and notes their progress for the next start.
///
/// A loss is kept in the control database until the operator accepts it, so all nodes report it, also after a restart.
final class DatabaseWatch: Sendable {
    private struct State {
        /// Losses that the control database doesn't have yet.
        var pending: [DatabaseLoss: Timestamp] = [:]
        /// Nil until they have been read.
        var stored: [DatabaseLoss: Timestamp]?
        var history: WatchedHistory?
        var files: [DatabaseFile] = []
        var saved: KnownDatabases
        var verifiers: KnownVerifiers
        /// Whether the node has read the control database since it started, and found no loss.
        var hasKeptUp = false
        var logged: [Fault] = []

        var losses: [DatabaseLoss: Timestamp] { pending.merging(stored ?? [:]) { $1 } }
    }

    let identity: ControlGuard
    private let store: SQLControlStore
    private let directory: AccessDirectory
    private let context: StartContext
    private let state: Mutex<State>

    init(_ context: StartContext, _ control: NodeControl, _ directory: AccessDirectory) {
        (self.context, self.directory) = (context, directory)
        (identity, store) = (control.identity, control.store)
        let file = context.directory.controlFile(context.settings).map { DatabaseFile(.control, path: $0) }
        let verifiers = control.known.verifiers ?? KnownVerifiers(among: [WebhookEndpoint]())
        state = Mutex(State(files: file.map { [$0] } ?? [], saved: control.known, verifiers: verifiers))
    }

    var known: KnownDatabases { state.withLock { $0.saved } }

    /// - Parameter file: nil for Postgres
    func watch(_ store: SQLHistory, _ identity: HistoryGuard, file: String?) -> WatchedHistory {
        let history = WatchedHistory(store, identity, records: known.historyRecords) { [weak self] isEmpty in
            self?.note(isEmpty ? .emptyHistory : .olderHistory)
        }
        state.withLock { state in
            state.history = history
            if let file { state.files.append(DatabaseFile(.history, path: file)) }
            identity.holdsSnapshots = state.losses[.emptyHistory] != nil
        }
        return history
    }

    func faults() -> [Fault] {
        noteControlLoss()
        let state = state.withLock { $0 }
        var faults = state.files.compactMap(\.fault)
        if let refusal = identity.refusal { faults.append(.control(refusal, own: identity.installation ?? 0)) }
        if let refusal = state.history?.identity.refusal { faults.append(.history(refusal)) }
        return faults + DatabaseLoss.allCases.compactMap { loss in state.losses[loss].map { Fault(loss, at: $0) } }
    }

    /// Whether the control database is known to have gone back, and the operator hasn't accepted that.
    private var hasLostChanges: Bool {
        noteControlLoss()
        return state.withLock { $0.losses[.olderControl] != nil }
    }

    /// Whether lost changes may have deleted or changed a verifier.
    func isOnHold(_ verifier: WebhookEndpoint) -> Bool {
        noteControlLoss()
        return state.withLock { state in
            guard let time = state.losses[.olderControl] else { return false }
            return !state.verifiers.vouches(for: verifier, despiteLossAt: time)
        }
    }

    /// False while the control database may lack an undeletion or a plan's upgrade, which makes deleting unsafe.
    func allowsDeleting() async -> Bool {
        try? await directory.refresh()
        return state.withLock { $0.stored != nil } && !hasLostChanges
    }

    /// Others report outages.
    func check() async {
        _ = try? await state.withLock { $0.history }?.places()
        try? await exchangeLosses()
        let faults = faults()
        let logged = state.withLock { exchange(&$0.logged, with: faults) }
        for fault in faults where !logged.contains(fault) { context.logger.error("\(fault.message) \(fault.advice)") }
        await save()
    }

    /// Returns the losses that there were.
    func acceptLosses(_ note: AuditNote) async throws(ControlError) -> [String] {
        try await directory.refresh()
        let history = state.withLock { $0.history }
        _ = try? await history?.places()
        try await exchangeLosses()
        let (stored, isEmpty) = (state.withLock { $0.losses }, history?.identity.refusal == .empty)
        let losses = DatabaseLoss.allCases.filter { stored[$0] != nil || $0 == .emptyHistory && isEmpty }
        if losses.isEmpty { return [] }
        var note = note
        note.detail = losses.map(\.rawValue).joined(separator: ", ")
        try await store.accept(losses, note, at: SystemClock().now())
        if isEmpty {
            history?.identity.acceptEmpty()
            do throws(FeedError) { _ = try await history?.places() } catch { throw .unavailable(error.reason) }
        }
        try await exchangeLosses()
        return losses.map(\.rawValue)
    }

    /// Calls must not overlap.
    ///
    /// - Parameter isHistoryClosed: until then, a power cut may take a SQLite history's last commits, which is no loss
    func save(isHistoryClosed: Bool = false) async {
        var known = known
        (known.installation, known.formerInstallation) = (identity.installation, nil)
        known.revision = directory.revision ?? known.revision
        if let records = state.withLock({ $0.history })?.records {
            let isDurable = isHistoryClosed || !state.withLock { $0.files.contains { $0.kind == .history } }
            known.historyRecords = isDurable ? records : records.mapValues { _ in 0 }
        }
        known.verifiers = updateVerifiers()
        // The old numbers are the only lasting evidence of a pending loss.
        guard state.withLock({ [known] in $0.pending.isEmpty && $0.saved != known }) else { return }
        do {
            try await NIOThreadPool.singleton.runIfActive { [known, context] in try context.directory.save(known) }
            state.withLock { [known] in $0.saved = known }
        } catch {
            context.logger.debug("can't save the progress of the databases; will retry: \(error)")
        }
    }

    private func updateVerifiers() -> KnownVerifiers {
        // In this order, since the directory reports a loss before it shows the older records.
        let present = directory.revision == nil ? nil : KnownVerifiers(among: directory.endpoints.values.joined())
        noteControlLoss()
        return state.withLock { state in
            if let present, state.stored != nil, state.losses[.olderControl] == nil {
                (state.verifiers, state.hasKeptUp) = (present, true)
            }
            return state.verifiers
        }
    }

    private func noteControlLoss() {
        state.withLock { state in
            let (wasStopped, before) = (identity.takeLoss(), directory.takeLoss().map { KnownVerifiers(among: $0) })
            guard wasStopped || before != nil else { return }
            if !state.hasKeptUp, context.settings.cluster.name != nil {
                // Other nodes may have made changes while this one was stopped.
                state.verifiers = KnownVerifiers(among: [WebhookEndpoint]())
            } else if let before, state.hasKeptUp, state.losses[.olderControl] == nil {
                state.verifiers = before
            } else if let before {
                state.verifiers.keepOnly(before)
            }
            let now = SystemClock().now()
            state.verifiers.lossNoticedAt = now.milliseconds
            state.pending[.olderControl] = state.pending[.olderControl] ?? now
        }
    }

    private func note(_ loss: DatabaseLoss) {
        state.withLock { state in
            state.pending[loss] = state.pending[loss] ?? SystemClock().now()
            if loss == .emptyHistory { state.history?.identity.holdsSnapshots = true }
        }
    }

    private func exchangeLosses() async throws(ControlError) {
        noteControlLoss()
        let pending = state.withLock { $0.pending }
        for (loss, time) in pending { try await store.record(loss, at: time) }
        let stored = try await store.losses()
        state.withLock { state in
            for loss in pending.keys { state.pending[loss] = nil }
            state.stored = stored
            let holds = state.losses[.emptyHistory] != nil
            state.history?.identity.holdsSnapshots = holds
        }
    }
}
