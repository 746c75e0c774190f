import Leaderboards
import RankTrees
package import ShardModel

/// The patterns of a project. Each shard is told separately, and repeating it changes nothing.
package struct Adoptions {
    let shard: Shard

    package func adoptions(of project: String) -> [SetAdoption] { shard.usage[project]?.adoptions.patterns ?? [] }

    func isAdopted(_ key: LeaderboardKey) -> Bool { adoptions(of: key.project).adoption(of: key.id) != nil }

    /// Adds a pattern, or replaces its order and rules.
    package func adopt(_ adoption: SetAdoption, in project: String, into record: inout RecordBuilder) throws(Refusal) {
        let all = adoptions(of: project)
        if all.contains(adoption) { return }
        guard all.count(where: { $0.pattern != adoption.pattern }) < SetAdoption.countMax else {
            throw .limitReached(what: "adopted patterns of a project", limit: SetAdoption.countMax)
        }
        carryOut(.adopt(project: project, adoption), into: &record)
    }

    package func release(_ pattern: String, in project: String, into record: inout RecordBuilder) {
        guard adoptions(of: project).contains(where: { $0.pattern == pattern }) else { return }
        carryOut(.release(project: project, pattern: pattern), into: &record)
    }

    func carryOut(_ operation: AdoptionOperation, into record: inout RecordBuilder) {
        apply(shard.log(operation, into: &record))
    }

    func apply(_ operation: AdoptionOperation) {
        let account = shard.account(of: operation.project)
        shard.savepoint?.willChange(account) {
            let saved = account.adoptions
            return { account.replaceAdoptions(saved) }
        }
        account.adoptions.apply(operation)
        shard.isDirty = true
        switch operation {
        case .moderate(let key, let player) where player.user.isPlayer:
            if let set = shard.inMemory(key), set.isPlainSet {
                player.user.withUnsafeBytes { noteHiding(of: $0, in: set) }
            }
        case .moderate(let key, _), .inherit(let key, _), .disinherit(let key, _):
            shard.inMemory(key)?.awake?.allTime.states.overlay?.invalidate()
        case .adopt, .release, .forget, .purge, .prune: account.states.overlayVersion += 1
        }
    }

    /// Call it when a player may have been hidden or shown in a plain set.
    func noteHiding(of user: UnsafeRawBufferPointer, in set: Leaderboard) {
        shard.savepoint?.willMarkChanged(set)
        set.lastChange = shard.recordInTheMaking
        guard let (members, board) = set.awake, let slot = members.table.find(user) else { return }
        board.noteChangeInOverlay(of: slot)
    }

    /// Drops the bans and reviews of keys that have gone to another shard.
    func forgetCases(where hasLeft: (LeaderboardKey) -> Bool) {
        for key in shard.usage.all.flatMap(\.adoptions.cases.keys) where hasLeft(key) { apply(.forget(key)) }
    }

    // MARK: Events

    /// Whether the record can take a member's entry, reviews and events, which no command has reserved room for.
    func hasRoomForEvents(in record: borrowing RecordBuilder) -> Bool {
        record.byteCount < shard.settings.records.byteCountMax / 16 * 15
    }

    /// Does nothing unless the key is adopted. Precondition: it isn't that of a leaderboard with a definition.
    func announce(_ event: SetEvent, of key: LeaderboardKey, _ record: inout RecordBuilder) {
        guard isAdopted(key), hasRoomForEvents(in: record) else { return }
        shard.begin(.setEvent, in: &record)
        record.writer.writeKey(key)
        event.write(to: &record.writer)
    }

    /// Call it before a key's plain set is deleted. An unadopted key may next be the scratch space for another set.
    func noteDeletion(of key: LeaderboardKey, _ record: inout RecordBuilder) {
        watchLeader(of: key, at: record.time)
        if isAdopted(key) { announce(.deleted, of: key, &record) } else { disinherit(key, into: &record) }
    }
}

extension Shard {
    package var adoptions: Adoptions { Adoptions(shard: self) }
}
