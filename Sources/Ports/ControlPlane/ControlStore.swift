package import Leaderboards

/// The database of tenants, projects, members, keys, plans and operators' orders for clusters.
///
/// Every implementation guarantees the following, which `ControlStoreConformance` checks:
///
/// - `commit` makes all its writes and its entry in the audit log, or nothing. Each commit gets the next *revision*.
///   Revisions become visible in order, so a reader of all changes up to a revision has missed none below it.
/// - To replace a record, the caller must have its latest version. Its `version` becomes the revision of the commit.
/// - The writes of a commit are applied in order. The record's owner (`ControlRecord.owner`) must exist before it, or
///   `.notFound` is thrown.
/// - Digests of keys and of tokens are unique, and so are the lower-cased e-mail addresses of a tenant's members that
///   aren't removed. Otherwise `.exists` is thrown.
/// - Text is returned byte for byte. Text with a zero byte, which not every database can store, is refused as
///   `.failed`. Text used for look-ups (ids, e-mail addresses, metrics, sources) may have 500 bytes.
/// - Later calls see everything that earlier calls have returned.
/// - A failure that may be temporary is `.unavailable`. Such a commit may or may not have been made. It can be
///   repeated, and then fails with `.exists` or `.conflict` if it had been made.
///
/// Calls don't block their caller's thread. After `close` they throw `.unavailable`.
package protocol ControlStore: Sendable {
    /// Returns the revision.
    @discardableResult
    func commit(_ writes: [ControlWrite], _ note: AuditNote, at now: Timestamp) async throws(ControlError) -> Int64

    func tenant(_ id: TenantID) async throws(ControlError) -> Tenant?
    func project(_ id: ProjectID) async throws(ControlError) -> Project?
    func member(_ id: MemberID) async throws(ControlError) -> Member?
    func key(_ id: KeyID) async throws(ControlError) -> KeyRecord?
    func plan(_ id: PlanID) async throws(ControlError) -> Plan?
    func token(_ id: TokenID) async throws(ControlError) -> TokenRecord?
    /// The member token with this digest.
    func token(with digest: KeyDigest) async throws(ControlError) -> TokenRecord?
    func order(_ id: OrderID) async throws(ControlError) -> ClusterOrder?

    // Pages of lists, in the byte order of the ids, after a given one. Include deleted, removed and revoked records.
    func tenants(after id: TenantID?, limit: Int) async throws(ControlError) -> [Tenant]
    func projects(of tenant: TenantID?, after id: ProjectID?, limit: Int) async throws(ControlError) -> [Project]
    func members(of tenant: TenantID, after id: MemberID?, limit: Int) async throws(ControlError) -> [Member]
    func keys(of project: ProjectID, after id: KeyID?, limit: Int) async throws(ControlError) -> [KeyRecord]
    func tokens(of member: MemberID, after id: TokenID?, limit: Int) async throws(ControlError) -> [TokenRecord]
    /// A tenant's valid tokens that have sponsors, in the byte order of their ids.
    func sponsoredTokens(in tenant: TenantID, at now: Timestamp) async throws(ControlError) -> [TokenRecord]
    func plans() async throws(ControlError) -> [Plan]
    /// A cluster's orders that aren't lifted, in the byte order of their ids.
    func orders(of cluster: String) async throws(ControlError) -> [ClusterOrder]

    /// Entries of the audit log, newest first, with revisions below `before`, for one tenant or all.
    func audit(of tenant: TenantID?, before: Int64?, limit: Int) async throws(ControlError) -> [AuditEntry]

    /// The records changed after a revision, in their current state, ordered by revision. The changes of one revision
    /// stay together, so there may be more than `limit`. They continue an earlier result only if their `previousStamp`
    /// is its `stamp`.
    func changes(after revision: Int64, limit: Int) async throws(ControlError) -> ControlChanges

    /// Stores when keys were last used. Earlier times than the stored ones are ignored. Creates no revision.
    func noteUse(of keys: [KeyID: Timestamp]) async throws(ControlError)
    func lastUse(of keys: [KeyID]) async throws(ControlError) -> [KeyID: Timestamp]

    /// Sets daily counters, replacing those with the same project, day, source and metric. Creates no revision.
    func setUsage(_ rows: [UsageRow]) async throws(ControlError)
    /// A project's counters for a range of days, summed over their sources, ordered by day and metric. Their `source`
    /// is empty. Throws `.failed` if a sum is too large.
    func usage(of project: ProjectID, days: ClosedRange<Int>) async throws(ControlError) -> [UsageRow]
    /// The values of one counter from one source, by day.
    func usage(of project: ProjectID, metric: String, source: String) async throws(ControlError) -> [Int: Int64]

    /// Replaces the stored anomaly states of a node. Creates no revision. A failure may leave a mix of old and new
    /// ones.
    func setAnomalyStates(
        _ states: [String: String], of source: String, at now: Timestamp
    ) async throws(ControlError)
    func anomalyStates(of source: String) async throws(ControlError) -> [String: String]

    /// Appends anomalies found by a node, and keeps the newest `countMax`. Creates no revision.
    func addAnomalies(_ rows: [AnomalyRow], of source: String, keeping countMax: Int) async throws(ControlError)
    /// Oldest first.
    func anomalies(of source: String) async throws(ControlError) -> [AnomalyRow]

    /// Waits for running calls and releases files and connections.
    func close() async
}

