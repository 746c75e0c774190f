package import Leaderboards
import ShardModel

extension Shard {
    /// False for a leaderboard with a definition.
    package func canRollBack(_ key: LeaderboardKey, at now: Timestamp) -> Bool {
        sortedSet(key, at: now)?.isPlain ?? true
    }

    /// Runs `body`, and rolls back its changes unless it returns true. Calls can be nested.
    ///
    /// Precondition: `body` changes only keys of the project that `canRollBack`, and not by direct commands.
    package func withSavepoint(of project: String, _ record: inout RecordBuilder, _ body: (inout RecordBuilder) -> Bool)
    {
        let (outer, own) = (savepoint, Savepoint(of: account(of: project), in: self))
        let (byteCount, operationCount, cause, start) = (record.byteCount, record.operationCount, record.cause, time)
        own.willChange(self) { [unowned self] in
            let watches = values.watches
            return { self.values.watches = watches }
        }
        adoptions.beginChange()
        defer { adoptions.endChange(into: &record) }
        savepoint = own
        let isKept = body(&record)
        savepoint = nil
        defer { savepoint = outer }
        if !isKept {
            own.rollBack()
            record.writer.truncate(to: byteCount)
            (record.operationCount, record.cause, record.namedSet) = (operationCount, cause, 0)
        } else if let outer {
            outer.include(own)
        } else {
            advanceTime(to: exchange(&time, with: start))
            for action in own.deferred { action() }
        }
    }
}
