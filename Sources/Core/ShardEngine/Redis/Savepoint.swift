package import Leaderboards
import RankTrees
import ShardModel

/// What is needed to roll back one project's changes of plain sets and values, within one step (docs/decisions/0093).
///
/// Each change of a set registers its inverse. Everything else is saved as a value, which is copied only if it changes.
/// Invariant: after a rollback, the record and the shard's `stateHash` are as they were at the savepoint.
final class Savepoint {
    private unowned let shard: Shard
    private var inverses: [() -> Void] = []
    /// They restore the bookkeeping, which the inverses change as well.
    private var resets: [() -> Void] = []
    private var changed: Set<ObjectIdentifier> = []
    private var shelves: Set<ObjectIdentifier> = []
    private var hasSavedAdoptions = false
    /// What can't be undone, and therefore waits until the changes are kept.
    var deferred: [() -> Void] = []

    fileprivate init(of account: UsageAccount, in shard: Shard) {
        self.shard = shard
        let (counters, time, isDirty) = (account.counters, shard.time, shard.isDirty)
        let (deletions, watches, retiredCount) = (shard.deletions, shard.watches, shard.pendingRetirements.count)
        resets.append {
            (account.counters, shard.time, shard.isDirty) = (counters, time, isDirty)
            (shard.deletions, shard.watches) = (deletions, watches)
            shard.pendingRetirements.removeSubrange(retiredCount...)
        }
    }

    fileprivate func rollBack() {
        for inverse in inverses.reversed() { inverse() }
        for reset in resets.reversed() { reset() }
    }

    fileprivate func include(_ inner: Savepoint) {
        inverses += inner.inverses
        resets += inner.resets
        deferred += inner.deferred
    }

    func willMarkChanged(_ set: Leaderboard) {
        guard changed.insert(ObjectIdentifier(set)).inserted else { return }
        let marks = (set.lastChange, set.changeCount, set.isClean)
        resets.append {
            (set.lastChange, set.changeCount, set.isClean) = marks
            set.keptPages = KeptPages()
        }
    }

    func willChange(_ member: UnsafeRawBufferPointer, in set: Leaderboard) {
        let view = SortedSet(leaderboard: set)
        let (name, bits) = (Array(member), view.score(of: member).map(view.bits(of:)))
        willMarkChanged(set)
        inverses.append { [shard] in
            name.withUnsafeBytes { name in
                if let bits {
                    _ = shard.enter(name, bits: bits, into: set)
                } else {
                    _ = shard.apply(RemovalOperation(leaderboard: set.number, user: name))
                }
            }
        }
    }

    func willChangeValues(on shelf: Leaderboard) {
        guard shelves.insert(ObjectIdentifier(shelf)).inserted else { return }
        let (notes, nextExpiry) = (shelf.members.notes, shelf.nextExpiry)
        inverses.append {
            shelf.changeNotes { $0 = notes }
            shelf.nextExpiry = nextExpiry
            shelf.settle()
        }
    }

    func willChangeAdoptions(of account: UsageAccount) {
        if exchange(&hasSavedAdoptions, with: true) { return }
        resets.append { [adoptions = account.adoptions] in account.replaceAdoptions(adoptions) }
    }

    func willChangeDeadline(of set: Leaderboard) {
        let inverse = DeadlineOperation(leaderboard: set.number, deadline: set.deadline)
        inverses.append { [shard] in shard.apply(inverse) }
    }

    func willDefine(_ number: UInt32) {
        inverses.append { [shard] in
            shard.applyDeletion(of: number)
            shard.nextNumber = number
        }
    }

    func willDelete(_ set: Leaderboard) { inverses.append { [shard] in shard.reinstate(set) } }

    func willRename(_ set: Leaderboard) {
        let (key, number, createdAt) = (set.key, set.number, set.createdAt)
        inverses.append { [shard] in
            shard.applyDeletion(of: set.number)
            (shard.nextNumber, set.number) = (set.number, number)
            set.rename(to: key, createdAt: createdAt)
            shard.reinstate(set)
        }
    }
}

extension Shard {
    /// False for a leaderboard with a definition, and for a plain set whose entries got metadata over HTTP.
    package func canRollBack(_ key: LeaderboardKey, at now: Timestamp) -> Bool {
        guard let set = sortedSet(key, at: now) else { return true }
        return set.isPlain && set.leaderboard.allTime.entriesArePlain
    }

    /// Runs `body`, and rolls back its changes unless it returns true. Calls can be nested.
    ///
    /// Precondition: `body` changes only keys of the project that `canRollBack`, and not by direct commands.
    package func withSavepoint(of project: String, _ record: inout RecordBuilder, _ body: (inout RecordBuilder) -> Bool)
    {
        let (outer, own) = (savepoint, Savepoint(of: account(of: project), in: self))
        let (byteCount, operationCount, cause, start) = (record.byteCount, record.operationCount, record.cause, time)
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

    /// The inverse of `applyDeletion`.
    fileprivate func reinstate(_ set: Leaderboard) {
        leaderboards[set.number] = .resident(set)
        numbers[set.key] = set.number
        deadlines[set.number] = set.deadline
        if !set.key.isPart { set.account?.holdings.leaderboards += 1 }
        set.account?.count(set.countedSize, insteadOf: LeaderboardSize())
        set.hasLeft = false
        set.settle()
        set.enlist()
    }
}