package enum ControlWrite: Hashable, Sendable {
    /// Throws `.exists` if the id exists.
    case insert(ControlRecord)
    /// Replaces the record with the same id. Throws `.conflict` unless its `version` is the stored one, and `.notFound`
    /// if there is none.
    case replace(ControlRecord)

    package var record: ControlRecord {
        switch self {
        case .insert(let record), .replace(let record): record
        }
    }
}

/// Records ordered by revision, then kind, then id.
package struct ControlChanges: Sendable {
    package var records: [ControlRecord]
    /// Where to continue: the revision of the last record, or the newest revision.
    package var revision: Int64
    /// Whether there are more changes.
    package var hasMore: Bool
    /// Identifies the commit with `revision`.
    package var stamp: CommitStamp?
    /// Identifies the commit after which the changes begin. Nil if the database hasn't reached that revision.
    package var previousStamp: CommitStamp?

    package init(records: [ControlRecord], revision: Int64, hasMore: Bool) {
        self.records = records
        self.revision = revision
        self.hasMore = hasMore
    }
}

/// The value of a daily counter.
package struct UsageRow: Hashable, Sendable {
    /// Metrics that don't start at 0 each day: totals and current amounts.
    package enum RunningMetric: String, CaseIterable, Sendable {
        case leaderboards, entries
        case storedBytes = "stored_bytes"
        case scoresAccepted = "scores_accepted"
        case scoresUnchanged = "scores_unchanged"
        case setEntriesChanged = "set_entries_changed"
        case leaderboardsCreated = "leaderboards_created"
        case leaderboardsDeleted = "leaderboards_deleted"
        case reads
    }

    /// The metric that starts at 0 each day.
    package static let requests = "requests"

    package var project: ProjectID
    /// Days since 1970-01-01, UTC.
    package var day: Int
    /// Such as `scores.accepted`.
    package var metric: String
    /// The shard or node that counted. Each sets only its own rows, so repeating a write doesn't count twice.
    package var source: String
    package var value: Int64

    package init(project: ProjectID, day: Int, metric: String, source: String, value: Int64) {
        self.project = project
        self.day = day
        self.metric = metric
        self.source = source
        self.value = value
    }
}

package enum ControlError: Error, Hashable, Sendable {
    /// It exists already. Names what does.
    case exists(String)
    case notFound(String)
    /// The record was changed in the meantime. Read it again.
    case conflict(String)
    /// The database can't be reached or is overloaded. Retry.
    case unavailable(String)
    /// The database is damaged, was created by a newer version of Laurel, or refuses a valid statement.
    case failed(String)
}
