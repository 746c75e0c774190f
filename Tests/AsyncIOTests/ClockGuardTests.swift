import AsyncIO
import Testing

struct ClockGuardTests {
    private let day: Int64 = 86_400_000
    private let wait: Int64 = 300_000

    private func jumped(by offset: Int64) -> ClockGuard {
        var clock = ClockGuard(trusted: 0, machineOffset: 0, steadySince: -day, waitMilliseconds: wait)
        clock.observe(offset: offset, at: 0)
        return clock
    }

    @Test("Only a jump ahead by more than a minute is held back")
    func tolerance() {
        let leads = [-day, 60_000, 60_001].map { jumped(by: $0).lead }
        #expect(leads == [0, 0, 60_001])
    }

    @Test("Another jump restarts the wait")
    func waiting() {
        var clock = jumped(by: day)
        clock.observe(offset: 2 * day, at: 1)
        let results = [clock.consult([], at: wait), clock.consult([], at: wait + 1)]
        #expect(results == [nil, .waiting])
        #expect(clock.lead == 0)
    }

    @Test("A clock that jumps back may return, unless it has stayed there")
    func returning() {
        var (brief, lasting) = (jumped(by: -day), jumped(by: -day))
        lasting.observe(offset: -day, at: wait)
        brief.observe(offset: 0, at: 1)
        lasting.observe(offset: 0, at: wait + 1)
        #expect(brief.lead == 0)
        #expect(lasting.lead == day)
    }

    @Test("NTP and peers confirm a jump unless they are outvoted")
    func votes() {
        func vote(_ yes: [ClockGuard.Witness.Source], _ no: [ClockGuard.Witness.Source]) -> ClockGuard.Confirmation? {
            var clock = jumped(by: day)
            let supporters = yes.map { ClockGuard.Witness($0, offset: day) }
            return clock.consult(supporters + no.map { ClockGuard.Witness($0, offset: 0) }, at: 1)
        }
        #expect(vote([.ntp], []) == .ntp)
        #expect(vote([.ntp], [.peer, .peer]) == nil)
        #expect(vote([.peer], [.database]) == .peers)
        #expect(vote([.waitingPeer], []) == .peers)
        #expect(vote([.waitingPeer, .waitingPeer], [.database]) == nil)
        #expect(vote([.database], []) == nil)
    }

    @Test("An outvoted node takes the others' time, and their brief absence confirms nothing")
    func outvoted() {
        var clock = jumped(by: 3 * day)
        let results = [clock.consult([.init(.peer, offset: day)], at: wait), clock.consult([], at: wait + 1)]
        #expect(results == [nil, nil])
        #expect(clock.lead == 2 * day)
    }
}
