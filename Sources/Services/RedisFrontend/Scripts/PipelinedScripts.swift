internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// The state of a `ShardBatch` that has scripts. A script waits for the next round if the earlier ones took long, if the
/// record lacks room for it, if it needs a key from disk, or if it is too slow for the event loop.
final class PipelinedScripts {
    private static let roundTime = Duration.milliseconds(2)

    /// Of the replies that were taken.
    var receipt = ScriptReceipt()
    /// What the next script needs in memory, beside its declared keys.
    private(set) var missingKeys: [LeaderboardKey] = []
    /// Whether the round ends before the next script.
    private(set) var isDeferred = false
    /// The script that was too slow.
    fileprivate var slow: ScriptCall?
    private var time = Duration.zero

    func beginRound() { (isDeferred, time) = (false, .zero) }

    func run(_ call: ScriptCall, isFirst: Bool, _ runner: inout CommandRunner, _ record: inout RecordBuilder) {
        let hasRoom = record.byteCount <= runner.shard.settings.records.pendingByteCountMax
        isDeferred = !isFirst && (time > Self.roundTime || !hasRoom)
        if isDeferred { return }
        let (start, errorCount) = (runner.reply.buffer.writerIndex, runner.reply.errorCount)
        runner.scriptTimeMax = ScriptTimer.loopLimit
        runner.run(call, &record)
        time += exchange(&runner.scriptTime, with: .zero)
        if exchange(&runner.hasSlowScript, with: false) {
            slow = call
        } else if let key = runner.missingKey.take(), missingKeys.count < CommandRunner.missingKeyCountMax {
            missingKeys.append(key)
        } else {
            return missingKeys.removeAll()
        }
        runner.reply.buffer.moveWriterIndex(to: start)
        (runner.reply.errorCount, isDeferred) = (errorCount, true)
    }
}

extension ShardBatch {
    /// Hands the part to its shard, or runs only its next command if that is a slow script.
    ///
    /// - Parameter work: the part, or what wraps it
    func startRound(as work: any ShardWork, _ service: any SortedSetService) {
        guard let call = scripts?.slow.take(), let next = rest.first, next.kind == .prepared,
            case .script(call) = preparedCommand(next).command
        else { return service.enqueue(work, at: place) }
        SlowScripts(
            commands: [preparedCommand(next)], watched: [:], version: version, replyByteCountMax: replyByteCountMax,
            allowance: ReplyAllowance(byteCountMax: replyByteCountMax), service: service
        ).start { result in
            if case .success(let replies?) = result { self.add(reply: replies[0]) }
            work.finish(result.map { _ in .start })
        }
    }
}
