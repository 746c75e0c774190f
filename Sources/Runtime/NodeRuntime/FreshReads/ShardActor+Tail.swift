internal import ClusterTopology
internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import ShardModel

/// An owner's last records, for followers that ask before the log has shown them.
struct RecentRecords {
    private var records: [(position: LogPosition, record: EncodedRecord)] = []
    /// How many more are kept if nobody asks.
    private var wantedCount = 0

    static let countMax = 32
    private static let byteCountMax = 256 << 10

    mutating func add(_ record: EncodedRecord, at position: LogPosition) {
        guard wantedCount > 0 else { return }
        wantedCount -= 1
        if wantedCount == 0 || records.last?.record.number != record.number - 1 { records = [] }
        records.append((position, record))
        while records.count > Self.countMax || records.reduce(0, { $0 + $1.record.bytes.count }) > Self.byteCountMax {
            records.removeFirst()
        }
    }

    /// None unless it has all of them.
    mutating func take(after number: UInt64, through last: UInt64) -> [(position: LogPosition, bytes: [UInt8])] {
        wantedCount = Self.countMax
        guard number < last, records.last?.record.number == last, last - number <= records.count else { return [] }
        return records.suffix(Int(last - number)).map { ($0.position, $0.record.bytes) }
    }
}

extension ShardActor {
    /// Answers when the owner could answer a read of anything: within its lease, and after the records under way. Another
    /// follower may have shown those already.
    nonisolated func answer(
        _ question: TailQuestion, _ answered: @escaping @Sendable (Result<TailAnswer, ServiceError>) -> Void
    ) {
        onItsLoop { actor in
            let finish = { @Sendable (result: Result<LogPosition, ServiceError>) in
                answered(result.map { _ in self.assumeIsolated { $0.tailAnswer(to: question) } })
            }
            guard actor.role == .owner, actor.state.isSteady, !actor.isLogSilent else {
                return finish(.failure(actor.moved))
            }
            let record = actor.fresh(actor.commits.newest)
            if actor.mayAnswer(after: record) { return finish(.success(.start)) }
            actor.answer(.call(finish), after: record)
        }
    }

    private func tailAnswer(to question: TailQuestion) -> TailAnswer {
        TailAnswer(
            number: tail.number, epoch: tail.epoch, records: recent.take(after: question.applied, through: tail.number))
    }

    nonisolated func onItsLoop(_ body: @escaping @Sendable (isolated ShardActor) -> Void) {
        if eventLoop.inEventLoop { return assumeIsolated(body) }
        Courier.send(to: eventLoop) { self.assumeIsolated(body) }
    }
}
