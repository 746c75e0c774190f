internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

/// The uncommitted writes of slow scripts. It blocks, so it belongs on a thread of a `ScriptPool`.
///
/// Commands run during a `ShardLoan`, which begins by repeating the earlier writes if its commands depend on them. Between
/// loans, the project's keys in the shard are held. Invariant: outside a loan, the shard has either none of the writes or all.
final class ScriptDraft {
    enum Problem {
        /// What the scripts have read may no longer be true.
        case outdated
        case watchedKeyChanged
        case failed(ServiceError)
    }

    private struct Write {
        let command: PreparedCommand
        let reply: [UInt8]
        let version: ProtocolVersion
        /// What later commands have made of its only member's score. They aren't repeated themselves.
        var last: (member: Argument, score: Double)?
    }

    private typealias Step = (inout CommandRunner, inout RecordBuilder) -> ScriptStop?

    private let scripts: SlowScripts
    private let isChanging: Bool
    /// Whether every loan repeats the writes.
    private let isEager: Bool
    private let holder = UInt64.random(in: 0 ... .max)
    private let seed = UInt64.random(in: 0 ... .max)
    /// What a loan waits for.
    private var neededKeys: [LeaderboardKey]
    private var seenKeys: Set<LeaderboardKey> = []
    /// When the first of `seenKeys` expires.
    private var expiry: Timestamp?
    private var writes: [Write] = []
    /// The current script's writes of one member's score, since its last other write to that key.
    private var scoreWrites: [LeaderboardKey: [Argument: Int]] = [:]
    /// Covers the first `undoneCount` writes, which are those of earlier loans.
    private var undone = WriteSet()
    private var undoneCount = 0
    /// Whether the current loan lacks them.
    private var isPartial = false
    /// What the current script has added to the record.
    private var writtenByteCount = 0
    private var loan: ShardLoan?
    /// Of the current loan.
    private var lastRunner: CommandRunner?
    private var isHolding = false
    private var problem: Problem?

    init(for scripts: SlowScripts, isEager: Bool) {
        (self.scripts, self.isEager) = (scripts, isEager)
        isChanging = scripts.commands.contains(where: \.isWrite)
        neededKeys = Array(Set(scripts.commands.flatMap(\.keys) + scripts.watched.keys))
    }

    private var store: LeaderboardKey { neededKeys[0].valueStore }

    /// Runs one script, or one command of a transaction.
    func undoingIfStopped(_ body: () -> ScriptStop?) {
        let count = writes.count
        (writtenByteCount, scoreWrites) = (0, [:])
        guard body() != nil, writtenByteCount > 0 else { return }
        writes.removeSubrange(count...)
        endLoan()
    }

    func run(_ command: PreparedCommand, in database: Int, _ reply: inout ReplyWriter) -> ScriptStop? {
        perform(command) { runner, record in
            for key in command.keys where !seenKeys.contains(key) {
                if runner.isMissing(key) { return .needs(key) }
                seenKeys.insert(key)
                guard let deadline = KeyItem(key, in: runner.shard, at: runner.now)?.deadline else { continue }
                expiry = min(expiry ?? deadline, deadline)
            }
            let start = record.byteCount
            runner.reply.buffer.clear()
            runner.reply.version = reply.version
            runner.drawSeed = command.isWrite ? seed &+ UInt64(writes.count) : nil
            let stop = runner.runUndoably(command, in: database, since: start - writtenByteCount, &record)
            // The missing writes may have made room in the plan.
            if isPartial, case .refused(let error)? = stop, error.isLimit { problem = .outdated }
            if record.byteCount > start { remember(command, runner) }
            writtenByteCount += record.byteCount - start
            reply.buffer.writeImmutableBuffer(runner.reply.buffer)
            return stop
        }
    }

    /// Merges the writes to one score, so that repeating them takes no longer than one. In an adopted set each is an event.
    private func remember(_ command: PreparedCommand, _ runner: CommandRunner) {
        if let members = command.command.scoredMembers, members.count == 1,
            let set = runner.shard.sortedSet(command.keys[0], at: runner.now), !set.isAdopted
        {
            if let index = scoreWrites[command.keys[0]]?[members[0]],
                let score = members[0].withUnsafeBytes({ set.score(of: $0) })
            {
                writes[index].last = (members[0], score)
                return
            }
            scoreWrites[command.keys[0], default: [:]][members[0]] = writes.count
        } else {
            for key in command.keys { scoreWrites[key] = nil }
        }
        writes.append(Write(command: command, reply: Array(buffer: runner.reply.buffer), version: runner.reply.version))
    }

