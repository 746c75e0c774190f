internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RESP
internal import Sharding

// A shard's side of crossings.
extension CommandExecution {
    func carryOut(_ step: CrossingStep) async throws(ServiceError) -> CrossingAnswer {
        var (commands, version) = ([PreparedCommand](), ProtocolVersion.v2)
        switch step.action {
        case .run(let request, _), .read(.range(let request), _, _):
            (commands, version) = (try request.prepared(configuration), request.version)
        default: break
        }
        let work = StepWork(on: step.keys, changing: step.isChanging(commands)) {
            [commands, version, configuration] shard, record, seed in
            let runner = CommandRunner(
                shard, at: record.time, project: step.keys[0].project, seed: seed,
                replies: ReplyWriter(version: version),
                replyByteCountMax: configuration.replyByteCountMax)
            var visit = CrossingVisit(step: step, commands: commands, runner: runner)
            return visit.carryOut(&record)
        }
        work.holder = step.holder
        switch step.action {
        case .hold(_, let isCareful): work.waitsForLog = isCareful
        case .release: (work.waitsForLog, work.usesKeys) = (false, false)
        case .intend, .dropIntent, .dropFootprints: work.usesKeys = false
        case .run, .read, .store, .setAside, .putBack, .dropAside: break
        }
        work.hiddenKeys = step.hiddenKey.map { [$0] } ?? []
        return try await work.result(from: service)
    }
}

