internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

// Commands on whole keys. The session runs those that concern all keys of a project (KEYS, SCAN, FLUSHALL, RANDOMKEY).
extension CommandRunner {
    mutating func run(_ command: KeyspaceCommand, _ record: inout RecordBuilder) throws(CommandError) {
        switch command {
        case .delete(let names): try delete(names, &record)
        case .exists(let names): reply.integer(names.count { item($0) != nil })
        case .type(let name): reply.simpleString(item(name)?.type ?? "none")
        case .rename(let name, let new, let onlyIfFree): try rename(name, to: new, onlyIfFree: onlyIfFree, &record)
        case .copy(let name, let target, _, let replaces):
            if name.elementsEqual(target) { throw .sameObject }
            guard let item = item(name), replaces || self.item(target) == nil else { return reply.integer(0) }
            try copy(name, item, to: target, isMoved: false, &record)
            reply.integer(1)
        case .expire(let name, let expiry, let conditions): try expire(name, expiry, when: conditions, &record)
        case .timeToLive(let name, let unit): writeDeadline(of: name, in: unit, since: now.milliseconds)
        case .expireTime(let name, let unit): writeDeadline(of: name, in: unit, since: 0)
        case .persist(let name): persist(name, &record)
        case .object(let query, let name): try inspect(query, name)
        case .memoryUsage(let name):
            if let item = item(name) { reply.integer(name.count + item.byteCount) } else { reply.null() }
        case .help(let name): reply.help(on: name.definition)
        case .keys, .scan, .flush, .randomKey: preconditionFailure("the session runs these commands")
        }
    }

    private mutating func delete(_ names: ArgumentList, _ record: inout RecordBuilder) throws(CommandError) {
        var (byteCount, setCount) = (0, 0)
        for name in names {
            guard let item = item(name) else { continue }
            try item.requirePlain()
            if case .value = item { byteCount += key(name).id.utf8.count + 12 } else { setCount += 1 }
            if case .sortedSet(let set) = item, set.isAdopted { byteCount += project.utf8.count + name.count + 12 }
        }
        try requireRoom(forMembersOf: byteCount, count: 0)
        // A sorted set takes only a tag and its number, so it may use what is left of the record beyond the command's share.
        let room = shard.settings.records
        guard record.byteCount + byteCount + 6 * setCount <= room.byteCountMax / 16 * 15 else {
            throw .tooMuchAtOnce(room.commandByteCountMax)
        }
        var count = 0
        for name in names {
            guard let item = item(name) else { continue }
            delete(name, item, &record)
            count += 1
        }
        reply.integer(count)
    }

    private mutating func rename(
        _ name: Argument, to new: Argument, onlyIfFree: Bool, _ record: inout RecordBuilder
    ) throws(CommandError) {
        guard let item = item(name) else { throw .noSuchKey }
        try item.requirePlain()
        let old = self.item(new)
        if onlyIfFree, old != nil { return reply.integer(0) }
        if name.elementsEqual(new) {
            // Nothing changes.
        } else if item.isValue || isWorkedOut(membersOf: item.byteCount, count: 0) {
            try old?.requirePlain()
            try requireNumber(toRename: item)
            let causes = try admit(
                shard.adoptions.causes(from: key(name), isStore: false, at: now), under: key(new), &record)
            shard.keyspace.rename(key(name), to: key(new), seed: seed, into: &record)
            shard.adoptions.inherit(causes, under: key(new), into: &record)
        } else {
            try copy(name, item, to: new, isMoved: true, &record)
            delete(name, item, &record)
        }
        if !name.elementsEqual(new) { shard.adoptions.disinherit(key(name), into: &record) }
        if onlyIfFree { reply.integer(1) } else { reply.ok() }
    }

    /// The copy expires together with the original.
    private func copy(
        _ name: Argument, _ item: KeyItem, to target: Argument, isMoved: Bool, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let id = key(name).id
        switch item {
        case .sortedSet(let set):
            if set.isOff { throw .rankingOff }
            let all = 0..<set.count
            let causes = shard.adoptions.causes(from: key(name), isStore: false, at: now)
            try replace(
                target, with: set.members(all), madeBy: .range(of: id, all), inheriting: causes, isMoved: isMoved,
                &record)
        case .value(let value): try replace(target, with: value.making, madeBy: .value(of: id), &record)
        }
        if let deadline = item.deadline, let copy = self.item(target) {
            setDeadline(deadline, of: key(target), copy, &record)
        }
    }

    func admit(_ causes: [HidingCause], under key: LeaderboardKey, _ record: inout RecordBuilder) throws(CommandError)
        -> [HidingCause]
    {
        do throws(Refusal) { return try shard.adoptions.admit(causes, under: key, into: &record) } catch {
            throw CommandError(error)
        }
    }

    /// A sorted set gets a new number with its new name.
    func requireNumber(toRename item: KeyItem) throws(CommandError) {
        if item.isValue { return }
        do throws(Refusal) { try shard.requireUnusedNumber() } catch { throw CommandError(error) }
    }

    private mutating func inspect(_ query: ObjectQuery, _ name: Argument) throws(CommandError) {
        guard let item = item(name) else { return reply.null() }
        switch query {
        case .encoding: reply.bulk(item.encoding)
        case .refcount: reply.integer(1)
        case .idletime: reply.integer(0)
        case .freq: throw .frequencyNotTracked
        }
    }
}

extension CommandError {
    static let noSuchKey = CommandError("ERR no such key")
    static let sameObject = CommandError("ERR source and destination objects are the same")
}
