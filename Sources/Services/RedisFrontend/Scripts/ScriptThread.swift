internal import Dispatch
internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol

/// A script as a coroutine of a task. Lua's calls are synchronous, so it waits for their replies on a thread of a pool.
///
/// Sendable because the thread and the task take turns. The task must resume the script until it has ended.
final class ScriptThread: @unchecked Sendable {
    enum Event: Sendable {
        case called(PreparedCommand, ProtocolVersion)
        case ended(Result<ByteBuffer, ScriptStop>)
    }

    private static let pool = ScriptPool(threadsPerProject: 4)

    private let call: ScriptCall
    private let version: ProtocolVersion
    private let deadline: ContinuousClock.Instant
    private let turn = DispatchSemaphore(value: 0)
    private var task: CheckedContinuation<Event, Never>?
    private var answer = Result<ByteBuffer, ScriptStop>.success(ByteBuffer())

    /// - Parameter deadline: until when it waits for a thread
    init(_ call: ScriptCall, version: ProtocolVersion, until deadline: ContinuousClock.Instant) {
        (self.call, self.version, self.deadline) = (call, version, deadline)
    }

    func start() async -> Event {
        await withCheckedContinuation { continuation in
            task = continuation
            Self.pool.submit(for: call.project) { [self] in
                report(.ended(.now < deadline ? run() : .failure(.limit("time"))))
            }
        }
    }

    func resume(with result: Result<ByteBuffer, ScriptStop>) async -> Event {
        await withCheckedContinuation { continuation in
            (task, answer) = (continuation, result)
            turn.signal()
        }
    }

    private func report(_ event: Event) {
        let waiting = task.take()
        waiting?.resume(returning: event)
    }

    private func run() -> Result<ByteBuffer, ScriptStop> {
        var script = ScriptExecution(call, at: SystemClock().now())
        var reply = ReplyWriter(version: version)
        let stop = script.run(ScriptTimer(), reply: &reply) { command, reply in
            report(.called(command, reply.version))
            turn.wait()
            switch answer {
            case .failure(let stop): return stop
            case .success(let bytes):
                reply.buffer.writeImmutableBuffer(bytes)
                return nil
            }
        }
        return stop.map { .failure($0) } ?? .success(reply.buffer)
    }
}
