import NodeCalls
import Testing

@testable import Routing

@Suite struct RegionContactTests {
    @Test(
        "A mirror answers for players however long an outage lasts, unless it fell behind before",
        arguments: [1, 99_999])
    func mirrorAge(outageSeconds: Int) {
        let (lostAt, outage) = (Duration.seconds(500), Duration.seconds(outageSeconds))
        let bound = RegionContact(servedAt: lostAt).mirrorAgeMax(at: lostAt + outage)
        #expect(bound - outage == .seconds(10))
    }

    @Test("A node that has never seen the region work accepts its mirror as it is")
    func restart() {
        #expect(RegionContact().mirrorAgeMax(at: .seconds(1)) == ReadOptions.anyAge)
    }
}
