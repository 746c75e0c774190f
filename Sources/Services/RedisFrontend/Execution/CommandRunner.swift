internal import Leaderboards
internal import NIOCore
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

/// Runs commands in one step on the shard that has their keys, and writes their replies.
///
/// For a leaderboard with a definition, its rules decide how an entry changes. Redis commands never replace, rename or
/// delete it.
struct CommandRunner {
    let shard: Shard
    /// The time of the record. Sets that have expired by then don't exist.
    let now: Timestamp
    let project: String
    /// Random, for the hash seeds of new sets.
    let seed: UInt64
    var reply = ReplyWriter()
    let replyByteCountMax: Int
    /// On the scratch shard of a crossing: the sizes of the sets that it has parts of.
    var sourceCounts: [LeaderboardKey: Int] = [:]
    /// The CPU time that its scripts have used.
    var scriptTime = Duration.zero
    var scriptCount = 0
    /// Nil for `ScriptTimer.stepLimit`.
    var scriptTimeMax: Duration?
    /// Whether a script was stopped at `scriptTimeMax`.
    var hasSlowScript = false
    /// Makes the next SPOP repeatable.
    var drawSeed: UInt64?
    /// The first undeclared key that stopped a script, because it was on disk or held.
    var missingKey: LeaderboardKey?
    /// The attempt at a crossing that the commands belong to.
    var holder: UInt64?

    /// Runs a command and returns its reply. Precondition: the keys are in this shard and in memory.
    mutating func reply(to command: DataCommand, _ record: inout RecordBuilder) -> ByteBuffer {
        reply.buffer = ByteBuffer()
        run(command, &record)
        return reply.buffer
    }

    /// Runs a command and appends its reply, which may be an error.
    mutating func run(_ command: DataCommand, _ record: inout RecordBuilder) {
        do throws(CommandError) {
            try runOrThrow(command, &record)
        } catch {
            reply.error(error)
        }
    }

    /// Throws if the record that the command would go into is full.
    func requireRoom(in record: borrowing RecordBuilder) throws(CommandError) {
        guard !record.isFull else { throw .recordIsFull }
    }

    /// Every read of a key's entries calls this first, except for direct commands.
    func requireOn(_ key: LeaderboardKey) throws(CommandError) {
        if shard.sortedSet(key, at: now)?.isOff == true { throw .rankingOff }
    }

    /// Maximum number of entries in a reply, whatever the length of their names.
    var replyEntryCountMax: Int { replyByteCountMax / 64 }

    func requireReplyRoom(entries count: Int) throws(CommandError) {
        guard count <= replyEntryCountMax else { throw .replyTooLarge(entryCountMax: replyEntryCountMax) }
    }

    /// Members of ordinary length count as entries, and longer ones by their bytes too.
    func requireReplyRoom(for entries: [ScoredMember]) throws(CommandError) {
        try requireReplyRoom(entries: entries.count)
        let lengths = entries.lazy.map(\.member.count).filter { $0 > LeaderboardDefinition.userByteCountMax }
        try requireReplyRoom(bytes: lengths.reduce(0, +))
    }

    mutating func runOrThrow(
        _ command: DataCommand, _ record: inout RecordBuilder
    ) throws(CommandError) {
        try requireRoom(in: record)
        if let name = command.sortedSetKey {
            let key = key(name)
            try requireNoValue(key)
            if command.readsSortedSet { try requireOn(key) }
        }
        shard.adoptions.beginChange()
        defer { shard.adoptions.endChange(into: &record) }
        let cover = command.rankingKey.flatMap { set($0)?.hideMembers() }
        defer { cover?.lift() }
        switch command {
        case .add(let add): try self.add(add, &record)
        case .increment(let key, let entry): try increment(self.key(key), entry, &record)
        case .remove(let key, let members): try remove(key, members, &record)
        case .score(let key, let member): member.withBytes { writeScore(of: $0, in: set(key)) }
        case .scores(let key, let members): scores(key, members)
        case .count(let key): reply.integer(set(key)?.count ?? 0)
        case .countRange(let key, let range): reply.integer(set(key)?.places(range, isReversed: false).count ?? 0)
        case .rank(let key, let member, let isReversed, let withScore):
            member.withBytes { writeRank(of: $0, in: set(key), isReversed: isReversed, withScore: withScore) }
        case .range(let query): try range(query)
        case .storeRange(let destination, let query): try storeRange(query, in: destination, &record)
        case .removeRange(let key, let selection): try removeRange(key, selection, &record)
        case .pop(let key, let side, let count): try pop(key, side, count: count, &record)
        case .popFirst(let keys, let side, let count): try popFirst(keys, side, count: count, &record)
        case .blockingPop(let keys, let side, _): try blockingPop(keys, side, &record)
        case .blockingPopFirst(let keys, let side, let count, _): try popFirst(keys, side, count: count, &record)
        case .randomMember(let key): randomMember(key)
        case .randomMembers(let key, let count, let withScores): try randomMembers(key, count, withScores: withScores)
        case .scan(let key, let cursor, let options): try scan(key, cursor, options)
        case .combine(let combination): try combine(combination)
        case .storeCombination(let destination, let combination): try store(combination, in: destination, &record)
        case .countIntersection(let combination): try countIntersection(combination)
        case .keyspace(let command): try run(command, &record)
        case .value(let command): try run(command, &record)
        case .script(let call): run(call, &record)
        }
    }

