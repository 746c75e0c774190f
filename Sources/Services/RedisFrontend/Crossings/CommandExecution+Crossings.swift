internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

// A shard's side of crossings.
extension CommandExecution {
    /// - Parameter deadline: for a step of another node. After it, that node must ask again for a hold. Otherwise each waiting
    ///   client of a dead node would in turn block the keys for a whole term
    func carryOut(_ step: CrossingStep, holdingBefore deadline: ContinuousClock.Instant? = nil)
        async throws(ServiceError) -> CrossingAnswer
    {
        var (commands, version) = ([PreparedCommand](), ProtocolVersion.v2)
        switch step.action {
        case .run(let request, _), .runPart(let request, _), .commit(let request, _), .admit(let request, _),
            .trial(let request),
            .read(.range(let request), _, _):
            (commands, version) = (try request.prepared(configuration), request.version)
        default: break
        }
        let work = StepWork(on: step.keys, changing: step.isChanging(commands)) {
            [commands, version, configuration] shard, record, seed -> (CrossingAnswer, hasFreedLeaders: Bool)? in
            if case .hold = step.action, let deadline, deadline <= .now { return nil }
            let runner = CommandRunner(
                shard: shard, now: record.time, project: step.keys[0].project, seed: seed,
                reply: ReplyWriter(version: version),
                replyByteCountMax: configuration.replyByteCountMax, holder: step.holder)
            var visit = CrossingVisit(
                step: step, commands: commands, runner: runner, allowance: configuration.replyAllowance)
            return (visit.carryOut(&record), !step.released.isEmpty && shard.adoptions.hasFreedLeaders)
        }
        (work.holder, work.endsHoldersWait) = (step.holder, step.action == .release)
        switch step.action {
        case .hold(_, let isCareful): work.waitsForLog = isCareful
        case .release, .renew: (work.waitsForLog, work.usesKeys) = (false, false)
        case .intend, .dropIntent, .dropFootprints, .skip, .intendPart, .renewIntent, .unlock, .survey:
            work.usesKeys = false
        case .trial: work.waitsForLog = commands.isEmpty
        case .admit: work.waitsForLog = false
        case .run, .runPart, .read, .store, .setAside, .putBack, .dropAside, .commit, .lock: break
        }
        work.hiddenKeys = step.hiddenKey.map { [$0] } ?? []
        guard let (answer, hasFreedLeaders) = try await work.result(from: service) else {
            throw .unavailable("the keys are in use", retryAfter: 1)
        }
        if hasFreedLeaders { await announceLeaders(beside: step.keys[0]) }
        return answer
    }

    /// A step of its own, because a release must work even if the shard refuses writes. After a failure, the shard's next
    /// crossing does it.
    private func announceLeaders(beside key: LeaderboardKey) async {
        while true {
            let work = StepWork(on: [key], changing: true) { shard, record, _ in
                shard.adoptions.announceFreedLeaders(into: &record)
                return shard.adoptions.hasFreedLeaders
            }
            work.usesKeys = false
            guard (try? await work.result(from: service)) == true else { return }
        }
    }
}

extension CrossingStep {
    fileprivate func isChanging(_ commands: [PreparedCommand]) -> Bool {
        switch action {
        case .hold, .read, .release, .renew, .admit, .survey: false
        case .run(_, let numbers), .runPart(_, let numbers):
            commands.contains { $0.isWrite } || numbers.contains { $0 != nil }
        case .intend, .store, .setAside, .putBack, .dropAside, .dropIntent, .dropFootprints, .skip: true
        case .intendPart, .renewIntent, .commit, .lock, .unlock: true
        case .trial: commands.contains { $0.isWrite }
        }
    }

