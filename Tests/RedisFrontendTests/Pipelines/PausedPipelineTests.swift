import Leaderboards
import NIOCore
import NodeCalls
import RedisProtocol
import ShardEngine
import Synchronization
import Testing

@testable import RedisFrontend

@Suite("Forwarded pipelines that pause")
struct PausedPipelineTests {
    /// The replies to 300 increments, of which each time slice takes 128.
    private func replies(secondRecordFailing error: ServiceError?) -> [String] {
        let shards = HandShards()
        let replies = Mutex<[String]>([])
        shards.slice = TimeSlice(of: .zero, by: SystemClock())
        shards.hold()
        var writer = ReplyWriter()
        for _ in 0..<300 { writer.array(["ZINCRBY", "a", "1", "ann"].map { Argument($0.utf8) }) }
        CommandExecution(service: shards, configuration: RedisConfiguration())
            .begin(CommandsRequest(project: "p", version: .v2, writer), KeyCache(service: shards)) { result in
                guard case .success(let all) = result else { return }
                replies.withLock { $0 = all.replies.map { $0.isErrorReply ? "error" : String(buffer: $0) } }
            }
        shards.carryOut()
        shards.lossOfRecords = error
        while shards.carryOut() {}
        return replies.withLock { $0 }
    }

    private func sums(through count: Int) -> [String] { (1...count).map { "$\(String($0).count)\r\n\($0)\r\n" } }

    @Test("continue on the owner")
    func whole() { #expect(replies(secondRecordFailing: nil) == sums(through: 300)) }

    @Test("leave to a new owner only the commands that aren't durable")
    func moved() { #expect(replies(secondRecordFailing: .moved(to: 2)) == sums(through: 128)) }

    @Test("keep the sender from repeating commands that may have counted")
    func unknown() {
        let expected = sums(through: 128) + repeatElement("error", count: 172)
        #expect(replies(secondRecordFailing: .outcomeUnknown("the log is silent")) == expected)
    }
}
