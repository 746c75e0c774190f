import Foundation
import TestSupport
import Testing

extension RealProcess.DashboardTests {
    @Test("A leaderboard says when it has become too large for snapshots")
    func outgrownSnapshots() async throws {
        try await TemporaryDirectory.with { directory in
            let node = try AdminNode(directory)
            let (visitor, client) = (try signedIn(node), node.laureld.client())
            try client.createLeaderboard(#"{"id":"race","windows":[{"name":"days","every":"day","snapshots":7}]}"#)
            func warnings() throws -> [Bool] {
                [
                    try visitor.ask("GET", "/p/default/leaderboards/race").text.contains("more than 200,000 players"),
                    try client.get("/v1/leaderboards/race/top?at=2020-01-01T00:00:00Z").text.contains("200000 entries"),
                ]
            }
            let lines = (1...200_000).map { #"{"leaderboard":"race","user":"p\#($0)","score":\#($0)}"# }
            #expect(try client.upload(lines).status == 200)
            #expect(try warnings() == [false, false])
            try client.submit("race", "ann", 5)
            #expect(try warnings() == [true, true])
        }
    }
}
