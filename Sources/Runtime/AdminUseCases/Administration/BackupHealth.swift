package import Leaderboards
package import StoragePorts
package import UseCases

/// Judges the continuous backup, so that metrics, the admin API and the dashboard agree.
package struct BackupHealth: Sendable {
    /// The first case that applies.
    package enum State: String, CaseIterable, Sendable {
        case off, damaged, failing, missing, behind, ok
    }

    /// The threshold of the alert LaurelBackupOld.
    private static let ageSecondsMax = 600

    /// Nil without the setting `backup`.
    package let status: BackupStatus?
    /// How many seconds of writes a restore would lose. Nil if nothing can be restored.
    package let ageSeconds: Int?
    /// A copy's backup is always off.
    package var isCopy = false

    package init(_ status: BackupStatus?, at now: Timestamp) {
        self.status = status
        ageSeconds = status?.completeUntil.map { Int(max(0, now.milliseconds - $0) / 1000) }
    }

    package var state: State {
        guard let status else { return .off }
        if status.verificationFailure != nil { return .damaged }
        if status.problem != nil { return .failing }
        guard let ageSeconds else { return .missing }
        return ageSeconds > Self.ageSecondsMax ? .behind : .ok
    }

    /// Empty if the state is `ok` or `off`.
    package var problems: [String] {
        guard let status else { return [] }
        var found: [String] = []
        if let damage = status.verificationFailure { found.append("The backup failed verification: \(damage)") }
        if let problem = status.problem { found.append("The backup is failing: \(problem)") }
        guard let ageSeconds else { return found.isEmpty ? ["No complete backup is known yet."] : found }
        if ageSeconds > Self.ageSecondsMax { found.append("The backup is \(ageSeconds / 60) minutes behind.") }
        return found
    }
}

extension Administration {
    package func backupHealth(_ call: AdminCall) throws -> BackupHealth {
        try call.administrator.check(.operate, in: nil)
        var health = BackupHealth(hooks.backupStatus(), at: clock())
        health.isCopy = hooks.isCopy
        return health
    }
}
