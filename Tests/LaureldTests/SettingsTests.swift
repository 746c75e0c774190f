import Foundation
import Testing
import TestSupport

extension RealProcess {
    @Suite("Settings as people write them")
    struct SettingsTests {
        /// Starts laureld with a file of settings. What it says of them ends it, as there is no such data directory, and none is made.
        private func complaint(
            _ file: Data?, flags: [String] = [], environment: [String: String] = [:]
        ) async throws -> String {
            try await TemporaryDirectory.with { directory in
                let path = directory.path + "/laurel.yaml"
                try file?.write(to: URL(filePath: path))
                let arguments = [try Laureld.binary(), "verify"] + (file == nil ? [] : ["--config", path]) + flags
                let outcome = try ChildProcess.run(arguments, environment: environment, directory: directory.path)
                #expect(outcome.status == .exited(1))
                return outcome.text.replacing(path, with: "laurel.yaml")
            }
        }

        private static let file =
            "# Ours\r\ndata-dir: /none/data\r\ntrusted-proxies:\r\n- 10.0.0.0/8\r\n- ::1\r\nshards:\t4\r\n"

        @Test(
            "A byte order mark, UTF-16, the line ends of Windows and lists are taken",
            arguments: [
                Data(file.utf8), Data([0xEF, 0xBB, 0xBF]) + Data(file.utf8),
                Data([0xFF, 0xFE]) + file.data(using: .utf16LittleEndian)!,
                Data("\n# nothing\ndata-dir: /none/data".utf8),
            ])
        func variants(file: Data) async throws {
            #expect(try await complaint(file) == "Error: /none/data is not a data directory of Laurel\n")
        }

        @Test(
            "What can't be taken is named with its line and what to do",
            arguments: [
                ("http: 127.0.0.1:0\n\tredis: off\n", "line 2: begins with a tab"),
                ("shards: 4\n  redis: off\n", "line 2: begins with a space"),
                ("http:127.0.0.1:0\n", "line 1: is not 'key: value': write 'http: …', with a space after the colon"),
                ("shards: 4\nhttp = 127.0.0.1:0\n", "line 2: is not 'key: value': write 'http: …'"),
                ("shards:\u{A0}4\n", "line 1: has a special space (U+A0)"),
                ("data-dir: “/none”\n", "data-dir: '“/none”' has typographic quotes"),
                ("shards: 4\nshards: 5\n", "shards: is given twice"),
                ("access-log: -\n", "line 1: a single - needs quotes: access-log: \"-\""),
                ("data_dir: /none\n", "data_dir: there is no such setting; is it data-dir?"),
                ("redis:\n", "redis: is set, but empty"),
                ("memory-bytes-max: 4 GiB\n", "'4 GiB' is not an integer: write 4294967296"),
                ("cluster-log-password: 'secret\n", "is not YAML"),
            ])
        func mistakes(file: String, words: String) async throws {
            let text = try await complaint(Data(file.utf8))
            #expect(text.contains("The configuration has a mistake:\n  laurel.yaml"), "\(text)")
            #expect(text.contains(words), "\(text)")
            #expect(!text.contains("secret"))
        }

        @Test("A file in an older encoding is named with the line")
        func encoding() async throws {
            let text = try await complaint(Data("shards: 4\ncluster-zone: K".utf8) + Data([0xF6, 0x6C, 0x6E, 0x0A]))
            #expect(text.contains("laurel.yaml, line 2: isn't UTF-8. Save the file as UTF-8"), "\(text)")
        }