extension CrossingStep {
    fileprivate func isChanging(_ commands: [PreparedCommand]) -> Bool {
        switch action {
        case .hold, .read, .release: false
        case .run(_, let numbers): commands.contains { $0.isWrite } || numbers.contains { $0 != nil }
        case .intend, .store, .setAside, .putBack, .dropAside, .dropIntent, .dropFootprints: true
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
    var answer = CrossingAnswer()

    /// Enough for a number, a type, and to tell nothing or an error from an entry.
    private static let keptByteCountMax = 8

    private var shard: Shard { runner.shard }
    private var key: LeaderboardKey { step.keys[0] }

    mutating func carryOut(_ record: inout RecordBuilder) -> CrossingAnswer {
        do throws(CommandError) { try act(&record) } catch { answer.replies = CommandReplies([ByteBuffer(error)]) }
        shard.holds.release(step.released, of: step.holder)
        return answer
    }

    private mutating func act(_ record: inout RecordBuilder) throws(CommandError) {
        let (hidden, seed) = (step.hiddenKey ?? key, runner.seed)
        switch step.action {
        case .intend(let bytes):
            try requireNewOperations()
            shard.noteIntent(bytes, of: step.crossing, beside: key, seed: seed, into: &record)
        case .hold(let watched, let isCareful): hold(unlessChanged: watched, isCareful: isCareful)
        case .run(_, let numbers): try run(numbers, &record)
        case .read(let scope, let cursor, let byteCount):
            answer.contents = read(scope, of: hidden, from: cursor, byteCount: byteCount)
        case .store(let part, let number):
            once(number, isComplete: part.isLast, &record) { runner, record throws(CommandError) in
                try runner.store(part, in: hidden.visible, stagedAs: hidden, &record)
            }
            if answer.isRepeated || answer.replies.count > 0 { shard.remove(hidden, into: &record) }
        case .setAside(let number):
            once(number, &record) { runner, record throws(CommandError) in
                guard let item = KeyItem(hidden.visible, in: runner.shard, at: runner.now) else { throw .noSuchKey }
                try item.requirePlain()
                runner.shard.rename(hidden.visible, to: hidden, seed: seed, into: &record)
            }
        case .putBack:
            guard KeyItem(hidden, in: shard, at: runner.now) != nil else { return }
            try KeyItem(key, in: shard, at: runner.now)?.requirePlain()
            shard.rename(hidden, to: key, seed: seed, into: &record)
        case .dropAside: shard.remove(hidden, into: &record)
        case .dropIntent: answer.hasIntent = shard.dropIntent(of: step.crossing, beside: key, into: &record)
        case .dropFootprints:
            for key in step.keys { shard.remove(key.hidden(.footprint, step.crossing), into: &record) }
        case .release: break
        }
    }

    private func requireNewOperations() throws(CommandError) {
        guard shard.mayUseNewOperations else { throw CommandError(Refusal.objection(.olderNodes)) }
    }

    private mutating func hold(unlessChanged watched: [LeaderboardKey: SetFingerprint], isCareful: Bool) {
        answer.hasChanged = watched.contains { shard.fingerprint(of: $0.key, at: runner.now) != $0.value }
        if !answer.hasChanged { shard.holds.take(step.keys, for: step.holder, at: runner.now) }
        guard isCareful else { return }
        answer.hasIntent = shard.hasIntent(of: step.crossing, beside: key)
        answer.done = step.keys.flatMap { shard.footprint(of: step.crossing, at: $0).keys }.sorted()
    }

    private mutating func run(_ numbers: [CrossingStep.Number?], _ record: inout RecordBuilder) throws(CommandError) {
        if numbers.contains(where: { $0 != nil }) { try requireNewOperations() }
        var replies: [ByteBuffer] = []
        var earlier: [LeaderboardKey: [CrossingStep.Number: [UInt8]]] = [:]
        var done: [LeaderboardKey: [(number: CrossingStep.Number, reply: [UInt8])]] = [:]
        for (command, number) in zip(commands, numbers) {
            let key = command.keys[0]
            if number != nil, earlier[key] == nil { earlier[key] = shard.footprint(of: step.crossing, at: key) }
            if let number, let reply = earlier[key]?[number] {
                answer.isRepeated = true
                replies.append(ByteBuffer(bytes: reply))
                continue
            }
            let reply = runner.reply(to: command.command, &record)
            replies.append(reply)
            if let number { done[key, default: []].append((number, Self.kept(reply))) }
        }
        for (key, steps) in done.sorted(by: { $0.key < $1.key }) {
            shard.noteSteps(steps, of: step.crossing, at: key, seed: runner.seed, into: &record)
        }
        answer.replies = CommandReplies(replies)
    }

    private func read(_ scope: CrossingStep.Scope, of key: LeaderboardKey, from cursor: Int, byteCount: Int)
        -> KeyContents
    {
        switch scope {
        case .outline: return runner.outline(of: key)
        case .all, .aside: return runner.page(of: key, from: cursor, byteCount: byteCount)
        case .members(let members): return runner.page(of: key, with: members)
        case .range:
            guard case .storeRange(_, let query)? = commands.first?.command else { return KeyContents() }
            return runner.page(of: query, from: cursor, byteCount: byteCount)
        }
    }

    /// Does what isn't a command, unless it was done before. Replies only if it fails.
    ///
    /// - Parameter isComplete: false if more of the same step follows
    private mutating func once(
        _ number: CrossingStep.Number?, isComplete: Bool = true, _ record: inout RecordBuilder,
        _ body: (CommandRunner, inout RecordBuilder) throws(CommandError) -> Void
    ) {
        var reply = ByteBuffer()
        if let number, let earlier = shard.footprint(of: step.crossing, at: key)[number] {
            (reply, answer.isRepeated) = (ByteBuffer(bytes: earlier), true)
        } else {
            do throws(CommandError) {
                if number != nil { try requireNewOperations() }
                try body(runner, &record)
            } catch {
                reply = ByteBuffer(error)
            }
            if let number, isComplete || reply.isErrorReply, shard.mayUseNewOperations {
                shard.noteSteps(
                    [(number, Self.kept(reply))], of: step.crossing, at: key, seed: runner.seed, into: &record)
            }
        }
        if reply.isErrorReply { answer.replies = CommandReplies([reply]) }
    }

    private static func kept(_ reply: ByteBuffer) -> [UInt8] { Array(reply.readableBytesView.prefix(keptByteCountMax)) }
}
