internal import Leaderboards
import NodeCalls
internal import ShardModel

/// A reader that waits for the log for a limited time only. It gets one answer, whichever comes first.
///
/// Sendable because only its shard's event loop touches it.
final class ImpatientReader: @unchecked Sendable {
    private var continuation: CheckedContinuation<Result<LogPosition, ServiceError>, Never>?

    init(_ continuation: CheckedContinuation<Result<LogPosition, ServiceError>, Never>) {
        self.continuation = continuation
    }

    func tell(_ result: Result<LogPosition, ServiceError>) {
        continuation?.resume(returning: result)
        continuation = nil
    }
}

extension ShardActor {
    func endPatience(of reader: ImpatientReader, after time: Duration) {
        let isStarted = environment.inBackground { [self] in
            try? await environment.clock.sleep(for: time)
            await abandon(reader)
        }
        if !isStarted { reader.tell(.failure(.stopping)) }
    }

    private func abandon(_ reader: ImpatientReader) {
        reader.tell(.failure(.unavailable("the log can't be reached", retryAfter: 1)))
        commits.remove(reader)
    }
}
