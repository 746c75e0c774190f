internal import Leaderboards
internal import ShardEngine
internal import ShardModel

// Reads what a key has in pages, and replaces it by such pages.
extension CommandRunner {
    /// How many members are read at once.
    private static var sliceCount: Int { 64 }
    /// What was staged and never completed goes after this long.
    private static var stagingTime: Duration { .seconds(3600) }

    /// Without fields.
    func outline(of key: LeaderboardKey) -> KeyContents {
        switch KeyItem(key, in: shard, at: now) {
        case .sortedSet(let set)?: KeyContents(kind: .sortedSet, count: set.count, deadline: set.deadline)
        case .value(let value)?:
            KeyContents(
                kind: .value(value.kind), count: value.kind == .string ? 1 : value.count, deadline: value.deadline)
        case nil: KeyContents()
        }
    }

    /// The page at a cursor, with a little more than `byteCount` bytes.
    func page(of key: LeaderboardKey, from cursor: Int, byteCount: Int) -> KeyContents {
        var page = outline(of: key)
        switch KeyItem(key, in: shard, at: now) {
        case .sortedSet(let set)?:
            let original = key.visible
            page.fill(from: cursor, byteCount: byteCount) { page, cursor in
                set.scan(from: UInt32(clamping: cursor), countMax: Self.sliceCount) { member, score in
                    let entry = ScoredMember(
                        member: Array(member), score: score, integer: set.longInteger(score, of: member))
                    add(entry, of: set, under: original, to: &page)
                }.map(Int.init)
            }
        case .value(let value)? where value.kind == .string: page.fields = [ValueField(value.string)]
        case .value(let value)?:
            page.fill(from: cursor, byteCount: byteCount) { page, cursor in
                value.scan(from: UInt32(clamping: cursor), countMax: Self.sliceCount / 4) { name, value in
                    page.fields.append(ValueField(Array(name), Array(value)))
                }.map(Int.init)
            }
        case nil: break
        }
        return page
    }

    /// The same for a range of a sorted set, which has no deadline.
    func page(of query: RangeQuery, from cursor: Int, byteCount: Int) -> KeyContents {
        guard let set = set(query.key) else { return outline(of: self.key(query.key)) }
        let (key, places) = (key(query.key), set.places(query))
        var page = KeyContents(kind: .sortedSet, count: places.count)
        page.fill(from: cursor, byteCount: byteCount) { page, cursor in
            for entry in set.members(places.dropFirst(cursor).prefix(Self.sliceCount)) {
                add(entry, of: set, under: key, to: &page)
            }
            return cursor + Self.sliceCount < places.count ? cursor + Self.sliceCount : nil
        }
        return page
    }

    /// Those of the members that a set or a sorted set has.
    func page(of key: LeaderboardKey, with members: [[UInt8]]) -> KeyContents {
        var page = outline(of: key)
        let source = shard.keyspace.source(key, at: now) ?? .nothing
        for member in members {
            guard let score = source.score(of: member) else { continue }
            if case .sortedSet(let set) = source {
                let integer = member.withUnsafeBytes { set.longInteger(score, of: $0) }
                add(ScoredMember(member: member, score: score, integer: integer), of: set, under: key, to: &page)
            } else {
                page.fields.append(ValueField(member))
            }
        }
        return page
    }

    private func add(_ entry: ScoredMember, of set: SortedSet, under key: LeaderboardKey, to page: inout KeyContents) {
        let causes = set.isPlain ? shard.adoptions.causes(of: entry.member, under: key) : []
        page.add(entry, isHidden: entry.member.withUnsafeBytes { set.hides($0) }, causes: causes)
    }

    // MARK: Writing

    /// Replaces what a key has with the last part. Until then the parts lie in a hidden key.
    func store(
        _ part: CrossingStep.Part, in key: LeaderboardKey, stagedAs staged: LeaderboardKey,
        _ record: inout RecordBuilder
    ) throws(CommandError) {
        try KeyItem(key, in: shard, at: now)?.requirePlain()
        if part.contents.kind == .sortedSet {
            for field in part.contents.fields { try requireLength(of: field.name, in: nil) }
        }
        let stagedSize = part.isFirst ? Holdings() : shard.quotas.scratchSize(of: staged)
        do { try requireRoom(for: part, in: key, after: stagedSize) } catch { throw CommandError(error) }
        let causes = try admit(part.causes, under: key, &record)
        let target = part.isFirst && part.isLast ? key : staged
        if part.isFirst {
            shard.values.remove(target, into: &record)
        } else if KeyItem(staged, in: shard, at: now) == nil {
            throw CommandError("TRYAGAIN the keys were flushed or lost while they were copied")
        }
        try put(part.contents, into: target, &record)
        if part.isLast {
            if target == staged { shard.keyspace.rename(staged, to: key, seed: seed, into: &record) }
            shard.adoptions.inherit(causes, under: key, into: &record)
            setDeadline(part.contents.deadline, ifAny: key, &record)
        } else if part.isFirst {
            setDeadline(now.advanced(by: Self.stagingTime), ifAny: staged, &record)
        }
    }

    /// Adds to what a key has, whatever the plan allows.
    func put(_ contents: KeyContents, into key: LeaderboardKey, _ record: inout RecordBuilder) throws(CommandError) {
        guard let first = contents.fields.first else { return }
        switch contents.kind {
        case .nothing: break
        case .value(.string):
            let offset = shard.values.value(key, at: now)?.string.count ?? 0
            shard.values.change(key, .patch(offset: offset, first.name), seed: seed, into: &record)
        case .value(let kind): shard.values.change(key, .putFields(kind, contents.fields), seed: seed, into: &record)
        case .sortedSet:
            try enter(contents.fields.lazy.map { ($0.name, KeyContents.score(of: $0)) }, into: key, &record)
        }
    }

    /// Requires room for this part and the staged ones, less what the key has now.
    private func requireRoom(for part: CrossingStep.Part, in key: LeaderboardKey, after staged: Holdings)
        throws(Refusal)
    {
        let contents = part.contents
        if contents.fields.isEmpty { return }
        let byteCount = contents.fields.byteCount
        guard contents.kind == .sortedSet else {
            let old = KeyItem(key, in: shard, at: now)?.byteCount ?? 0
            return try shard.values.requireRoom(
                forValue: key, growingBy: part.isMoved ? 0 : staged.storedBytes + byteCount - old)
        }
        try shard.requireRoomForLeaderboard(in: key.project)
        if part.isMoved { return }
        try shard.quotas.requireBudget(
            toReplace: shard.sortedSet(key, at: now), withMembers: contents.fields.count,
            nameByteCount: contents.fields.reduce(0) { $0 + $1.name.count }, of: key, staged: staged)
    }

    func setDeadline(_ deadline: Timestamp?, ifAny key: LeaderboardKey, _ record: inout RecordBuilder) {
        guard let item = KeyItem(key, in: shard, at: now), item.deadline != deadline else { return }
        setDeadline(deadline, of: key, item, &record)
    }
}

extension KeyContents {
    /// - Parameter slice: adds the fields at a cursor, and returns the next one
    fileprivate mutating func fill(from cursor: Int, byteCount: Int, _ slice: (inout KeyContents, Int) -> Int?) {
        var (cursor, filled) = (Optional(cursor), 0)
        while let from = cursor, filled < byteCount {
            let before = fields.count
            cursor = slice(&self, from)
            filled += fields[before...].reduce(0) { $0 + self.byteCount(of: $1) }
        }
        next = cursor
    }
}
