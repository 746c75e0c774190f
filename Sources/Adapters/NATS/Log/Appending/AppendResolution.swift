internal import Leaderboards
internal import StoragePorts

/// Finds out whether one record was appended: repeats the same bytes until that is certain, and knows what each reply
/// proves.
///
/// Only two replies settle it: the record was stored, or another record follows the expected one. Any other reply
/// proves nothing and leads to a retry with the same bytes, the same id and the same expected sequence. The log accepts
/// the record at most once, since it accepts it only directly after the expected one. The number of attempts is
/// unlimited: giving up would mean guessing.
struct AppendResolution {
    enum Input: Hashable {
        case begin
        /// A reply to any attempt so far.
        case reply(attempt: Int, AppendReply)
        /// The pause asked for is over.
        case pauseEnded
        case read(ReadBack)
        /// The log is closing.
        case abandon
    }

    /// What follows the expected record, according to a replica that has the requested sequence.
    enum ReadBack: Hashable {
        /// Our record follows, at this sequence.
        case mine(UInt64)
        /// Another writer's record follows. `last` is the last sequence seen.
        case other(last: UInt64)
        /// Nothing follows, or no replica has the requested sequence.
        case nothing
        /// Something follows that no replica can return as a valid record.
        case damaged(String)
    }

    enum Effect: Hashable {
        /// Send the record. Attempts are numbered from 1.
        case send(attempt: Int)
        /// Send it through another server.
        case sendElsewhere(attempt: Int)
        /// Wait: 5 to 20 ms for `retry`, ten times as long for `regression`.
        case pause(Pause)
        /// Read what follows the expected record, at least up to this sequence.
        case read(through: UInt64)
        case finish(Verdict)
    }

    enum Pause: Hashable { case retry, regression }

    enum Verdict: Hashable {
        case committed(sequence: UInt64)
        case refused(AppendError)
    }

    /// The sequence of the shard's last record; 0 for none.
    let expected: UInt64
    private let regressionPatience: Duration
    private var attemptCount = 0
    private var step = Step.waiting
    /// The outcome of an earlier attempt is unknown.
    private var isAmbiguous = false
    /// The first and the last time that the log was reported to end before the expected record.
    private var regression: ClosedRange<ContinuousClock.Instant>?
    private var isElsewhere = false
    /// Consecutive attempts without a result.
    private var fruitlessCount = 0
    /// After that many, attempts go through other servers: the current one may be cut off from the majority.
    private static let fruitlessMax = 4
    /// Why the newest attempt was refused, kept while the log is checked for earlier ones.
    private var refusal: PermanentRefusal?

    private enum Step: Hashable {
        case waiting
        case pausing
        case reading
        case finished
    }

    init(expected: UInt64, regressionPatience: Duration) {
        self.expected = expected
        self.regressionPatience = regressionPatience
    }

    mutating func handle(_ input: Input, at now: ContinuousClock.Instant, effects: inout [Effect]) {
        guard step != .finished else { return }
        switch input {
        case .begin: send(&effects)
        case .reply(let attempt, let reply): take(reply, to: attempt, at: now, &effects)
        case .pauseEnded: if step == .pausing { send(&effects) }
        case .read(let found): if step == .reading { take(found, &effects) }
        case .abandon: abandon(&effects)
        }
    }

    // MARK: Answers

    private mutating func take(
        _ reply: AppendReply, to attempt: Int, at now: ContinuousClock.Instant, _ effects: inout [Effect]
    ) {
        switch reply {
        case .stored(let sequence, let isDuplicate): stored(sequence, isDuplicate, &effects)
        case .wrongLast(let last): wrongLast(last, at: now, &effects)
        case .busy, .timedOut, .lost, .unreadable:
            isAmbiguous = true
            retry(after: attempt, &effects)
        case .noResponders, .notSent: retry(after: attempt, &effects)
        case .permanent(let refusal): refuse(refusal, attempt, &effects)
        }
    }

