import Foundation
import JetStreamSupport
import TestSupport
import Testing

extension RealClusters {
    @Suite("The cluster to try out, cluster/launch.py", .timeLimit(.minutes(5)))
    struct LauncherTests {
        @Test("A node that is killed is named, the rest goes on, and the command that is printed brings it back")
        func killedNode() throws {
            let directory = try TemporaryDirectory()
            defer { directory.remove() }
            let http = try freePort()
            let metrics = try freePort()
            let launcher = try ChildProcess(
                [
                    "/usr/bin/python3", "-B", "cluster/launch.py", try Laureld.binary(), NATSServer.program,
                    "--nodes", "1", "--shards", "2", "--directory", directory.path + "/it", "--http", "\(http)",
                    "--redis", "\(try freePort())", "--admin", "\(try freePort())", "--telemetry", "\(metrics)",
                ], directory: NATSServer.repository)
            defer {
                launcher.signal(SIGINT)
                _ = try? launcher.wait()
            }
            let line = try #require(launcher.output.line(containing: "node-1: http://"), "\(launcher.output.text)")
            let id = try #require(line.firstMatch(of: /pid ([0-9]+)/).flatMap { pid_t($0.1) })
            _ = try #require(launcher.output.line(containing: "The cluster is ready"))
            #expect(try Client(port: metrics, key: "").get("/metrics").status == 200)
            #expect(launcher.output.text.contains("log server log-3, pid "))
            kill(id, SIGKILL)
            let gone = try #require(launcher.output.line(containing: "node-1 is gone"))
            #expect(gone.contains("signal 9"))
            let command = try #require(launcher.output.line(containing: "--start node-1"))
            let (status, text) = try ChildProcess.run(["/bin/sh", "-c", command])
            #expect(status == .exited(0) && text.contains("node-1 is back: http://127.0.0.1:\(http)"), "\(text)")
            #expect(try Client(port: http, key: "").get("/readyz").status == 200)
            // It runs, and there is no other.
            #expect(try ChildProcess.run(["/bin/sh", "-c", command]).text.contains("node-1 is running"))
            let other = command.replacing("node-1", with: "node-7")
            #expect(try ChildProcess.run(["/bin/sh", "-c", other]).status == .exited(1))
        }
    }
}
