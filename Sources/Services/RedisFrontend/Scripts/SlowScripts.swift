internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// A script in one shard, or a transaction with scripts, that is too slow for the event loop
/// (docs/internals/transactions.md).
///
/// It runs on a thread of the shard's owner, and uses the shard through a `ScriptDraft`.
struct SlowScripts: Sendable {
    /// With two threads, a project's scripts could wait for each other's holds.
    private static let pool = ScriptPool(threadsPerProject: 1)
    /// How long it waits for a thread.
    private static let patience = Duration.seconds(15)
    private static let attemptCountMax = 5

    let commands: [PreparedCommand]
    let watched: Crossing.Watched
    let version: ProtocolVersion
    let replyByteCountMax: Int
    let allowance: ReplyAllowance
    let service: any SortedSetService
    private let deadline = ContinuousClock.now + patience

    /// - Parameter ended: gets a reply for each command, or nil if a watched key has changed
    func start(_ ended: @escaping @Sendable (Result<[ByteBuffer]?, ServiceError>) -> Void) {
        Self.pool.submit(for: commands[0].keys[0].project) { ended(run()) }
    }

    private func run() -> Result<[ByteBuffer]?, ServiceError> {
        for attempt in 0..<Self.attemptCountMax where .now < deadline {
            // Writes that were tried separately may exceed a limit together, which only an eager draft can report.
            let (draft, timer) = (ScriptDraft(for: self, isEager: attempt > 0), ScriptTimer())
            var allowance = allowance
            let replies = commands.map { command in allowance.reply(to: command) { reply(to: command, draft, timer) } }
            switch draft.commit() {
            case nil: return .success(replies)
            case .watchedKeyChanged: return .success(nil)
            case .failed(let error): return .failure(error)
            case .outdated: continue
            }
        }
        return .failure(.overloaded(retryAfter: 1))
    }

    private func reply(to command: PreparedCommand, _ draft: ScriptDraft, _ timer: ScriptTimer) -> ByteBuffer {
        var reply = ReplyWriter(version: version)
        draft.undoingIfStopped {
            guard case .script(let call) = command.command else {
                let stop = draft.run(command, in: 0, &reply)
                if let stop { reply.buffer = ByteBuffer(stop.error) }
                return stop
            }
            var script = ScriptExecution(call, at: SystemClock().now())
            return script.run(timer, reply: &reply) { draft.run($0, in: call.grant.database, &$1) }
        }
        return reply.buffer
    }
}
