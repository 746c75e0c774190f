import ShardModel
import Testing

@testable import Webhooks

@Suite("Which run goes to the verifier next")
struct RunQueueTests {
    private var queue = RunQueue()

    /// Each run's ID is its index.
    private mutating func list(players: [UInt8]) {
        let runs = players.enumerated().map { RunQueue.Entry(id: RunID(value: UInt64($0)), user: [$1], byteCount: 0) }
        queue.replace(with: runs)
    }

    /// Sends as many as may be in flight together.
    private mutating func send(at second: Int, _ outcome: RunQueue.Outcome, except player: UInt8 = 0) -> [UInt64] {
        var sent: [RunQueue.Entry] = []
        while let entry = queue.next(at: .seconds(second), admits: { user, _ in user != [player] }) {
            sent.append(entry)
        }
        for entry in sent { queue.finish(entry, outcome, at: .seconds(second), jitter: 0) }
        return sent.map(\.id.value)
    }

    @Test("A player has one request, and those whose runs fail leave room for others")
    mutating func fairness() {
        list(players: [1, 1, 2, 3, 4, 5, 6, 7, 8, 9])
        let rounds = [send(at: 0, .failed), send(at: 5, .failed)]
        let expected: [[UInt64]] = [[0, 2, 3, 4, 5, 6, 7, 8], [9, 1, 2, 3]]
        #expect(rounds == expected)
    }

    @Test("A newcomer waits for one run of each player, however many they have queued")
    mutating func turns() {
        let crowd: [UInt8] = (1...16).flatMap { repeatElement($0, count: 8) }
        list(players: crowd + [17])
        let first = send(at: 0, .deferred)
        list(players: crowd + [17])
        let rounds = [first, send(at: 5, .deferred), send(at: 10, .deferred)]
        #expect(rounds.map(\.first) == [0, 64, 128])
    }

    @Test("A player who is busy on other leaderboards holds nobody up, and isn't forgotten")
    mutating func admission() {
        list(players: [1, 2])
        let rounds = [send(at: 0, .decided, except: 1), send(at: 0, .decided, except: 1), send(at: 1, .decided)]
        let expected: [[UInt64]] = [[1], [], [0]]
        #expect(rounds == expected)
    }

    @Test("A failing run is retried for as long as it is pending")
    mutating func schedule() {
        list(players: [1])
        let times: [Int] = (0..<4000).filter { !send(at: $0, .failed).isEmpty }
        #expect(times == [0, 5, 305, 2105, 3905])
    }

    @Test("A person who keeps resuming the endpoint gets a run less and less often")
    mutating func repeatedHurry() {
        list(players: [1])
        let times: [Int] = (0..<100).filter { second in
            queue.hurry(at: .seconds(second))
            return !send(at: second, .deferred).isEmpty
        }
        #expect(times == [0, 1, 2, 3, 5, 9, 17, 33, 65])
    }

    @Test("Catching up waits for a run that rests briefly after a restore, but not for a retry")
    mutating func shortRest() {
        list(players: [1])
        _ = send(at: 0, .deferred)
        var waits = [queue.hasWork(at: .zero)]
        queue.hurry(at: .zero)
        waits.append(queue.hasWork(at: .zero))
        _ = send(at: 1, .failed)
        waits.append(queue.hasWork(at: .seconds(5)))
        #expect(waits == [false, true, false])
    }

    @Test("Successes allow one early attempt for each wait, and only a person repeats a deferred run")
    mutating func earlyAttempts() {
        list(players: [1])
        var rounds = [send(at: 0, .failed)]
        for count: UInt8 in 2...3 {
            list(players: Array(1...count))
            rounds += [send(at: 1, .deferred), send(at: 1, .failed)]
        }
        rounds.append(send(at: 5, .decided))
        queue.hurry(at: .seconds(6))
        rounds.append(send(at: 6, .decided))
        let expected: [[UInt64]] = [[0], [1], [0], [2], [], [0], [1, 2]]
        #expect(rounds == expected)
    }
}
