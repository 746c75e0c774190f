private import Synchronization

/// Keeps a node from using another installation's history, or one that awaits a restore.
///
/// The first node to use a history writes its installation into `history_owner`. Snapshots leave that table out, so a
/// restored history is claimed again.
package final class HistoryGuard: DatabaseGuard {
    private struct State {
        var isAdmitted = false
        var wasAdmitted = false
        var refusal: DatabaseRefusal?
        var acceptsEmpty = false
        var hasAcceptedLoss = false
        var holdsSnapshots = false
    }

    private enum Contents {
        case nothing, unclaimed
        /// `isAccepted`: it began empty because the operator accepted the loss of its predecessor.
        case claimed(by: Int64, isAccepted: Bool)
    }

    static let restoring = SQLError.unavailable(
        "a restore into this database hasn't finished: wait for it, run it again, or name an empty one")

    private let installation: Int64
    private let lostInstallation: Int64?
    private let isInControlDatabase: Bool
    private let awaitsRestore: @Sendable () async -> Bool
    private let state = Mutex(State())

    /// - Parameters:
    ///   - lost: an installation whose history this one may take over
    ///   - awaitsRestore: whether even a starting node must leave an empty database alone
    package init(
        installation: Int64, lost: Int64?, isInControlDatabase: Bool = false,
        awaitsRestore: @escaping @Sendable () async -> Bool
    ) {
        self.isInControlDatabase = isInControlDatabase
        (self.installation, lostInstallation) = (installation, lost)
        self.awaitsRestore = awaitsRestore
    }

    package var refusal: DatabaseRefusal? { state.withLock { $0.refusal } }

    package var isAdmitted: Bool {
        get { state.withLock { $0.isAdmitted } }
        set { state.withLock { $0.isAdmitted = newValue } }
    }

    /// Keeps a history that has lost its contents from displacing a complete one in the backup.
    package var holdsSnapshots: Bool {
        get { state.withLock { $0.holdsSnapshots } }
        set { state.withLock { $0.holdsSnapshots = newValue } }
    }

    /// Lets the next transaction set up a database that was refused as empty.
    package func acceptEmpty() { state.withLock { $0.acceptsEmpty = $0.refusal == .empty } }

    /// Returns true once after the operator has accepted an empty database, on any node.
    package func takeAcceptedLoss() -> Bool { state.withLock { exchange(&$0.hasAcceptedLoss, with: false) } }

    package func recognizes(_ connection: any SQLConnection) throws(SQLError) -> Bool {
        let restoring = "SELECT 1 FROM history_turn WHERE id = \(HistorySchema.restoreRow) AND value = -1"
        let owner = try connection.integer("SELECT installation FROM history_owner WHERE NOT EXISTS (\(restoring))")
        return owner == installation
    }

    package func admit(_ database: any SQLDatabase) async throws(SQLError) {
        var (isAccepted, isOwn) = (false, false)
        var landmark: String? = "history_places"
        switch try await database.read({ (connection) throws(SQLError) in try Self.contents(of: connection) }) {
        case .nothing:
            landmark = isInControlDatabase ? "tenants" : nil
            isAccepted = state.withLock { $0.acceptsEmpty }
            if isAccepted { break }
            if state.withLock({ $0.wasAdmitted }) { throw refuse(.empty) }
            if await awaitsRestore() { throw refuse(.empty) }
        case .claimed(by: installation, let accepted): (isAccepted, isOwn) = (accepted, true)
        case .claimed(let owner, _): if owner != lostInstallation { throw refuse(.foreign(installation: owner)) }
        case .unclaimed: break
        }
        let examined = database.requiring { [self, isOwn, landmark] (connection) throws(SQLError) -> Bool in
            if isOwn { return try recognizes(connection) }
            guard let landmark else { return true }
            return try connection.hasTable(named: landmark)
        }
        try await SQLHistory.migrate(examined)
        if !isOwn { try await claim(examined, isAccepted: isAccepted) }
        state.withLock { [isAccepted] state in
            if isAccepted, state.refusal == .empty { state.hasAcceptedLoss = true }
            (state.refusal, state.acceptsEmpty, state.wasAdmitted) = (nil, false, true)
        }
    }

    private static func contents(of connection: any SQLConnection) throws(SQLError) -> Contents {
        guard try connection.hasTable(named: "history_places") else { return .nothing }
        let mark = try connection.restoreMark()
        if mark == -1 { throw restoring }
        try connection.requireLoaded { $0 == "history_owner" || HistoryTable(named: $0) != nil }
        if try connection.hasTable(named: "history_owner"),
            var row = try connection.run("SELECT installation, accepted FROM history_owner").first
        {
            return try .claimed(by: row.integer(), isAccepted: row.flag())
        }
        let places = try connection.run("SELECT shard FROM history_places LIMIT 1")
        return mark == nil && places.isEmpty ? .nothing : .unclaimed
    }

    private func claim(_ database: any SQLDatabase, isAccepted: Bool) async throws(SQLError) {
        try await database.migrate { [installation, lostInstallation] (connection) throws(SQLError) in
            try connection.define(
                "CREATE TABLE IF NOT EXISTS history_owner"
                    + " (id BIGINT NOT NULL PRIMARY KEY, installation BIGINT NOT NULL, accepted BIGINT NOT NULL)")
            try connection.run("DELETE FROM history_owner WHERE installation = $1", SQLValue(lostInstallation))
            try connection.run(
                "INSERT INTO history_owner (id, installation, accepted) VALUES (1, $1, $2) ON CONFLICT DO NOTHING",
                .integer(installation), SQLValue(isAccepted))
        }
    }

    private func refuse(_ refusal: DatabaseRefusal) -> SQLError {
        state.withLock { $0.refusal = refusal }
        return .unavailable("the history database \(refusal)")
    }
}