    /// Whether the attempt can and must go back if its keys were free in between. It can't while other shards run their
    /// commands.
    fileprivate func needsHold(_ commands: [PreparedCommand]) -> Bool {
        switch action {
        case .read(.aside, _, _): false
        case .read, .trial, .lock: true
        case .store(let part, _): !part.isMoved
        case .run(_, let numbers), .commit(_, let numbers):
            commands.contains { $0.isWrite } && numbers.allSatisfy { $0 == nil }
        default: false
        }
    }

    /// Where the action keeps contents that nobody is to see.
    fileprivate var hiddenKey: LeaderboardKey? {
        switch action {
        case .store: keys[0].hidden(.staged, holder)
        case .setAside(let number), .putBack(let number), .dropAside(let number), .read(.aside(let number), _, _):
            keys[0].hidden(.leaving, crossing &+ UInt64(number))
        default: nil
        }
    }
}

/// A step at its shard.
private struct CrossingVisit {
    let step: CrossingStep
    let commands: [PreparedCommand]
    var runner: CommandRunner
    let allowance: ReplyAllowance
    var answer = CrossingAnswer()

    /// Enough to tell numbers, nothing, errors and entries from each other.
    private static let keptByteCountMax = 8
    /// What was set aside goes after this long, if a flush has taken the intent. Its own deadline is in the footprint.
    private static let asideTime = Duration.seconds(7 * 24 * 3600)

    private var shard: Shard { runner.shard }
    private var key: LeaderboardKey { step.keys[0] }

    mutating func carryOut(_ record: inout RecordBuilder) -> CrossingAnswer {
        shard.adoptions.beginChange()
        defer { shard.adoptions.endChange(into: &record) }
        answer.isHoldLost = step.needsHold(commands) && !step.keys.allSatisfy { shard.holds.has($0, for: step.holder) }
        do throws(CommandError) { if !answer.isHoldLost { try act(&record) } } catch {
            answer.replies = CommandReplies([ByteBuffer(error)])
        }
        shard.holds.release(step.released, of: step.holder)
        return answer
    }

    private mutating func act(_ record: inout RecordBuilder) throws(CommandError) {
        let (hidden, seed) = (step.hiddenKey ?? key, runner.seed)
        switch step.action {
        case .intend(let bytes):
            shard.transactions.noteIntent(bytes, of: step.crossing, beside: key, seed: seed, into: &record)
        case .hold(let watched, let isCareful): hold(unlessChanged: watched, isCareful: isCareful)
        case .run(_, let numbers): try run(numbers, &record)
        case .runPart(_, let numbers): try run(numbers, mayStop: true, &record)
        case .admit where commands.first?.name == .mset: try admitStrings()
        case .admit(_, let fate): try admit(after: fate)
        case .commit(_, let numbers):
            try shard.quotas.withoutLimits(on: key) { () throws(CommandError) in try run(numbers, &record) }
            for key in step.released { shard.transactions.unlock(key, of: step.crossing, into: &record) }
        case .lock: for key in step.keys { shard.transactions.lock(key, for: step.crossing, seed: seed, into: &record) }
        case .unlock: for key in step.keys { shard.transactions.unlock(key, of: step.crossing, into: &record) }
        case .survey:
            shard.holds.revoke(step.keys, from: step.crossing)
            answer.hasChanged = !step.keys.allSatisfy { shard.transactions.isLocked($0, for: step.crossing) }
            reportProgress()
        case .intendPart(let bytes, let index, let isLast):
            let isNoted = shard.transactions.noteIntent(
                part: bytes, index: index, isLast: isLast, of: step.crossing, beside: key, seed: seed, into: &record)
            if !isNoted { throw .intentLost }
        case .renewIntent: shard.transactions.renewIntent(of: step.crossing, beside: key, into: &record)
        case .read(let scope, let cursor, let byteCount):
            answer.contents = read(scope, of: hidden, from: cursor, byteCount: byteCount)
            try runner.requireOn(hidden)
        case .store(let part, let number):
            once(number, isComplete: part.isLast, &record) { runner, record throws(CommandError) in
                try runner.store(part, in: hidden.visible, stagedAs: hidden, &record)
                return []
            }
            if answer.isRepeated || answer.replies.count > 0 { shard.values.remove(hidden, into: &record) }
        case .setAside(let number):
            once(number, &record) { runner, record throws(CommandError) in
                guard let item = KeyItem(hidden.visible, in: runner.shard, at: runner.now) else { throw .noSuchKey }
                try item.requirePlain()
                try runner.requireNumber(toRename: item)
                let deadline = item.deadline
                runner.shard.keyspace.rename(hidden.visible, to: hidden, seed: seed, into: &record)
                runner.setDeadline(runner.now.advanced(by: Self.asideTime), ifAny: hidden, &record)
                return deadline.map { Array(":\($0.milliseconds)\r\n".utf8) } ?? []
            }
        case .putBack(let number):
            guard KeyItem(hidden, in: shard, at: runner.now) != nil else { return }
            try KeyItem(key, in: shard, at: runner.now)?.requirePlain()
            shard.keyspace.rename(hidden, to: key, seed: seed, into: &record)
            runner.setDeadline(deadline(setAsideAt: number), ifAny: key, &record)
        case .dropAside:
            // If the step is repeated, the key may have another set.
            if !shard.contains(key) { shard.adoptions.disinherit(key, into: &record) }
            shard.values.remove(hidden, into: &record)
        case .dropIntent:
            answer.hasIntent = shard.transactions.dropIntent(of: step.crossing, beside: key, into: &record)
        case .dropFootprints:
            // Any others expire.
            for key in step.keys where !record.isFull {
                shard.values.remove(key.hidden(.footprint, step.crossing), into: &record)
            }
        case .skip(let number): once(number, &record) { _, _ in [] }
        case .renew: shard.holds.renew(step.holder)
        case .trial: answer.replies = CommandReplies(runner.tryOut(commands, &record))
        case .release: break
        }
    }

