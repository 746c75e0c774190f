import Admission
import Testing

@Suite("Fair shares of the rate and the month")
struct DeviceUseTests {
    @Test("A flood costs no honest score and hardly a read, and the rates hold", arguments: [1, 3], [100, 400, 2000])
    func flood(nodeCount: Int, perSecond: Int) {
        for (sizes, readPercent) in [([1], 0), ([1], 33), ([1], 100), ([1, 10, 50], 33)] {
            var game = FloodedGame(nodeCount: nodeCount, seed: perSecond)
            game.play(seconds: 90, floodPerSecond: perSecond, batchSizes: sizes, readPercent: readPercent)
            #expect(game.refusedScoreCount == 0)
            #expect(70 * 50..<90 * 50 + 2400 ~= game.admittedCount)
            #expect(game.reserveCount < 70 * 50 + 2400)
            #expect(percent(game.homeReads) == 100)
            #expect(percent(game.classroomReads) >= 98)
        }
    }

    @Test("Twenty addresses that send as much as a classroom cost it no score, and few reads", arguments: [33, 67])
    func lookalikes(readPercent: Int) {
        var game = FloodedGame(nodeCount: 3, seed: 75)
        game.play(seconds: 600, floodPerSecond: 75, batchSizes: [1], readPercent: readPercent)
        #expect(game.refusedScoreCount == 0)
        #expect(percent(game.homeReads) == 100)
        #expect(percent(game.classroomReads) >= 85)
    }

    @Test(
        "A flood of batches has a small onset, gets as little from three nodes as from one, and only delays a backlog",
        arguments: [1, 3])
    func batches(nodeCount: Int) {
        var game = FloodedGame(nodeCount: nodeCount, seed: 1)
        (game.hasBacklogs, game.floodGuestCount) = (true, 80)
        game.play(seconds: 90, floodPerSecond: 210, batchSizes: [1, 1, 1, 1, 1, 1, 4, 8, 32], readPercent: 25)
        #expect(game.refusedScoreCount == 0)
        #expect(game.backlogs.isEmpty)
        #expect(game.onsetCount < 300)
        #expect(game.lateCount < 50)
    }

    private func percent(_ reads: [Bool]) -> Int { 100 * reads.count { $0 } / reads.count }

    @Test("Without shares, the flood costs most honest scores")
    func canary() {
        var game = FloodedGame(nodeCount: 1, seed: 1)
        game.treatsAllAlike = true
        game.play(seconds: 40, floodPerSecond: 400, batchSizes: [1])
        #expect(game.refusedScoreCount > 50)
    }

    @Test("Made-up callers neither hide a heavy one nor burden a new one, and use is forgotten")
    func crowd() throws {
        let limit = try RateLimit(requests: 50, per: .seconds(1), burst: 100)
        var use = DeviceUse()
        func depth(of caller: Int, cost: Int = 1, second: UInt64 = 1) -> Int {
            let request = DeviceRequest.made(.write, cost: cost, from: caller, as: caller)
            return use.depth(for: request, under: limit, now: moment(second * 1_000_000_000))
        }
        let fresh = depth(of: 0)
        for _ in 0..<99 { _ = depth(of: 0) }
        #expect(depth(of: 0, cost: 100) == 100)
        let others = Set((1...20_000).map { depth(of: $0) })
        #expect(others == [fresh])
        #expect(depth(of: 0) == 100)
        #expect(depth(of: 0, second: 120) == fresh)
    }

    @Test("Twenty addresses with any number of guests can't use up the month", arguments: [0, 15, 28])
    func month(firstDay: Int) {
        var (use, used, guest) = (DeviceUse(), Int64(0), 0)
        for hour in 0..<31 * 24 {
            func send(_ cost: Int, from address: Int) -> Bool {
                guest += 1
                let request = DeviceRequest.made(.write, cost: cost, from: address, as: guest)
                let share = MonthShare.allowed(of: 1_000_000, used: used, elapsed: Double(hour / 24) / 30)
                let fits = use.count(request, now: moment(UInt64(hour) * 3_600_000_000_000)).fits(share)
                if fits { used += Int64(cost) } else { use.discount(request) }
                return fits
            }
            while hour / 24 >= firstDay, (0..<20).count(where: { send(200, from: $0) }) > 0 {}
            let isHonestAdmitted = send(200, from: 100 + hour % 200)
            #expect(isHonestAdmitted)
        }
        #expect(used < 950_000)
    }
}
