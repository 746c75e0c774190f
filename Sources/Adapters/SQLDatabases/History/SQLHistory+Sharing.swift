package import EventHistories
private import Synchronization

/// Coordinates the users of one history within a process.
final class HistorySharing: Sendable {
    /// As many as SQLite has readers. In Postgres this leaves a connection to the feed.
    fileprivate let reads = FairGate(slotCount: 3)
    /// These writes are short, so several may queue between two transactions of the feed.
    fileprivate let writes = FairGate(slotCount: 8)
    fileprivate let wakeups = Mutex<[Wakeup]>([])

    func announceChange() {
        for wakeup in wakeups.withLock({ $0 }) { wakeup.signal() }
    }
}

extension SQLHistory {
    /// A read on behalf of one project, which takes turns with other projects.
    ///
    /// - Parameter isUrgent: only for short reads that rare events wait for
    func read<Value: Sendable>(
        for project: String, isUrgent: Bool = false,
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(FeedError) -> Value {
        do throws(SQLError) {
            return try await sharing.reads.run(for: .init(project: project, isUrgent: isUrgent)) {
                () throws(SQLError) in try await migratedDatabase().read(body)
            }
        } catch { throw error.forReaders }
    }

    /// A read of one statement, on behalf of a project if one is given.
    func select<Value: Sendable>(
        for project: String? = nil, _ statement: String, _ values: [SQLValue] = [],
        as decode: @escaping @Sendable (inout SQLRow) throws(SQLError) -> Value
    ) async throws(FeedError) -> [Value] {
        @Sendable func body(_ connection: any SQLConnection) throws(SQLError) -> [Value] {
            try connection.run(statement, values).decode(decode)
        }
        guard let project else { return try await read(body) }
        return try await read(for: project, body)
    }

    /// Like `read(for:)`, for a short write that no other job needs to hear of.
    func write<Value: Sendable>(
        for project: String, isUrgent: Bool = false,
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(FeedError) -> Value {
        do throws(SQLError) {
            return try await sharing.writes.run(for: .init(project: project, isUrgent: isUrgent)) {
                () throws(SQLError) in try await migratedDatabase().write(body)
            }
        } catch { throw error.forReaders }
    }

    /// Returns a wakeup that is signalled after each write of this process, and by `poll`.
    package func observeChanges() -> Wakeup {
        let wakeup = Wakeup()
        sharing.wakeups.withLock { $0.append(wakeup) }
        return wakeup
    }
}
