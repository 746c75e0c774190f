import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Logs in earlier forms")
struct RecordedLogTests {
    @Test(
        "They replay to the recorded state, also across a checkpoint, and have events",
        arguments: try RecordedLog.names())
    func replay(name: String) throws {
        let (log, harness) = (try RecordedLog(name), ShardHarness(at: Examples.start))
        #expect(try harness.replayed(log.payloads).stateHash().description == log.stateHash)
        for payload in log.payloads {
            try harness.replay(payload)
            harness.checkpoint()
            try harness.restart()
        }
        #expect(try harness.stateHash().description == log.stateHash)
        var (places, boards) = (RecordPlaces(), FeedBoards())
        #expect(try !places.events(of: log.payloads, &boards).isEmpty)
    }
}
