internal import Leaderboards
import NodeCalls
internal import ShardEngine
import ShardModel
internal import StoragePorts

/// The way of a shard's commands into its log, and the answers that wait for them.
///
/// Commands join the open record while the one before is on its way to the log. When that one is durable, the open
/// record is sealed and appended, and a new one opened for the commands that come next. Records are numbered in the
/// order in which this process opens them, so that an answer can depend on a record that isn't in the log yet.
///
/// Invariant: `durable` < `open`, and at most one sealed record lies between them.
struct CommitQueue: ~Copyable {
    /// The last record in the log, which the next one follows.
    var tail: ShardTail
    /// The number of the open record, whether or not it has commands yet.
    private(set) var open: UInt64 = 1
    /// Every record up to this number is in the log, or its loss was reported.
    private(set) var durable: UInt64 = 0
    /// The length of `record`. Kept apart: `record?.byteCount` may read a record that is gone (Swift 6.3, unoptimized).
    private(set) var openByteCount = 0
    /// Whether the last record that was `put` has no operations.
    private(set) var isLease = false
    /// The answers that wait for a record, in the order of coming.
    private(set) var waiters: [Waiter] = []
    /// Nil if the open record has no commands.
    private var record: RecordBuilder?
    private var spareWaiters: [Waiter] = []
    /// The newest records that a bulk load, and anybody else, has waited for.
    private var lastBulk: UInt64 = 0
    private var lastUrgent: UInt64 = 0

    /// The record of a step that was abandoned. Its answers fail when the shard reloads.
    static let never = UInt64.max

    private static let keptWaiterCount = 512

    init(behind tail: ShardTail) { self.tail = tail }

    // MARK: The open record

    /// Whether there is something to append.
    var hasRecord: Bool { record != nil }

    /// Whether a bulk load waits for the open record, and nobody else does.
    var isBulk: Bool { lastBulk == open && lastUrgent < open }

    /// The newest record that anything in memory depends on.
    var newest: UInt64 { record == nil ? open - 1 : open }

    /// Takes the open record out to add commands; `put` brings it back.
    mutating func take() -> RecordBuilder? { record.take() }

    mutating func put(_ builder: consuming RecordBuilder) {
        openByteCount = builder.byteCount
        isLease = builder.isEmpty
        record = consume builder
    }

    /// Closes the open record, to be appended: commands that come now join the next one. Nil if there is nothing to
    /// append.
    mutating func seal() -> RecordBuilder? {
        guard record != nil else { return nil }
        open += 1
        openByteCount = 0
        return record.take()
    }

    /// Drops the commands that were not sealed yet.
    mutating func dropRecord() {
        record = nil
        openByteCount = 0
    }

    // MARK: The log

    /// The log has accepted a record.
    mutating func advanceTail(by record: EncodedRecord, epoch: UInt64, at position: LogPosition) {
        tail.position = position
        tail.number += 1
        tail.hash = record.hash
        tail.epoch = epoch
    }

    /// Nothing that was sealed is on its way any more. Its answers are due.
    mutating func settle() { durable = open - 1 }

    /// Memory was replaced, and reflects the log up to `tail`. What depended on earlier records doesn't any more.
    mutating func restart(behind tail: ShardTail) {
        self.tail = tail
        open += 1
        durable = open - 1
    }

    // MARK: Answers

    mutating func wait(for number: UInt64, _ recipient: Waiter.Recipient, isBulk: Bool = false) {
        if number == Self.never {
            // No record has to hurry for it.
        } else if isBulk {
            lastBulk = max(lastBulk, number)
        } else {
            lastUrgent = max(lastUrgent, number)
        }
        waiters.append(Waiter(number: number, recipient: recipient))
    }

    /// Removes the answers that wait for a record up to `number`, to be given by the caller: an answer may bring the
    /// next command.
    mutating func takeWaiters(upTo number: UInt64) -> [Waiter] {
        var due = exchange(&spareWaiters, with: [])
        // A reader may come after a writer and yet wait for an earlier record.
        var dueCount = 0
        for index in waiters.indices where waiters[index].number <= number { dueCount += 1 }
        if dueCount == waiters.count { return exchange(&waiters, with: due) }
        var keptCount = 0
        for index in waiters.indices {
            if waiters[index].number <= number {
                due.append(waiters[index])
            } else {
                waiters.swapAt(keptCount, index)
                keptCount += 1
            }
        }
        waiters.removeLast(dueCount)
        return due
    }

    /// Keeps the memory of a list that `takeWaiters` returned.
    mutating func reuse(_ answered: consuming [Waiter]) {
        spareWaiters = consume answered
        spareWaiters.removeAll(keepingCapacity: spareWaiters.count <= Self.keptWaiterCount)
    }

    mutating func remove(_ work: any ShardWork) { waiters.removeAll { $0.isFor(work) } }

    mutating func remove(_ reader: ImpatientReader) {
        waiters.removeAll { if case .reader(let waiting) = $0.recipient { waiting === reader } else { false } }
    }
}

extension CommitQueue {
    /// An answer that depends on a record which isn't durable yet.
    struct Waiter {
        let number: UInt64
        let recipient: Recipient

        enum Recipient {
            // Indirect, or the size of a waiter would be known only at run time, which makes every copy a call.
            indirect case task(CheckedContinuation<Result<LogPosition, ServiceError>, Never>)
            case reader(ImpatientReader)
            case work(any ShardWork)
            case waitingWork(any WaitingWork)
            case call(@Sendable (Result<LogPosition, ServiceError>) -> Void)
        }

        func isFor(_ work: any ShardWork) -> Bool { if case .work(let own) = recipient { own === work } else { false } }

        func answer(_ result: Result<LogPosition, ServiceError>) {
            switch recipient {
            case .task(let continuation): continuation.resume(returning: result)
            case .reader(let reader): reader.tell(result)
            case .call(let call): call(result)
            case .work(let work): work.finish(result)
            case .waitingWork(let work): work.finish(result.map { _ in () })
            }
        }
    }
}

/// Where a shard's history ends, and with what.
struct ShardTail: Hashable, Sendable {
    var position: LogPosition?
    var number: UInt64 = 0
    var hash = ChainHash.zero
    var epoch: UInt64 = 0
    /// Whether this process wrote the latest claim.
    var isClaimed = false
}