    private func admit(after fate: SetFate) throws(CommandError) {
        for case .add(let add) in commands.map(\.command) {
            guard runner.set(add.key)?.isPlain ?? true else {
                throw .tooMuchAtOnce(shard.settings.records.commandByteCountMax)
            }
            let members = add.entries.map(\.member)
            for member in members { try runner.requireLength(of: member, in: nil) }
            guard add.mayTouch(existing: false) else { continue }
            // The reservation ends with the hold, which a new owner lacks.
            shard.holds.take([key], for: step.holder)
            do throws(Refusal) { try shard.quotas.reserve(for: members, of: key, fate, at: runner.now) } catch {
                // At once, so that a competing ZADD gets the room.
                shard.holds.release([key], of: step.holder)
                throw CommandError(error)
            }
        }
    }

    private mutating func admitStrings() throws(CommandError) {
        var growth: [LeaderboardKey: Int] = [:]
        for piece in commands where piece.arguments.count == 3 {
            let name = piece.arguments[1]
            growth[piece.keys[0]] = try runner.requireRoom(toSet: name, runner.item(name), to: piece.arguments[2])
        }
        let (room, limit) = shard.quotas.reserve(growth, in: key.project, for: step.holder)
        answer.replies = CommandReplies([growth.values.reduce(0, +), room, limit].map(ByteBuffer.init(replying:)))
    }

    private mutating func hold(unlessChanged watched: [LeaderboardKey: SetFingerprint], isCareful: Bool) {
        answer.hasChanged = watched.contains { shard.keyspace.fingerprint(of: $0.key, at: runner.now) != $0.value }
        if !answer.hasChanged { shard.holds.take(step.keys, for: step.holder) }
        if step.keys.count < CrossingHolds.portionSize { shard.holds.endInterruption(of: step.crossing) }
        if isCareful { reportProgress() }
    }

    private mutating func reportProgress() {
        answer.hasIntent = shard.transactions.hasIntent(of: step.crossing, beside: key)
        answer.done = step.keys.flatMap { shard.transactions.footprint(of: step.crossing, at: $0).keys }.sorted()
    }

