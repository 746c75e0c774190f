import Foundation
import Testing
import TestSupport

extension RealProcess {
    @Suite("A node that nobody listens to")
    struct UnheardTests {
        /// Where it listens, as the log on standard error has it.
        private func port(_ process: ChildProcess) throws -> Int {
            guard let line = process.output.line(containing: "listening on 127.0.0.1:"),
                let port = line.firstMatch(of: /listening on 127\.0\.0\.1:(\d+)/).flatMap({ Int($0.1) })
            else { throw Laureld.Refusal(status: try process.wait(), text: process.output.text) }
            return port
        }

        private func client(_ port: Int, _ data: String) throws -> Client {
            try eventually("the node is ready") {
                let connection = try HTTPConnection(port: port)
                try connection.send(HTTPConnection.request("GET", "/readyz", headers: [], body: nil))
                return try connection.receive().status == 200 ? () : nil
            }
            let key = try String(contentsOfFile: data + "/admin.key", encoding: .utf8)
            return Client(port: port, key: key.trimmingCharacters(in: .newlines))
        }

        @Test(
            "serves and stops although what it says can't be written",
            arguments: [">/dev/full", "> >(head -1 >/dev/null)", ">&-", "</dev/null >/dev/null"])
        func unwritable(redirection: String) async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let process = try Laureld.launch(
                    data: data, command: ["/bin/bash", "-c", "exec \"$@\" \(redirection)", "bash"])
                defer { process.signal(SIGKILL) }
                let client = try client(try port(process), data)
                try client.createLeaderboard(#"{"id":"a"}"#)
                try client.submit("a", "ann", 1)
                process.signal(SIGTERM)
                #expect(try process.wait() == .exited(0), "\(process.output.text)")
                // A closed standard output has become nobody else's file.
                let (status, text) = try Laureld.verify(data)
                #expect(status == .exited(0), "\(text)")
            }
        }

        @Test("serves and stops although nobody reads the pipe that all it says goes to")
        func unread() async throws {
            try await TemporaryDirectory.with { directory in
                let (data, pipe) = (directory.path + "/data", directory.path + "/pipe")
                guard mkfifo(pipe, 0o600) == 0 else { throw Failure(systemError()) }
                // Opened for both, a pipe has a reader for as long as the process lives: itself, and it never reads.
                let process = try Laureld.launch(
                    data: data, settings: Laureld.quietSettings + ["log-level=trace", "access-log=-"],
                    command: ["/bin/bash", "-c", #"pipe=$1; shift; exec "$@" <>"$pipe" >&0 2>&1"#, "bash", pipe])
                defer { process.signal(SIGKILL) }
                let reader = try #require(FileHandle(forReadingAtPath: pipe))
                var text = ""
                var port: Int?
                while port == nil {
                    let piece = reader.availableData
                    guard !piece.isEmpty else { throw Failure("it ended: \(text)") }
                    text += String(decoding: piece, as: UTF8.self)
                    port = text.firstMatch(of: /Laurel listens on http:\/\/127\.0\.0\.1:(\d+),/).flatMap { Int($0.1) }
                }
                let client = try client(port!, data)
                try client.createLeaderboard(#"{"id":"a"}"#)
                // More than a pipe holds.
                for number in 0..<1000 { try client.submit("a", "u\(number)", number) }
                #expect(try client.get("/v1/leaderboards/a/top").status == 200)
                process.signal(SIGTERM)
                #expect(try process.wait() == .exited(0))
                try reader.close()
                let again = try Laureld(data: data)
                #expect(try again.client().get("/v1/leaderboards/a/rank/u7").status == 200)
                #expect(try again.stop() == .exited(0))
            }
        }
    }
}
