import Leaderboards
import ShardEngine
import ShardModel
import StoragePorts
import Testing

@testable import NodeRuntime

@Suite("The queue of commits", .timeLimit(.minutes(20)))
struct CommitQueueTests {
    private func record() -> RecordBuilder { RecordBuilder(time: Timestamp(milliseconds: 0)) }

    private func numbers(_ queue: borrowing CommitQueue) -> [UInt64] { [queue.durable, queue.newest, queue.open] }

    @Test("Commands that come while a record is on its way join the next one")
    func sealing() {
        var queue = CommitQueue(behind: ShardTail())
        let atFirst = numbers(queue)
        queue.put(record())
        let filled = numbers(queue)
        let byteCount = queue.openByteCount
        let first = queue.seal() != nil
        let sealed = numbers(queue)
        let nothing = queue.seal() == nil
        queue.put(record())
        let second = numbers(queue)
        #expect(atFirst == [0, 0, 1])
        #expect(filled == [0, 1, 1])
        #expect(byteCount > 0)
        #expect(first)
        #expect(sealed == [0, 1, 2])
        #expect(nothing)
        #expect(second == [0, 2, 2])
    }

    @Test("A durable record releases the answers that depend on it, and none of the next one's")
    func answers() {
        var queue = CommitQueue(behind: ShardTail())
        let work = (0..<4).map { _ in TestWork(.count) }
        queue.put(record())
        queue.wait(for: 1, .work(work[0]))
        _ = queue.seal()
        queue.put(record())
        queue.wait(for: 2, .work(work[1]))
        // A reader comes after a writer, and saw only what is on its way.
        queue.wait(for: 1, .work(work[2]))
        queue.settle()
        for waiter in queue.takeWaiters(upTo: queue.durable) { waiter.answer(.success(.start)) }
        #expect(work.map(\.endCount) == [1, 0, 1, 0])
        queue.wait(for: 2, .work(work[3]))
        _ = queue.seal()
        queue.settle()
        for waiter in queue.takeWaiters(upTo: queue.durable) { waiter.answer(.success(.start)) }
        #expect(work.map(\.endCount) == [1, 1, 1, 1])
        let left = queue.waiters.count
        #expect(left == 0)
    }

    @Test("The next record follows the last one that the log has accepted")
    func tail() {
        var chain = RecordChain(shard: ShardID(0))
        let claim = chain.next([], kind: .claim)
        var queue = CommitQueue(behind: ShardTail())
        queue.advanceTail(by: claim, epoch: 1, at: LogPosition(9))
        let tail = queue.tail
        #expect(tail == ShardTail(position: LogPosition(9), number: 1, hash: claim.hash, epoch: 1))
    }

    @Test("When memory is replaced, nothing in it depends on a record that isn't in the log")
    func restart() {
        var queue = CommitQueue(behind: ShardTail())
        queue.put(record())
        _ = queue.seal()
        queue.put(record())
        queue.dropRecord()
        let byteCount = queue.openByteCount
        queue.restart(behind: ShardTail(number: 7))
        let restarted = numbers(queue)
        let number = queue.tail.number
        #expect(byteCount == 0)
        #expect(restarted == [2, 2, 3])
        #expect(number == 7)
    }

    @Test("A read keeps an open record without commands, which others wait for")
    func openLease() async throws {
        let place = NodePlace()
        try await place.run { node async throws in
            #expect(try await node.shards()[0].keepsLeaseDuringRead())
        }
    }
}

extension ShardActor {
    fileprivate func keepsLeaseDuringRead() -> Bool {
        appendLease()
        _ = step { _ in }
        return commits.hasRecord
    }
}
