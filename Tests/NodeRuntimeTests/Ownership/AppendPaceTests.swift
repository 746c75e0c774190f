import Synchronization
import Testing

@testable import NodeRuntime

@Suite("The pace of appends", .timeLimit(.minutes(20)))
struct AppendPaceTests {
    /// Enters, and lists who has a place.
    private final class Entrants: Sendable {
        let pace: AppendPace
        private let entered = Mutex<[(name: Int, ticket: UInt64)]>([])

        init(_ pace: AppendPace) { self.pace = pace }

        var names: [Int] { entered.withLock { $0.map(\.name) } }
        func ticket(of name: Int) -> UInt64 { entered.withLock { $0.first { $0.name == name }!.ticket } }

        func enter(_ name: Int, at now: Duration = .zero) async {
            let ticket = await pace.enter(at: now)
            entered.withLock { $0.append((name, ticket)) }
        }

        func leave(_ name: Int, at now: Duration = .zero) { pace.leave(ticket(of: name), at: now) }
    }

    @Test("Records that had to wait go together, in batches of limited size")
    func batches() async {
        let entrants = Entrants(AppendPace(atOnce: 2))
        let last = AppendPace.batchCountMax + 3
        await entrants.enter(1)
        await entrants.enter(2)
        await withTaskGroup(of: Void.self) { group in
            for name in 3...last {
                group.addTask { await entrants.enter(name) }
                await until { entrants.pace.waitingCount == name - 2 }
            }
            #expect(entrants.names == [1, 2])
            entrants.leave(1)
            await until { entrants.names.count == last - 1 }
            // Record 2 is slow, and the next batch doesn't wait for it.
            for name in 3..<last {
                #expect(entrants.pace.waitingCount == 1)
                entrants.leave(name)
            }
        }
        #expect(entrants.names.last == last)
    }

    @Test("A record that takes long holds up no others, and in the end gives back only its own place")
    func late() async {
        let entrants = Entrants(AppendPace(atOnce: 1))
        await entrants.enter(1)
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await entrants.enter(2) }
            await until { entrants.pace.waitingCount == 1 }
            entrants.pace.expire(at: AppendPace.keptFor - .milliseconds(1))
            #expect(entrants.names == [1])
            entrants.pace.expire(at: AppendPace.keptFor)
            await until { entrants.names == [1, 2] }
            group.addTask { await entrants.enter(3) }
            await until { entrants.pace.waitingCount == 1 }
            entrants.leave(1)
            #expect(entrants.pace.waitingCount == 1)
            entrants.leave(2)
            await until { entrants.names == [1, 2, 3] }
        }
    }

    @Test("At most four large records are on their way, and scores, leases and other groups pass those that wait")
    func lanes() async {
        let (lanes, size) = (AppendLanes(groupCount: 2), BulkState.byteCountMax)
        let large = Entrants(lanes.pace(inGroup: 0, byteCount: size, isLease: false))
        await large.enter(1)
        await large.enter(2)
        await withTaskGroup(of: Void.self) { group in
            for name in 3...6 {
                group.addTask { await large.enter(name) }
                await until { large.pace.waitingCount == name - 2 }
            }
            let others = [
                lanes.pace(inGroup: 0, byteCount: size - 1, isLease: false),
                lanes.pace(inGroup: 0, byteCount: 0, isLease: true),
                lanes.pace(inGroup: 1, byteCount: size, isLease: false),
            ]
            #expect(others.allSatisfy { $0.waitingCount == 0 })
            #expect(others[0] !== others[1])
            large.leave(1)
            #expect(large.pace.waitingCount == 1)
            large.pace.expire(at: AppendPace.keptFor)
        }
    }
}
