internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol

// Transactions and ZADDs beyond a command's share of a log record (docs/internals/transactions.md).
extension ClientSession {
    func exceedsOneStep(_ commands: [PreparedCommand]) -> Bool {
        commands.count > context.configuration.transactionCommandCountMax
            || commands.reduce(0) { $0 + $1.changedByteCountMax } > context.configuration.transactionByteCountMax
    }

    func isLargeAdd(_ command: PreparedCommand) -> Bool {
        guard case .add(let add) = command.command else { return false }
        return add.loggedByteCount > context.configuration.transactionByteCountMax
            || add.entries.count > context.configuration.transactionCommandCountMax
    }

    /// Runs them as a long crossing. Nil if a watched key has changed.
    func runLarge(_ commands: [PreparedCommand], unlessChanged watched: Crossing.Watched)
        async throws(CommandError) -> [ByteBuffer]?
    {
        for case .add(let add) in commands.lazy.map(\.command) where add.loggedByteCount > ZAdd.byteCountMax {
            throw .tooMuchAtOnce(ZAdd.byteCountMax)
        }
        let parts = commands.map { $0.split(context.configuration) }
        let crossing = Crossing(
            Array(parts.joined()), watching: watched.keys.sorted(), version: version, by: context.courier)
        let areSplit = parts.flatMap { repeatElement($0.count > 1, count: $0.count) }
        let split = Set(areSplit.indices.filter { areSplit[$0] })
        // A single command such as MSET may be small enough in each of its shards.
        if commands.count == 1, split.isEmpty {
            return try await crossing.run(unlessChanged: watched, context.background)
        }
        guard let replies = try await crossing.runLong(admitting: split, unlessChanged: watched, context.background)
        else { return nil }
        var rest = replies[...]
        return parts.map { parts in
            let own = rest.prefix(parts.count)
            rest = rest.dropFirst(parts.count)
            if let only = own.count == 1 ? own.first : own.first(where: \.isErrorReply) { return only }
            return ByteBuffer(replying: own.reduce(0) { $0 + ($1.integerReply ?? 0) })
        }
    }
}

extension RedisConnection {
    /// Queuing waits for nothing, so a large transaction would otherwise keep the event loop from its other sockets.
    func pause(afterQueuing count: Int) {
        let total = session.transaction.commands.count
        guard total / 1024 > (total - count) / 1024, total > count else { return }
        state.activity = .yielding
        eventLoop.scheduleTask(in: .microseconds(200)) { self.resume() }
    }
}

extension ZAdd {
    /// The client's event loop parses a whole ZADD at once.
    fileprivate static let byteCountMax = 16 << 20

    var loggedByteCount: Int { entries.reduce(0) { $0 + $1.loggedByteCount } }
}

extension ZAdd.Entry {
    fileprivate var loggedByteCount: Int { member.count + 32 }
}

extension PreparedCommand {
    /// Turns a large ZADD into several with the same options.
    fileprivate func split(_ configuration: RedisConfiguration) -> [PreparedCommand] {
        guard case .add(let add) = command,
            stepByteCount > configuration.transactionByteCountMax
                || add.entries.count > configuration.transactionCommandCountMax
        else { return [self] }
        let head = Array(arguments[0..<arguments.count - 2 * add.entries.count])
        let parts = add.entries[...].chunks(weighing: configuration.partByteCount) {
            $0.loggedByteCount + $0.text.count
        }
        return parts.map { entries in derived(head + entries.flatMap { [$0.text, $0.member] }) }
    }
}
