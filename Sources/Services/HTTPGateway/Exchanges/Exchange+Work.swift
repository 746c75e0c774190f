import Leaderboards
import NIOCore
import NodeCalls
import ShardEngine
import ShardModel
import Telemetry

/// The part of an exchange that runs on its shard's event loop.
extension Exchange: ShardWork {
    var project: String { key.project }
    var operation: String { String(decoding: kind.route.label, as: UTF8.self) }
    var cost: Int { kind == .score ? score.batch.submissions.count : read.cost }
    var refusableByteCount: Int { score.earlierAnswers.isEmpty ? score.batch.loggedByteCount : 0 }
    var isBulk: Bool { kind == .score && cost >= TimeSlice.costMin }
    var isChanging: Bool { kind == .score }
    var looksAt: LeaderboardKey? { kind == .score ? nil : key }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { isMeant(key) }

    func missing(in shard: Shard) -> [MissingPiece] {
        inFlight.touch()
        if kind == .score { return shard.missing(for: score.batch, from: score.enteredCount, project: key.project) }
        read.now = max(SystemClock().now(), shard.time)
        return shard.missing(for: key, read.board, now: read.now)
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        if kind == .score {
            score.run(step, project: key.project, into: &record)
        } else {
            failure = read.run(on: step.shard, key)
        }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        score.enteredCount = 0
        switch result {
        case .success(let durable): position = durable
        case .failure(let error): failure = error
        }
        if eventLoop.inEventLoop { deliver() } else { Courier.send(self, to: eventLoop) }
    }
}

extension Exchange: Deliverable {
    func deliver() {
        inFlight.touch()
        guard case .some = failure, let error = failure.take() else {
            return kind == .score ? scoreDidRun() : readDidRun()
        }
        if kind == .score { scoreDidFail(error) } else { readDidFail(error) }
    }
}