    private mutating func run(_ numbers: [CrossingStep.Number?], mayStop: Bool = false, _ record: inout RecordBuilder)
        throws(CommandError)
    {
        var replies: [ByteBuffer] = []
        var (replyByteCount, allowance) = (0, allowance)
        var done: [LeaderboardKey: [(number: CrossingStep.Number, reply: [UInt8])]] = [:]
        for (command, number) in zip(commands, numbers) {
            let key = command.keys[0]
            // Well before the size of a record at which the shard refuses other clients.
            let isEnough = max(record.byteCount, replyByteCount) > shard.settings.records.pendingByteCountMax / 2
            if mayStop, isEnough, !replies.isEmpty { break }
            if let number, let reply = shard.transactions.reply(toStep: number, of: step.crossing, at: key) {
                answer.isRepeated = true
                replies.append(ByteBuffer(bytes: reply))
                continue
            }
            let reply = allowance.reply(to: command) {
                let reply = shard.withCause(crossing: step.crossing, step: number, on: command.keys, &record) {
                    record in
                    runner.reply(to: command.command, &record)
                }
                if let number { done[key, default: []].append((number, Self.kept(reply))) }
                return reply
            }
            replies.append(reply)
            replyByteCount += reply.readableBytes
        }
        for (key, steps) in done.sorted(by: { $0.key < $1.key }) {
            shard.transactions.noteSteps(steps, of: step.crossing, at: key, seed: runner.seed, into: &record)
        }
        answer.replies = CommandReplies(replies)
    }

    private func read(_ scope: CrossingStep.Scope, of key: LeaderboardKey, from cursor: Int, byteCount: Int)
        -> KeyContents
    {
        switch scope {
        case .outline: return runner.outline(of: key)
        case .all: return runner.page(of: key, from: cursor, byteCount: byteCount)
        case .aside(let number):
            var page = runner.page(of: key, from: cursor, byteCount: byteCount)
            page.deadline = deadline(setAsideAt: number)
            return page
        case .members(let members): return runner.page(of: key, with: members)
        case .range:
            guard case .storeRange(_, let query)? = commands.first?.command else { return KeyContents() }
            return runner.page(of: query, from: cursor, byteCount: byteCount)
        }
    }

    private func deadline(setAsideAt number: CrossingStep.Number) -> Timestamp? {
        let noted = shard.transactions.reply(toStep: number, of: step.crossing, at: key) ?? []
        return ByteBuffer(bytes: noted).integerReply.map { Timestamp(milliseconds: Int64($0)) }
    }

    /// Does what isn't a command, unless it was done before. Replies only if it fails.
    ///
    /// - Parameters:
    ///   - isComplete: false if more of the same step follows
    ///   - body: returns what the footprint is to say
    private mutating func once(
        _ number: CrossingStep.Number?, isComplete: Bool = true, _ record: inout RecordBuilder,
        _ body: (CommandRunner, inout RecordBuilder) throws(CommandError) -> [UInt8]
    ) {
        var (reply, noted) = (ByteBuffer(), [UInt8]())
        if let number, let earlier = shard.transactions.reply(toStep: number, of: step.crossing, at: key) {
            (reply, answer.isRepeated) = (ByteBuffer(bytes: earlier), true)
        } else {
            do throws(CommandError) {
                noted = try body(runner, &record)
            } catch {
                reply = ByteBuffer(error)
                noted = Self.kept(reply)
            }
            if let number, isComplete || reply.isErrorReply {
                shard.transactions.noteSteps(
                    [(number, noted)], of: step.crossing, at: key, seed: runner.seed, into: &record)
            }
        }
        if reply.isErrorReply { answer.replies = CommandReplies([reply]) }
    }

    private static func kept(_ reply: ByteBuffer) -> [UInt8] { Array(reply.readableBytesView.prefix(keptByteCountMax)) }
}
