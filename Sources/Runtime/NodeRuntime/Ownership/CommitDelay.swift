/// Decides for how long a project's bulk records stay open, so that a congested log gets few large batches
/// (docs/internals/log.md). A batch ends when no more pipelines arrive, since their clients are then waiting for it.
struct CommitDelay<Member> {
    enum Verdict {
        case wait(Duration)
        case append([Member])
    }

    /// Bounds the wait of the project's single Redis writes, which an owner can't tell from parts of a pipeline.
    static var delayMax: Duration { .milliseconds(200) }
    /// Bounds the bytes that the log's connections have to buffer.
    static var memberCountMax: Int { 256 }

    /// When a pipeline last reached a shard, or got the answer that its client needs to send the next one.
    private var activeAt = Duration.zero
    /// Commands in the open batch, and in the previous one while it is on its way.
    private var openCount = 0
    private var sentCount = 0
    /// A decaying maximum of their sum, which is what the clients send before they all wait.
    private var expectedCount = 0
    private var lastCount = 0
    private(set) var members: [Member] = []
    private var openedAt = Duration.zero
    /// A moving average of the time by which appends exceed three times the fastest one.
    private var congestion = Duration.zero
    /// Bulk records that are delayed or on their way. One or two have nothing to gain from a batch.
    private var recordCount = 0
    private var spreadUntil = Duration.zero

    private var limit: Duration { min(congestion * 20, Self.delayMax) }
    /// Pipelines have stopped arriving after a gap of this length.
    var gap: Duration { limit / 20 }
    /// While many commands are missing, their clients are probably waiting for another node's batch.
    private var currentGap: Duration { lacksMany ? gap * 4 : isComplete ? shortGap : gap }
    private var lacksMany: Bool { openCount < expectedCount * 4 / 5 }
    /// Whether a steady load's commands have all come. Their number varies a little with the keys.
    private var isComplete: Bool {
        openCount >= expectedCount * 31 / 32 && abs(openCount - lastCount) <= lastCount / 32
    }
    private var shortGap: Duration { gap / 4 }

    mutating func noteArrival(ofCommands count: Int, at now: Duration) {
        activeAt = now
        openCount += count
        expectedCount = max(expectedCount, sentCount + openCount)
    }

    /// Adds a bulk record to the batch. False if it should be appended at once. Either way, `leave` must follow.
    mutating func enter(_ member: Member, at now: Duration) -> Bool {
        recordCount += 1
        if recordCount > 2 { spreadUntil = now + .seconds(1) }
        guard limit > .zero, now < spreadUntil, members.count < Self.memberCountMax else {
            if members.isEmpty { openCount = 0 }
            return false
        }
        if members.isEmpty { openedAt = now }
        members.append(member)
        return true
    }

    mutating func leave(at now: Duration) {
        if sentCount > 0 { activeAt = now }
        recordCount -= 1
        if recordCount <= members.count { sentCount = 0 }
    }

    /// - Parameter fastest: what disks and network take without a queue
    mutating func noteAppend(taking time: Duration, fastest: Duration) {
        congestion += (min(time - fastest * 3, Self.delayMax) - congestion) / 32
    }

    mutating func decide(at now: Duration) -> Verdict {
        let due = min(activeAt + currentGap, openedAt + limit)
        // The missing commands may arrive in the meantime.
        if now < due { return .wait(min(due - now, lacksMany ? gap : shortGap)) }
        sentCount = exchange(&openCount, with: 0)
        lastCount = sentCount
        expectedCount -= (expectedCount - sentCount) / 4
        return .append(exchange(&members, with: []))
    }
}
