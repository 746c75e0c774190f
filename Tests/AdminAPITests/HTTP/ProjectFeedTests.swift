import ControlPlane
import EventHistories
import Formats
import InMemoryPorts
import Leaderboards
import NodeCalls
import ShardModel
import Testing

@testable import AdminUseCases
@testable import UseCases

@Suite struct ProjectFeedTests {
    private let game = ProjectID(unchecked: "game")

    @Test("A project sees its own gaps and shared ones since its creation, or that they are unknown")
    func gaps() async throws {
        let office = try await Office()
        _ = try await office.tenant()
        _ = try await office.project()
        let gaps: [(project: String?, seconds: Int)] = [(nil, -1), (nil, 1), ("other", 2), ("game", 3)]
        for (index, gap) in gaps.enumerated() {
            let place = ShardPoint(position: .start, number: 9, hash: .zero, epoch: 1)
            var part = FeedPart(shard: ShardID(.init(index)), after: nil, place: place)
            part.gap = FeedGap(records: 2...4, reason: .cut)
            part.gap?.project = gap.project
            _ = try await office.history.take([part], upTo: nil, at: Office.start.advanced(by: .seconds(gap.seconds)))
        }
        let feed = try await office.administration.feed(of: game, Office.chief)
        #expect(feed.gaps?.map(\.gap.project) == ["game", nil])
        office.history.fail(with: .unavailable("away"))
        #expect(try await office.administration.feed(of: game, Office.chief).gaps == nil)
    }
}