        @Test("Variables of others that begin like settings are left alone, and a mistyped one is not")
        func variables() async throws {
            let others = [
                "LAUREL_SERVICE_HOST": "10.0.0.11", "LAUREL_SERVICE_PORT": "8080", "LAUREL_SERVICE_PORT_HTTP": "8080",
                "LAUREL_PORT": "tcp://10.0.0.11:8080", "LAUREL_PORT_8080_TCP": "tcp://10.0.0.11:8080",
                "LAUREL_PORT_8080_TCP_ADDR": "10.0.0.11", "LAUREL_REDIS_PORT": "tcp://10.0.0.12:6379",
                "LAUREL_TOKEN": "x", "LAUREL_CA_FILE": "x", "LAUREL_KEY": "x", "LAUREL_NATS_NAME": "log-1",
                "LAUREL_SHARDS": " 4\r",
            ]
            let flags = ["--data-dir", "/none/data"]
            #expect(
                try await complaint(nil, flags: flags, environment: others)
                    == "Error: /none/data is not a data directory of Laurel\n")
            let text = try await complaint(
                nil, flags: flags, environment: ["LAUREL_PORT": "80", "LAUREL_REDIS": "", "LAUREL_CONFIG": ""])
            #expect(text.contains("3 mistakes"), "\(text)")
            #expect(text.contains("LAUREL_PORT: there is no such setting"), "\(text)")
            #expect(text.contains("LAUREL_REDIS: is set, but empty"), "\(text)")
        }

        @Test("LAUREL_HTTP may be http://host:port, as for the command laurel, and other URLs are refused with advice")
        func urlOfHTTP() async throws {
            try await TemporaryDirectory.with { directory in
                let process = try ChildProcess(
                    [try Laureld.binary(), "--set", Laureld.logOnly[0]],
                    environment: ["LAUREL_HTTP": "http://127.0.0.1:0/"], directory: directory.path)
                #expect(process.output.line(containing: "Laurel listens on http://127.0.0.1:") != nil)
                process.signal(SIGKILL)
                try process.wait()
            }
            for url in ["https://127.0.0.1:8080", "http://127.0.0.1"] {
                let text = try await complaint(nil, environment: ["LAUREL_HTTP": url])
                #expect(text.contains("LAUREL_HTTP: '\(url)' is a URL") && text.contains("unset it"), "\(text)")
            }
        }

        @Test("What is said of names and addresses is checked")
        func names() async throws {
            let wrong = [
                "node-name=a b", "public-url=scores.example", "public-url=https://a.example?x=1", "public-url=ftp://a",
                "redis-announce=::1:6379", "redis-announce=[::1", "redis-announce=a/b", "redis-announce=a:0",
            ]
            let text = try await complaint(nil, flags: wrong.flatMap { ["--set", $0] })
            #expect(text.contains("\(wrong.count) mistakes"), "\(text)")
            let right = [
                "data-dir=/none/data", "node-name=db-1.a_b", "public-url=https://a.example/scores/",
                "redis-announce=[2001:db8::7]:6379", "redis-announce=[2001:db8::7]", "redis-announce=a.example",
                "redis-announce=a.example:6379", "redis-announce=off", "public-url=off",
            ]
            #expect(
                try await complaint(nil, flags: right.flatMap { ["--set", $0] })
                    == "Error: /none/data is not a data directory of Laurel\n")
        }

        @Test("laureld settings shows what a node would have, and from where, without secrets")
        func shown() async throws {
            let text = try ChildProcess.run(
                [try Laureld.binary(), "settings", "--redis", "127.0.0.1:1", "--set", "redis-tls=no"],
                environment: ["LAUREL_PEPPER": String(repeating: "ab", count: 32), "LAUREL_SHARDS": "4"]
            ).text
            for line in [
                /http +127\.0\.0\.1:8080/, /redis +127\.0\.0\.1:1  from --redis/, /shards +4  from LAUREL_SHARDS/,
                /pepper +\(not shown\)  from LAUREL_PEPPER/, /redis-tls +no  from --redis-tls/,
            ] {
                #expect(text.split(separator: "\n").contains { $0.wholeMatch(of: line) != nil }, "\(text)")
            }
            let one = try ChildProcess.run([try Laureld.binary(), "settings", "http-idle-seconds"])
            #expect(one.status == .exited(0))
            #expect(one.text.contains("LAUREL_HTTP_IDLE_SECONDS=…"), "\(one.text)")
        }
    }
}
