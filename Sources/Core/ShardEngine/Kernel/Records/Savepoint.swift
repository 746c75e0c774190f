import Leaderboards
import RankTrees

/// What is needed to roll back one project's changes of plain sets and values, within one step
/// (docs/internals/transactions.md).
///
/// Each change of a set registers its inverse. Everything else is saved as a value, which is copied only if it changes.
/// Invariant: after a rollback, the record and the shard's `stateHash` are as they were at the savepoint.
final class Savepoint {
    private unowned let shard: Shard
    private var inverses: [() -> Void] = []
    /// They restore the bookkeeping, which the inverses change as well.
    private var resets: [() -> Void] = []
    private var changed: Set<ObjectIdentifier> = []
    private var saved: Set<ObjectIdentifier> = []
    /// What can't be undone, and therefore waits until the changes are kept.
    var deferred: [() -> Void] = []

    init(of account: UsageAccount, in shard: Shard) {
        self.shard = shard
        let (counters, time, isDirty) = (account.counters, shard.time, shard.isDirty)
        let retiredCount = shard.checkpoints.pendingRetirements.count
        resets.append {
            (account.counters, shard.time, shard.isDirty) = (counters, time, isDirty)
            shard.checkpoints.pendingRetirements.removeSubrange(retiredCount...)
        }
    }

    func rollBack() {
        for inverse in inverses.reversed() { inverse() }
        for reset in resets.reversed() { reset() }
    }

    func include(_ inner: Savepoint) {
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
        let (name, entry) = (Array(member), SavedEntry(of: member, in: set))
        willMarkChanged(set)
        inverses.append { [shard] in
            name.withUnsafeBytes { name in
                if let entry {
                    entry.restore(as: name, in: set, of: shard)
                } else {
                    _ = shard.apply(RemovalOperation(leaderboard: set.number, user: name))
                }
            }
        }
    }

    func willChangeValues(on store: Leaderboard) {
        guard saved.insert(ObjectIdentifier(store)).inserted else { return }
        let (notes, nextExpiry) = (store.members.notes, store.nextExpiry)
        inverses.append {
            store.changeNotes { $0 = notes }
            store.nextExpiry = nextExpiry
            store.settle()
        }
    }

    /// Saves a value of an object before its first change.
    ///
    /// - Parameter save: returns what restores it
    func willChange(_ owner: AnyObject, save: () -> () -> Void) {
        if saved.insert(ObjectIdentifier(owner)).inserted { resets.append(save()) }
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

/// All that a plain set stores for a member. Its bans and reviews belong to the key, and it has no times, dimensions or
/// attachments.
private struct SavedEntry {
    private let score: Score
    /// From a submission over HTTP. Redis commands drop it when they change the score.
    private let metadata: [UInt8]?
    /// Releases without overlays marked a banned player in the set itself.
    private let isMarked: Bool

    init?(of member: UnsafeRawBufferPointer, in set: Leaderboard) {
        let board = set.allTime
        guard let slot = set.members.table.find(member).flatMap(board.slot(of:)) else { return nil }
        (score, metadata, isMarked) = (board.score(of: slot), board.metadata(of: slot), set.members.isHidden(slot))
    }

    func restore(as name: UnsafeRawBufferPointer, in set: Leaderboard, of shard: Shard) {
        _ = shard.enter(name, bits: score[0], into: set)
        if isMarked { _ = set.hide(true, because: .project, name) }
        metadata?.withUnsafeBytes { metadata in
            let content = Board.Content(score: score, at: shard.time, metadata: metadata)
            _ = set.allTime.enter(set.members.member(named: name), content, values: [])
            shard.changed(set)
        }
    }
}

extension Shard {
    /// The inverse of `applyDeletion`.
    fileprivate func reinstate(_ set: Leaderboard) {
        register(set)
        set.account?.count(set.kind)
        set.account?.count(set.countedSize, insteadOf: LeaderboardSize())
        set.hasLeft = false
        set.settle()
        set.enlist()
    }
}