    /// Keeps the writes, frees the keys and waits for the log. Nil if that succeeded.
    func commit() -> Problem? {
        _ = perform(nil) { runner, _ in
            release(runner.shard)
            loan?.isKept = true
            return nil
        }
        endLoan()
        // A shard that refuses writes can still free the keys.
        if isHolding, let loan = try? ShardLoan(of: [neededKeys[0]], to: holder, changing: false, scripts.service) {
            _ = loan.use { shard, _ in release(shard) }
            try? loan.end()
        }
        return problem
    }

    private func release(_ shard: Shard) {
        shard.holds.release([store], of: holder)
        isHolding = false
    }

    // MARK: Loans

    /// - Parameter command: nil if the step needs all writes
    private func perform(_ command: PreparedCommand?, _ step: Step) -> ScriptStop? {
        var needsWrites: Bool { isEager || command.map(undone.affects) ?? true }
        if isPartial, needsWrites { endLoan() }
        while problem == nil {
            let isNew = loan == nil
            if isNew {
                for write in writes.dropFirst(undoneCount) { undone.insert(write.command) }
                (undoneCount, isPartial) = (writes.count, !writes.isEmpty && !needsWrites)
            }
            guard let loan = loan ?? borrow() else { break }
            var stop: ScriptStop?
            let isLent = loan.use { shard, record in
                if isNew { stop = resume(on: shard, &record) }
                guard stop == nil, problem == nil else { return }
                var runner = lastRunner.take() ?? runner(on: shard, at: record.time)
                stop = step(&runner, &record)
                lastRunner = runner
            }
            if case .needs(let key)? = stop {
                neededKeys.append(key)
            } else if isLent, problem == nil {
                return stop
            }
            endLoan()
        }
        return .refused(CommandError(ServiceError.holdLost))
    }

    private func borrow() -> ShardLoan? {
        do { loan = try ShardLoan(of: neededKeys, to: holder, changing: isChanging, scripts.service) } catch {
            problem = .failed(error)
        }
        return loan
    }

    private func endLoan() {
        guard let ended = loan.take() else { return }
        lastRunner = nil
        do { try ended.end() } catch { problem = .failed(error) }
    }

    /// Brings the shard to where the last loan left it. Otherwise it notes a problem, or returns the key that it needs.
    private func resume(on shard: Shard, _ record: inout RecordBuilder) -> ScriptStop? {
        let now = record.time
        if isHolding {
            if !shard.holds.has(store, for: holder) || expiry.map({ $0 <= now }) == true { problem = .outdated }
        } else if scripts.watched.contains(where: { shard.keyspace.fingerprint(of: $0.key, at: now) != $0.value }) {
            problem = .watchedKeyChanged
        }
        shard.holds.take([store], for: holder)
        isHolding = true
        return isPartial ? nil : repeatWrites(on: shard, &record)
    }

    private func repeatWrites(on shard: Shard, _ record: inout RecordBuilder) -> ScriptStop? {
        var (runner, checkedKeys) = (runner(on: shard, at: record.time), [LeaderboardKey]())
        for (index, write) in writes.enumerated() where problem == nil {
            runner.reply.buffer.clear()
            (runner.reply.version, runner.drawSeed) = (write.version, seed &+ UInt64(index))
            if checkedKeys.count != 1 || write.command.keys != checkedKeys {
                checkedKeys = write.command.keys
                if let key = checkedKeys.first(where: runner.isMissing) { return .needs(key) }
                guard runner.canRollBack(write.command) else {
                    problem = .outdated
                    break
                }
            }
            runner.run(write.command.command, &record)
            if record.isFull || !runner.reply.buffer.readableBytesView.elementsEqual(write.reply) {
                problem = .outdated
            } else if let (member, score) = write.last {
                var set = shard.sortedSet(checkedKeys[0], at: record.time)
                if set?.isAdopted != false { problem = .outdated }
                do {
                    _ = try member.withUnsafeBytes {
                        try runner.enter($0, .double(score), &set, checkedKeys[0], &record)
                    }
                } catch {
                    problem = .outdated
                }
            }
        }
        return nil
    }

    private func runner(on shard: Shard, at now: Timestamp) -> CommandRunner {
        CommandRunner(
            shard: shard, now: now, project: neededKeys[0].project, seed: seed,
            replyByteCountMax: min(scripts.replyByteCountMax, 16 << 20), holder: holder)
    }
}
