internal import Leaderboards
internal import NIOCore
internal import RedisProtocol
internal import ShardEngine

// Direct commands, which make up nearly all of the traffic: one key, parsed in place.
extension CommandRunner {
    /// How many members are looked up at once, so that their cache misses overlap.
    private static var groupSize: Int { Shard.entryRunCountMax }

    /// Runs commands in order until the record is full or `done` returns false. `done` is called after each command.
    mutating func run(
        _ commands: UnsafeBufferPointer<PipelineCommand>, of key: LeaderboardKey, in bytes: UnsafeRawBufferPointer,
        _ record: inout RecordBuilder, done: (ByteBuffer) -> Bool
    ) {
        var set = shard.sortedSet(key, at: now)
        if set == nil, shard.values.value(key, at: now) != nil {
            for _ in commands {
                reply.error(CommandError.wrongType)
                guard done(reply.buffer) else { return }
            }
            return
        }
        let (hasIntegers, isOff) = (set?.hasIntegers ?? false, set?.isOff ?? false)
        for start in stride(from: 0, to: commands.count, by: Self.groupSize) {
            let group = UnsafeBufferPointer(
                rebasing: commands[start..<min(start + Self.groupSize, commands.count)])
            if let set, let goesOn = addAll(group, to: set, bytes, &record, done: done) {
                guard goesOn else { return }
                continue
            }
            let goesOn = withUnsafeTemporaryAllocation(of: UInt32.self, capacity: group.count) { slots in
                lookUp(group, in: set, bytes, into: slots)
                for index in group.indices {
                    let known = slots[index] == SortedSet.noSlot ? nil : slots[index]
                    if isOff, !group[index].isDirectWrite {
                        reply.error(CommandError.rankingOff)
                    } else {
                        run(group[index], &set, key, bytes, known: known, hasIntegers: hasIntegers, &record)
                    }
                    guard done(reply.buffer), !record.isFull else { return false }
                }
                return true
            }
            guard goesOn else { return }
        }
    }

    /// Runs a group of `ZADD`s in one step, and returns whether more commands may run. Nil if they must run one by one.
    private mutating func addAll(
        _ commands: UnsafeBufferPointer<PipelineCommand>, to set: SortedSet, _ bytes: UnsafeRawBufferPointer,
        _ record: inout RecordBuilder, done: (ByteBuffer) -> Bool
    ) -> Bool? {
        guard commands.count > 1, commands.allSatisfy({ $0.kind == .add }) else { return nil }
        let run = withUnsafeTemporaryAllocation(of: SortedSet.Lookup.self, capacity: commands.count) { entries in
            for index in commands.indices { entries[index] = commands[index].entry }
            return shard.set(run: UnsafeBufferPointer(entries), in: bytes, of: set, into: &record)
        }
        guard run.count > 0 else { return nil }
        var goesOn = !record.isFull
        let start = reply.buffer.writerIndex
        let length = reply.integers(bits: run.added, count: run.count)
        var written = reply.buffer
        for count in 1...run.count {
            written.moveWriterIndex(to: start + count * length)
            if !done(written) { goesOn = false }
        }
        return goesOn
    }

    private func lookUp(
        _ commands: UnsafeBufferPointer<PipelineCommand>, in set: SortedSet?, _ bytes: UnsafeRawBufferPointer,
        into slots: UnsafeMutableBufferPointer<UInt32>
    ) {
        guard let set, commands.count > 1 else { return slots.initialize(repeating: SortedSet.noSlot) }
        withUnsafeTemporaryAllocation(of: SortedSet.Lookup.self, capacity: commands.count) { lookups in
            for index in commands.indices {
                let command = commands[index]
                lookups[index] = SortedSet.Lookup(
                    member: command.hasMember ? command.member.range : 0..<0,
                    newScore: command.kind == .add ? command.score : nil)
            }
            set.lookUp(UnsafeBufferPointer(lookups), in: bytes, into: slots)
        }
    }

    private mutating func run(
        _ command: PipelineCommand, _ set: inout SortedSet?, _ key: LeaderboardKey, _ bytes: UnsafeRawBufferPointer,
        known: UInt32?, hasIntegers: Bool, _ record: inout RecordBuilder
    ) {
        let member = UnsafeRawBufferPointer(rebasing: bytes[command.member.range])
        let cover = command.isDirectWrite ? nil : set?.hideMembers()
        defer { cover?.lift() }
        do throws(CommandError) {
            switch command.kind {
            case .add, .increment:
                try requireRoom(in: record)
                var score = ExactScore.double(command.score)
                if hasIntegers { score = try ExactScore(integer: command.score, bytes[command.scoreText], for: set!) }
                if command.kind == .add {
                    reply.integer(try enter(member, score, &set, key, known: known, &record) == .added ? 1 : 0)
                } else if !hasIntegers, let set,
                    let sum = shard.increment(member, known: known, by: command.score, in: set, into: &record)
                {
                    reply.double(sum)
                } else {
                    try increment(member, score, &set, key, known: known, &record)
                }
            case .score: writeScore(of: member, in: set, known: known)
            case .rank: writeRank(of: member, in: set, isReversed: command.isReversed, withScore: false, known: known)
            case .range: try range(command, of: set)
            case .count: reply.integer(set?.count ?? 0)
            case .value, .prepared, .answered: preconditionFailure("not a direct command on a sorted set")
            }
        } catch {
            reply.error(error)
        }
    }

    private mutating func range(_ command: PipelineCommand, of set: SortedSet?) throws(CommandError) {
        guard let set else { return reply.arrayHeader(0) }
        guard SortedSet.canKeep(first: command.first, last: command.last) else {
            return try writeRange(command, of: set)
        }
        let page = KeptPages.Key(
            first: command.first, last: command.last, isDescending: command.isReversed,
            format: UInt8(reply.version.rawValue) << 1 | (command.withScores ? 1 : 0))
        if let kept = set.keptPage(page) {
            reply.buffer.writeBytes(kept)
            return
        }
        let start = reply.buffer.writerIndex
        try writeRange(command, of: set)
        let written = reply.buffer.viewBytes(at: start, length: reply.buffer.writerIndex - start)
        if let written { set.keep(Array(written), as: page) }
    }

    private mutating func writeRange(_ command: PipelineCommand, of set: SortedSet) throws(CommandError) {
        let places = set.places(.ranks(start: command.first, stop: command.last), isReversed: command.isReversed)
        try write(places, of: set, descending: command.isReversed, withScores: command.withScores)
    }
}
