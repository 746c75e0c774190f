import Testing
import TestSupport

extension RealProcess {
    /// Clients go by what COMMAND tells them: where keys are, and which node to ask.
    @Suite("What clients are told of commands")
    struct CommandTableTests {
        @Test("Each command that a redis-server knows, too, is described as there", arguments: [2, 3])
        func table(version: Int) throws {
            let directory = try TemporaryDirectory()
            defer { directory.remove() }
            let redis = try RedisServer(directory: directory.path)
            let laureld = try Laureld(data: directory.path + "/data", settings: RedisProtocolTests.settings)
            let (status, text) = try ChildProcess.run([
                Repository.python, Repository.path + "/Tests/LaureldTests/Redis/command_table.py", "\(redis.port)",
                "\(try laureld.redisPort())", laureld.key, "\(version)",
            ])
            #expect(status == .exited(0) && text.contains(" 0 differences"), "\(text)")
            try redis.stop()
            #expect(try laureld.stop() == .exited(0))
        }
    }
}
