internal import NIOCore
internal import RedisProtocol
internal import ShardEngine

// Popping, random members and scans: ZPOPMIN, ZPOPMAX, ZMPOP, BZ…, ZRANDMEMBER, ZSCAN.
extension CommandRunner {
    mutating func pop(
        _ name: Argument, _ side: PopSide, count: Int?, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let popped = try take(name, side, count ?? 1, &record)
        // Without a count, the reply is a flat pair in both protocol versions.
        write(popped, withScores: true, nested: count == nil ? false : nil)
    }

    mutating func popFirst(
        _ names: ArgumentList, _ side: PopSide, count: Int, _ record: inout RecordBuilder
    ) throws(CommandError) {
        for name in names {
            let popped = try take(name, side, count, &record)
            if popped.isEmpty { continue }
            reply.arrayHeader(2)
            reply.bulk(name.unqualified)
            return write(popped, withScores: true, nested: true)
        }
        reply.nullArray()
    }

    /// Doesn't block: see `BlockedPop`.
    mutating func blockingPop(
        _ names: ArgumentList, _ side: PopSide, _ record: inout RecordBuilder
    ) throws(CommandError) {
        for name in names {
            guard let entry = try take(name, side, 1, &record).first else { continue }
            reply.arrayHeader(3)
            reply.bulk(name.unqualified)
            reply.bulk(entry.member)
            return reply.double(entry.score)
        }
        reply.nullArray()
    }

    private func take(
        _ name: Argument, _ side: PopSide, _ count: Int, _ record: inout RecordBuilder
    ) throws(CommandError) -> [ScoredMember] {
        try requireNoValue(key(name))
        guard let set = set(name) else { return [] }
        if set.isOff { throw .rankingOff }
        let wanted = min(count, set.count)
        try requireReplyRoom(entries: wanted)
        let places = side == .min ? 0..<wanted : (set.count - wanted)..<set.count
        let found = set.members(places, descending: side == .max)
        try requireReplyRoom(for: found)
        try remove(places, from: set, &record)
        return found
    }

    // MARK: Drawing

    mutating func randomMember(_ name: Argument) {
        guard let set = set(name), let place = (0..<set.count).randomElement() else { return reply.null() }
        reply.bulk(set.members(place..<(place + 1))[0].member)
    }

    mutating func randomMembers(_ name: Argument, _ count: Int, withScores: Bool) throws(CommandError) {
        // Unlike a sorted set, a leaderboard exists without visible entries.
        guard let set = set(name), set.count > 0, count != 0 else { return reply.arrayHeader(0) }
        guard count >= -Self.drawnMax else {
            throw .replyTooLarge(entryCountMax: min(Self.drawnMax, replyEntryCountMax))
        }
        try requireReplyRoom(entries: count < 0 ? -count : min(count, set.count))
        var places: [Int]
        if count < 0 {
            // With repetitions.
            places = (0 ..< -count).map { _ in Int.random(in: 0..<set.count) }
        } else if count >= set.count {
            places = Array(0..<set.count)
        } else {
            places = Self.sample(count, of: set.count)
        }
        var (drawn, byteCount) = ([ScoredMember](), 0)
        // Many draws from a small set share its entries.
        let all = places.count >= set.count ? set.members(0..<set.count) : nil
        for place in places {
            drawn.append(all?[place] ?? set.members(place..<(place + 1))[0])
            byteCount += drawn[drawn.count - 1].member.count
            try requireReplyRoom(bytes: byteCount)
        }
        write(drawn, withScores: withScores)
    }

    /// Maximum number of draws with repetition, whose cost no stored data limits.
    private static var drawnMax: Int { 1 << 20 }

    /// Distinct numbers below `bound`, by Floyd's algorithm.
    private static func sample(_ count: Int, of bound: Int) -> [Int] {
        var chosen: Set<Int> = []
        for upper in (bound - count)..<bound {
            let number = Int.random(in: 0...upper)
            chosen.insert(chosen.contains(number) ? upper : number)
        }
        return chosen.shuffled()
    }

    // MARK: Walking

    mutating func scan(
        _ name: Argument, _ cursor: UInt64, _ options: Result<ScanOptions, CommandError>
    ) throws(CommandError) {
        var found: [ScoredMember] = []
        var next: UInt32 = 0
        if let set = set(name) {
            var page = ScanPage(try options.get(), countMax: replyEntryCountMax, byteCountMax: replyByteCountMax)
            next = try page.fill(from: cursor) { page, cursor, count in
                set.scan(from: cursor, countMax: count) { member, score in
                    guard page.takes(member) else { return }
                    found.append(
                        ScoredMember(member: Array(member), score: score, integer: set.longInteger(score, of: member)))
                }
            }
        }
        reply.arrayHeader(2)
        reply.bulk(String(next))
        reply.arrayHeader(found.count * 2)
        for entry in found {
            reply.bulk(entry.member)
            // Scores are bulk strings here in both protocol versions.
            let version = reply.version
            reply.version = .v2
            write(entry.score, or: entry.integer)
            reply.version = version
        }
    }
}
