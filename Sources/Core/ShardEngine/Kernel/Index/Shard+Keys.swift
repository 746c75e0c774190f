import Leaderboards
package import ShardModel

// Creating, redefining and deleting one key, without the checks of a command.

extension Shard {
    /// Creates a key without any checks. Its number varies the seed.
    func define(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition, seed: UInt64, into record: inout RecordBuilder
    ) -> Leaderboard {
        let seed = seed &+ UInt64(nextNumber) &* 0x9E37_79B9_7F4A_7C15
        let operation = DefineOperation(leaderboard: nextNumber, key: key, seed: seed, definition: definition)
        log(operation, into: &record)
        apply(operation)
        return residentLeaderboard(operation.leaderboard)
    }

    func redefine(
        _ leaderboard: Leaderboard, _ definition: LeaderboardDefinition, into record: inout RecordBuilder
    ) {
        var definition = definition
        definition.version = leaderboard.definition.version + 1
        apply(log(RedefineOperation(leaderboard: leaderboard.number, definition: definition), into: &record))
    }

    /// Numbers are never used twice. The last ones are left for what has begun already.
    package func requireUnusedNumber() throws(Refusal) {
        let limit = UInt32.max - (1 << 20)
        if nextNumber >= limit { throw .limitReached(what: "keys that a shard ever had", limit: Int(limit)) }
    }

    /// - Parameter others: how many more keys the command creates
    package func requireRoomForLeaderboard(in project: String, besides others: Int = 0) throws(Refusal) {
        try requireUnusedNumber()
        let limit = settings.leaderboardCountMax - others
        if leaderboards.count < limit || numbers.keyCount(of: project) < limit { return }
        throw .limitReached(what: "leaderboards of a shard", limit: settings.leaderboardCountMax)
    }

    func apply(_ operation: DefineOperation) {
        savepoint?.willDefine(operation.leaderboard)
        nextNumber = max(nextNumber, operation.leaderboard + 1)
        let account = account(of: operation.key.project)
        // All keys share one copy of the project's name.
        let key = LeaderboardKey(project: account.project, id: operation.key.id)
        let leaderboard = Leaderboard(
            number: operation.leaderboard, key: key, seed: operation.seed, definition: operation.definition,
            createdAt: time, updatedAt: time, limits: limits)
        account.countCreation(of: key, leaderboard.kind)
        leaderboard.join(account)
        leaderboards[operation.leaderboard] = .resident(leaderboard)
        numbers.insert(key, leaderboard.kind, number: leaderboard.number)
        bookkeeping.addedKeyCount &+= 1
        Components.didAdd(key, to: self)
        recent.removeAll()
        changed(leaderboard)
    }

    func apply(_ operation: RedefineOperation) {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        Components.willRedefine(leaderboard, as: operation.definition, in: self)
        leaderboard.redefine(operation.definition, at: time)
        changed(leaderboard)
        // Something may be due earlier now.
        leaderboard.enlist()
    }

    /// - Parameter isCounted: false if the leaderboard goes on in another shard
    func applyDeletion(of number: UInt32, isCounted: Bool = true) {
        guard let residency = leaderboards.removeValue(forKey: number) else { return }
        numbers.remove(residency.key)
        Components.didDelete(number, from: self)
        deadlines[number] = nil
        let size: LeaderboardSize
        switch residency {
        case .resident(let leaderboard):
            savepoint?.willDelete(leaderboard)
            checkpoints.pendingRetirements += leaderboard.stored?.all ?? []
            size = leaderboard.countedSize
            usage.residents.leave(leaderboard)
        case .stored(let stored):
            bookkeeping.storedCount -= 1
            size = stored.size
        }
        let account = usage.account(of: residency.key.project)
        if isCounted {
            account.countDeletion(of: residency.key, residency.kind)
        } else {
            account.count(residency.kind, -1)
        }
        if residency.kind.policy.counted != .nothing { account.count(LeaderboardSize(), insteadOf: size) }
        if residency.kind == .valueStore { account.scratch = ScratchSpace() }
        quotas.dropScratch(of: residency.key)
        recent.removeAll()
        isDirty = true
    }

    /// Whether a key's set has expired but still exists.
    func isExpired(_ key: LeaderboardKey, at now: Timestamp) -> Bool {
        numbers[key].map { deadlines.isOver($0, at: now) } ?? false
    }

    /// The leaderboard that a level or a draft belongs to, and goes with. Otherwise the key itself.
    func whole(of key: LeaderboardKey) -> LeaderboardKey {
        // By the id alone, because every release must replay a division alike.
        guard key.kind.policy.moved == .withOwner else { return key }
        if let deleted = DeletedLeaderboard(trashKey: key) { return deleted.key }
        return owner(namedBy: key)
    }

    func keeps(_ key: LeaderboardKey, after division: Division) -> Bool {
        division.inForce.shard(of: key) == id.number
    }

    func keeps(_ project: String, after division: Division) -> Bool {
        division.inForce.shard(Int(id.number), serves: project)
    }

    /// The key itself unless the shard has the leaderboard with which its id begins.
    func owner(namedBy key: LeaderboardKey) -> LeaderboardKey {
        let whole = LeaderboardKey(
            project: key.project, id: String(decoding: key.id.utf8.prefix { $0 != 1 }, as: UTF8.self))
        return contains(whole) ? whole : key
    }
}