    /// Throws if the changes might not fit in a record.
    ///
    /// - Parameter isPlain: false for a leaderboard with a definition, whose outcomes take more space
    func requireRoom(forMembersOf bytes: Int, count: Int, isPlain: Bool = true) throws(CommandError) {
        let byteCountMax = shard.settings.records.commandByteCountMax
        guard bytes + count * (isPlain ? 32 : 1024) <= byteCountMax else { throw .tooMuchAtOnce(byteCountMax) }
    }

    /// Whether the log gets how such changes are worked out, instead of each one.
    func isWorkedOut(membersOf bytes: Int, count: Int) -> Bool {
        bytes + count * 32 > 16 << 10
    }

    /// A removed member is written once, and once more for each of the leaderboard's parts that has them.
    func requireRoom(toRemove members: some Sequence<Argument>, _ parts: SetLevels?) throws(CommandError) {
        var (bytes, count) = (96 * (parts?.laggingSeasonCount ?? 0), 0)
        for member in members {
            let copies = 1 + (parts.map { parts in member.withUnsafeBytes { parts.count(with: $0) } } ?? 0)
            bytes += copies * member.count
            count += copies
        }
        try requireRoom(forMembersOf: bytes, count: count)
    }

    func key(_ name: Argument) -> LeaderboardKey { LeaderboardKey(project: project, name: name) }

    func set(_ name: Argument) -> SortedSet? { shard.sortedSet(key(name), at: now) }
}

extension CommandRunner {
    /// Writes entries as an array.
    mutating func write(_ entries: [ScoredMember], withScores: Bool, nested: Bool? = nil) {
        // Version 3 of the protocol has pairs where version 2 has a flat list.
        let areNested = withScores && (nested ?? (reply.version == .v3))
        reply.arrayHeader(withScores && !areNested ? entries.count * 2 : entries.count)
        for entry in entries {
            if areNested { reply.arrayHeader(2) }
            reply.bulk(entry.member)
            if withScores { write(entry.score, or: entry.integer) }
        }
    }

    /// Writes the exact integer if there is one, and the double otherwise.
    mutating func write(_ score: Double, or integer: Int64?) {
        if let integer { reply.integerScore(integer) } else { reply.double(score) }
    }
}

extension CommandError {
    /// Why the shard refused the command.
    init(_ refusal: Refusal) {
        switch refusal {
        case .unknownUser: self = .memberLength
        case .leaderboardExists: self = .isLeaderboard
        case .score(.type): self.init("ERR the leaderboard's column doesn't accept this number")
        case .score(.bounds): self.init("ERR the score is outside the bounds of the leaderboard's column")
        case .score(.overflow): self.init("ERR the sum is out of range for the leaderboard's column")
        case .score(.columnCount): self.init("ERR the leaderboard has several columns: submit scores over HTTP")
        case .planLimit(let what, let limit):
            self.init("LIMIT the project's plan allows at most \(limit) \(what): delete some, or get a larger plan")
        case .limitReached(let what, let limit): self.init("ERR limit of \(limit) reached: \(what)")
        case .seasonClosed(let window, let season): self.init("ERR season \(season) of \(window) is closed")
        case .objection(.olderNodes): self.init("ERR this is possible after all nodes have been upgraded")
        case .objection(.busy): self.init("TRYAGAIN an atomic submission for this member is under way")
        case .objection(.buildRefused):
            self.init("ERR the leaderboard needs the build of each score: submit scores over HTTP")
        default: self.init("ERR refused: \(refusal)")
        }
    }

    static let recordIsFull = CommandError("BUSY too many changes at once: try again, or send fewer commands together")
    static func replyTooLarge(entryCountMax max: Int) -> CommandError {
        CommandError("ERR the reply would have more than \(max) entries, the maximum: request a smaller range")
    }
    static func tooMuchAtOnce(_ byteCountMax: Int) -> CommandError {
        CommandError("ERR one command can change at most \(byteCountMax) bytes of members or values: split it")
    }
    static let memberLength = CommandError("ERR a member has at most 65536 bytes, and 1 to 255 in a leaderboard")
    static let notNumber = CommandError("ERR resulting score is not a number (NaN)")
    static let isLeaderboard = CommandError(
        "ERR the key is a leaderboard with a definition: it can only be changed or deleted over HTTP")
    static let rankingOff = CommandError(
        "ERR the leaderboard's all-time ranking is turned off (rankings_off): read its other rankings over HTTP")
    static let needsSum = CommandError("ERR only a leaderboard with the operator sum can be incremented")
}