    private mutating func stored(_ sequence: UInt64, _ isDuplicate: Bool, _ effects: inout [Effect]) {
        guard sequence > expected else {
            let reason = "a record was stored at \(sequence), not after \(expected)"
            return finish(.refused(.quarantined(reason)), &effects)
        }
        if isDuplicate {
            // A message with this id was stored. Only its bytes tell whether it is this record.
            read(through: sequence, &effects)
        } else {
            finish(.committed(sequence: sequence), &effects)
        }
    }

    private mutating func wrongLast(_ last: UInt64, at now: ContinuousClock.Instant, _ effects: inout [Effect]) {
        if last > expected { return read(through: last, &effects) }
        guard step == .waiting else { return }
        // The log once had the expected record and now ends before it: either the leader is behind, or records were
        // lost.
        isElsewhere = true
        guard last < expected else { return pause(.retry, &effects) }
        // An outage in between proves nothing. After one, the time starts again.
        let isContinued = regression.map { $0.upperBound.duration(to: now) < regressionPatience / 4 } ?? false
        let since = isContinued ? regression!.lowerBound : now
        regression = since...now
        if since.duration(to: now) >= regressionPatience {
            let reason = "the log ends at \(last), but \(expected) was acknowledged"
            return finish(.refused(.quarantined(reason)), &effects)
        }
        pause(.regression, &effects)
    }

    /// Only a failure of the newest attempt leads to a retry.
    private mutating func retry(after attempt: Int, _ effects: inout [Effect]) {
        guard step == .waiting, attempt == attemptCount else { return }
        fruitlessCount += 1
        if fruitlessCount >= Self.fruitlessMax { isElsewhere = true }
        pause(.retry, &effects)
    }

    private mutating func refuse(_ refusal: PermanentRefusal, _ attempt: Int, _ effects: inout [Effect]) {
        guard step == .waiting, attempt == attemptCount else { return }
        // An earlier attempt may still have been stored.
        if isAmbiguous {
            self.refusal = refusal
            read(through: expected, &effects)
        } else {
            finish(.refused(AppendError(refusal)), &effects)
        }
    }

    private mutating func take(_ found: ReadBack, _ effects: inout [Effect]) {
        switch found {
        case .mine(let sequence): finish(.committed(sequence: sequence), &effects)
        case .other(let last): finish(.refused(.conflict(last: LogPosition(last))), &effects)
        case .damaged(let reason): finish(.refused(.quarantined(reason)), &effects)
        case .nothing:
            switch refusal {
            // Space may become free, and until then the record may still appear.
            case nil: pause(.retry, &effects)
            case .noSpace: pause(.regression, &effects)
            case .invalid(let reason), .failed(let reason):
                finish(.refused(.outcomeUnknown("\(reason), after attempts with unknown outcome")), &effects)
            }
            refusal = nil
        }
    }

    private mutating func abandon(_ effects: inout [Effect]) {
        let isOpen = isAmbiguous || step == .reading || (step == .waiting && attemptCount > 0)
        finish(.refused(isOpen ? .outcomeUnknown("the log was closed in the meantime") : .closed), &effects)
    }

    // MARK: Steps

    private mutating func send(_ effects: inout [Effect]) {
        step = .waiting
        attemptCount += 1
        effects.append(isElsewhere ? .sendElsewhere(attempt: attemptCount) : .send(attempt: attemptCount))
        isElsewhere = false
    }

    private mutating func pause(_ pause: Pause, _ effects: inout [Effect]) {
        step = .pausing
        effects.append(.pause(pause))
    }

    private mutating func read(through sequence: UInt64, _ effects: inout [Effect]) {
        guard step != .reading else { return }
        step = .reading
        effects.append(.read(through: sequence))
    }

    private mutating func finish(_ verdict: Verdict, _ effects: inout [Effect]) {
        step = .finished
        effects.append(.finish(verdict))
    }
}

extension AppendError {
    init(_ refusal: PermanentRefusal) {
        switch refusal {
        case .noSpace: self = .noSpace
        case .invalid(let reason): self = .invalid(reason)
        case .failed(let reason): self = .failed(reason)
        }
    }
}
