import Foundation
import Testing
import TestSupport

extension RealProcess {
    @Suite("Start and stop")
    struct StartUpTests {
        @Test("A second process on the same directory is refused and told who has it")
        func secondProcess() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let laureld = try Laureld(data: data)
                let refusal = try #require(try Laureld.refusal(data: data))
                #expect(refusal.status == .exited(1))
                #expect(refusal.text.contains("the log is open in process \(laureld.process.id)"), "\(refusal)")
                let (status, text) = try Laureld.verify(data)
                #expect(status == .exited(1))
                #expect(text.contains("process \(laureld.process.id)"), "\(text)")
                #expect(try laureld.client().get("/v1/leaderboards").status == 200)
            }
        }

        @Test("After the line that says that it is ready, all servers listen and the first request is served")
        func ready() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let process = try Laureld.launch(
                    data: data, settings: Laureld.logOnly + ["redis=127.0.0.1:0", "admin=127.0.0.1:0"])
                defer { process.signal(SIGKILL) }
                try #require(process.output.line(containing: "Laurel is ready.") != nil, "\(process.output.text)")
                let before = process.output.text.components(separatedBy: "Laurel is ready.")[0]
                for words in ["Recovered: ", "Laurel listens on", "Laurel speaks Redis", "Laurel is administered"] {
                    #expect(before.contains(words), "\(before)")
                }
                let key = try String(contentsOfFile: data + "/admin.key", encoding: .utf8)
                let client = Client(port: try Laureld.port(of: process), key: key.trimmingCharacters(in: .newlines))
                #expect(try client.get("/v1/leaderboards").status == 200)
                process.signal(SIGTERM)
                #expect(try process.wait() == .exited(0))
            }
        }

        @Test("No library is torn down under threads that may still use it, after a stop or after a failure")
        func libraries() async throws {
            try await TemporaryDirectory.with { directory in
                // The dynamic linker writes what it does into a file for each process.
                let (data, trace) = (directory.path + "/data", directory.path + "/trace")
                let environment = ["LD_DEBUG": "libs", "LD_DEBUG_OUTPUT": trace]
                let laureld = try Laureld(data: data, environment: environment)
                let refused = try Laureld.launch(data: data, environment: environment)
                #expect(try refused.wait() == .exited(1))
                #expect(try laureld.stop() == .exited(0))
                for process in [laureld.process, refused] {
                    let text = try String(contentsOfFile: "\(trace).\(process.id)", encoding: .utf8)
                    #expect(text.contains("calling init:") && !text.contains("calling fini:"))
                }
            }
        }

        @Test("A service manager hears that it is ready when the first request is served", arguments: ["", "@"])
        func serviceManager(prefix: String) async throws {
            let manager = """
                import os, socket, subprocess, sys
                manager = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
                manager.bind(os.environ["NOTIFY_SOCKET"].replace("@", chr(0)))
                manager.settimeout(\(patience))
                node = subprocess.Popen(sys.argv[1:])
                try:
                    # In one piece, since the node writes there too.
                    os.write(1, b"Heard: %s" % manager.recv(100) + os.linesep.encode())
                    subprocess.run(["curl", "--silent", "--fail", sys.argv[-1] + "/readyz"], check=True)
                finally:
                    node.kill()
                """
            try await TemporaryDirectory.with { directory in
                let laureld = [try Laureld.binary(), "--http", "127.0.0.1:\(try freePort())"]
                let (status, text) = try ChildProcess.run(
                    ["/usr/bin/python3", "-c", manager] + laureld,
                    environment: ["NOTIFY_SOCKET": prefix + directory.path + "/notify"], directory: directory.path)
                #expect(status == .exited(0) && text.contains("Heard: READY=1"), "\(text)")
            }
        }

        @Test("Data directories are created wherever their paths lead", arguments: ["d", "d/", "./a/b", "a//b/"])
        func paths(path: String) async throws {
            try await TemporaryDirectory.with { directory in
                let process = try ChildProcess(
                    [try Laureld.binary(), "--data-dir", path, "--http", "127.0.0.1:0"], directory: directory.path)
                #expect(process.output.line(containing: "Recovered: ") != nil, "\(process.output.text)")
                process.signal(SIGTERM)
                #expect(try process.wait() == .exited(0))
                #expect(FileManager.default.fileExists(atPath: "\(directory.path)/\(path)/node.yaml"))
            }
        }

        @Test("All mistakes of file, environment and flags are reported together, and nothing starts")
        func mistakes() async throws {
            try await TemporaryDirectory.with { directory in
                let file = directory.path + "/laurel.yaml"
                try "shards: many\ncolour: red\n".write(toFile: file, atomically: false, encoding: .utf8)
                let data = directory.path + "/data"
                let process = try ChildProcess(
                    [
                        try Laureld.binary(), "--config", file, "--data-dir", data, "--http", "nowhere", "--set",
                        "checkpoint-seconds=0", "--set", "tea=green",
                    ], environment: ["LAUREL_SHARDZ": "4", "LAUREL_HTTP_IDLE_SECONDS": "-1"])
                #expect(try process.wait() == .exited(1))
                let text = process.output.text
                #expect(text.contains("7 mistakes"), "\(text)")
                for mistake in [
                    "laurel.yaml: shards: 'many'", "laurel.yaml: colour: there is no such setting", "--http: 'nowhere'",
                    "--checkpoint-seconds: '0'", "--tea: there is no such setting",
                    "LAUREL_SHARDZ: there is no such setting", "LAUREL_HTTP_IDLE_SECONDS: '-1'",
                ] {
                    #expect(text.contains(mistake), "\(text)")
                }
                #expect(!FileManager.default.fileExists(atPath: data))
            }
        }

        @Test("A flag wins over the environment, and that over the file")
        func precedence() async throws {
            try await TemporaryDirectory.with { directory in
                let file = directory.path + "/laurel.yaml"
                let folders = ["file", "environment", "flag"].map { directory.path + "/" + $0 }
                try "data-dir: \(folders[0])\nshards: 2\n".write(toFile: file, atomically: false, encoding: .utf8)
                var arguments = [try Laureld.binary(), "--config", file, "--http", "127.0.0.1:0"]
                for (index, folder) in folders.enumerated() {
                    if index == 2 { arguments += ["--data-dir", folder] }
                    let process = try ChildProcess(
                        arguments, environment: index == 0 ? [:] : ["LAUREL_DATA_DIR": folders[1]])
                    #expect(process.output.line(containing: "data in \(folder)") != nil, "\(process.output.text)")
                    process.signal(SIGTERM)
                    #expect(try process.wait() == .exited(0))
                    let identity = try String(contentsOfFile: folder + "/node.yaml", encoding: .utf8)
                    #expect(identity.contains("shards: 2\n"))
                }
            }
        }

        @Test("The admin key is for its owner's eyes only, printed once, and stays the same")
        func adminKey() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let first = try Laureld(data: data)
                var status = stat()
                #expect(stat(data + "/admin.key", &status) == 0)
                #expect(status.st_mode & 0o777 == 0o600)
                #expect(first.key.wholeMatch(of: /lrl_live_[0-9A-Za-z]{38}/) != nil)
                #expect(first.process.output.text.components(separatedBy: first.key).count == 2)
                try first.kill()
                let second = try Laureld(data: data)
                #expect(second.key == first.key)
                #expect(!second.process.output.text.contains("lrl_live_"))
                #expect(try second.client().get("/v1/leaderboards").status == 200)
            }
        }

        @Test("Whoever starts it is told where it listens, where its key is, and where its documentation is")
        func firstLines() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let laureld = try Laureld(data: data, settings: ["public-url=https://scores.example/"])
                let output = laureld.process.output
                #expect(output.line(containing: "The key for requests is in \(data)/admin.key") != nil)
                #expect(output.line(containing: "The documentation is at https://scores.example/docs/") != nil)
                let connection = try HTTPConnection(port: laureld.port)
                try connection.send(HTTPConnection.request("GET", "/docs/", headers: [], body: nil))
                #expect(try connection.receive().status == 200)
            }
        }

        @Test("A changed pepper is reported at every start, until it is back or the earlier admin key is revoked")
        func changedPepper() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/laurel-data"
                let given = ["LAUREL_PEPPER": String(repeating: "ab", count: 32)]
                func output(_ environment: [String: String]) throws -> String {
                    let laureld = try Laureld(data: data, settings: Laureld.logOnly, environment: environment)
                    try laureld.kill()
                    return laureld.process.output.text
                }
                let warning = "The pepper has changed"
                #expect(try !output(given).contains(warning))
                let removed = try output([:])
                #expect(removed.contains(warning) && removed.contains("the file \(data)/pepper"), "\(removed)")
                #expect(try !output(given).contains(warning))

                let node = try AdminNode(directory)
                let advice = try #require(node.laureld.process.output.line(containing: "laurel keys revoke "))
                let id = String(try #require(advice.split(separator: " ").last))
                #expect(try node.run("keys", "revoke", id).code == 0)
                try node.laureld.kill()
                #expect(try !output([:]).contains(warning))
            }
        }

        @Test("A revoked admin key stays revoked under another pepper")
        func revokedKeyAndPepper() async throws {
            try await TemporaryDirectory.with { directory in
                let node = try AdminNode(directory)
                let keys = try node.run("keys", "list", "--project", "default", "--json").json()
                let id = try #require((keys["items"] as? [[String: Any]])?.first?["id"] as? String)
                #expect(try node.run("keys", "revoke", id).code == 0)
                try node.laureld.kill()
                let other = try Laureld(
                    data: directory.path + "/laurel-data", settings: Laureld.logOnly,
                    environment: ["LAUREL_PEPPER": String(repeating: "ab", count: 32)])
                #expect(try other.client().get("/v1/leaderboards").status == 401)
            }
        }

        @Test("The pepper is for its owner's eyes only, and neither it nor the key is ever printed again")
        func pepper() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let first = try Laureld(data: data, settings: Laureld.quietSettings + ["log-level=trace"])
                let pepper = try String(contentsOfFile: data + "/pepper", encoding: .utf8).prefix(64)
                #expect(pepper.wholeMatch(of: /[0-9a-f]{64}/) != nil)
                var status = stat()
                #expect(stat(data + "/pepper", &status) == 0)
                #expect(status.st_mode & 0o777 == 0o600)
                #expect(try first.client().get("/v1/leaderboards").status == 200)
                #expect(try Client(port: first.port, key: first.key + "x").get("/v1/leaderboards").status == 401)
                #expect(try first.stop() == .exited(0))
                let output = first.process.output.text
                #expect(!output.contains(pepper))
                #expect(output.components(separatedBy: first.key).count == 2)

                let mistake = try #require(
                    try Laureld.refusal(data: data, settings: ["pepper=\(pepper)0", "control=mysql://u:secret@h/d"]))
                #expect(mistake.text.contains("2 mistakes"))
                #expect(!mistake.text.contains(pepper))
                #expect(!mistake.text.contains("secret@"))
            }
        }

        @Test("A key of an older Laurel is named, with what to do, and another is made once it is moved away")
        func olderKey() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let first = try Laureld(data: data)
                try first.client().createLeaderboard(#"{"id":"a"}"#)
                #expect(try first.stop() == .exited(0))
                let old = "lb_live_" + String(repeating: "A", count: 38)
                try old.write(toFile: data + "/admin.key", atomically: false, encoding: .utf8)
                let refusal = try #require(try Laureld.refusal(data: data))
                #expect(refusal.status == .exited(1))
                #expect(refusal.text.contains("holds a key of an older Laurel"))
                #expect(refusal.text.contains("Move the file away"))
                #expect(!refusal.text.contains(old))
                try FileManager.default.removeItem(atPath: data + "/admin.key")
                let second = try Laureld(data: data)
                #expect(try second.client().get("/v1/leaderboards/a").status == 200)
                // Both are valid until one is revoked.
                #expect(try Client(port: second.port, key: first.key).get("/v1/leaderboards/a").status == 200)
            }
        }

        @Test("A port in use and another number of shards are named, and there is no start")
        func refusals() async throws {
            try await TemporaryDirectory.with { directory in
                let first = try Laureld(data: directory.path + "/first")
                let other = directory.path + "/other"
                let process = try ChildProcess(
                    [try Laureld.binary(), "--data-dir", other, "--http", "127.0.0.1:\(first.port)"])
                #expect(try process.wait() == .exited(1))
                // One sentence, and nothing was begun.
                #expect(
                    process.output.text == """
                        Error: http, from --http: 127.0.0.1:\(first.port) is in use (Address already in use): \
                        stop the program that listens there, or set http to another port

                        """)
                #expect(!FileManager.default.fileExists(atPath: other))
                let twice = try #require(
                    try Laureld.refusal(data: other, settings: ["redis=127.0.0.1:1", "admin=127.0.0.1:1"]))
                #expect(twice.text.contains("is also the address of redis"), "\(twice)")
                try first.kill()

                let shards = try Laureld.refusal(
                    data: directory.path + "/first", settings: Laureld.quietSettings + ["shards=8"])
                let refusal = try #require(shards)
                #expect(refusal.status == .exited(1))
                #expect(refusal.text.contains("was made with 256 shards, and 8 are configured"), "\(refusal)")
            }
        }

        @Test("A start that is refused while clients already knock says why")
        func refusedUnderLoad() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let laureld = try Laureld(data: data)
                try laureld.client().createLeaderboard(#"{"id":"a"}"#)
                try laureld.client().submit("a", "ann", 1)
                #expect(try laureld.stop() == .exited(0))
                // Checkpoints without their log: found out after the node listens.
                for name in ["/log", "/log.mark"] { try FileManager.default.removeItem(atPath: data + name) }
                var knockedCount = 0
                for _ in 0..<60 where knockedCount < 6 {
                    let process = try Laureld.launch(data: data, environment: ["SWIFT_BACKTRACE": "enable=no"])
                    // Recovery may fail before the port is announced.
                    if process.output.line(containing: "Laurel listens on") != nil {
                        knockedCount += 1
                        let port = try Laureld.port(of: process)
                        await withTaskGroup { group in
                            for _ in 0..<4 {
                                group.addTask {
                                    for _ in 0..<100_000 {
                                        guard (try? HTTPConnection(port: port)) != nil else { return }
                                    }
                                }
                            }
                        }
                    }
                    let status = try process.wait()
                    let text = process.output.text
                    // The reason must not be lost in a crash of the server that is stopped while it accepts.
                    #expect(status == .exited(1))
                    #expect(text.contains("the log ends before position"), "\(text.prefix(1000))")
                }
                #expect(knockedCount == 6)
            }
        }

        @Test("SIGTERM and SIGINT end it with 0 while requests are in flight", arguments: [SIGTERM, SIGINT])
        func stop(signal: Int32) async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                _ = try Torture(data: data, seed: 1)
                let laureld = try Laureld(data: data)
                let ledger = SharedLedger(Ledger())
                let surprises = await Load.run(
                    on: laureld, ledger: ledger, round: 0, seed: 9,
                    end: Load.End(afterSubmissions: 1500, moment: .afterSending) { laureld.process.signal(signal) })
                #expect(surprises == [])
                #expect(try laureld.process.wait() == .exited(0))
                #expect(laureld.process.output.text.contains("Laurel has stopped."))

                let again = try Laureld(data: data)
                let state = try TortureState(again.client())
                #expect(state.contradictions == [])
                // What was sent with a key and not answered is of no interest here.
                let keyed = Set(ledger.value.pending.flatMap(\.request.submissions).map { Ledger.Account($0) })
                #expect(ledger.value.problems(in: state, exceptFor: keyed) == [])
            }
        }

        @Test(
            "An upload that never ends is cut off in time for the last checkpoint, so that nothing has to be replayed")
        func endlessUpload() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                let laureld = try Laureld(data: data, settings: ["shutdown-seconds=9"])
                let client = laureld.client()
                try client.createLeaderboard(#"{"id":"a"}"#)
                try client.submit("a", "ann", 1)
                let upload = try HTTPConnection(port: laureld.port)
                let request = client.request("POST", "/v1/scores/update", body: Array(#"{"leaderboard":"a"}"#.utf8))
                try upload.send(request.dropLast())
                #expect(try laureld.stop() == .exited(0))
                #expect(laureld.process.output.text.contains("Laurel has stopped."))
                let again = try Laureld(data: data)
                #expect(again.process.output.text.contains("Recovered: 0 records replayed."))
                #expect(try again.client().get("/v1/leaderboards/a/rank/ann").status == 200)
            }
        }

        @Test("What the command laurel has in the environment keeps no node from starting")
        func variablesOfTheCommand() async throws {
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/data"
                // This node's own address in the command's form, another machine's, and one that takes a certificate.
                for (address, words) in [
                    ("http://127.0.0.1:0", "Laurel is administered on http://127.0.0.1:"),
                    ("http://192.0.2.1:8081", "LAUREL_ADMIN is taken for another node's address"),
                    ("https://127.0.0.1:8081/", "LAUREL_ADMIN is taken for another node's address"),
                ] {
                    let laureld = try Laureld(
                        data: data, environment: ["LAUREL_ADMIN": address, "LAUREL_TOKEN": "@/x"])
                    #expect(laureld.process.output.line(containing: words) != nil, "\(laureld.process.output.text)")
                    #expect(try laureld.stop() == .exited(0))
                }
            }
        }

        @Test("SIGHUP does nothing to a node without a terminal that has nothing to read anew")
        func hangUp() async throws {
            try await TemporaryDirectory.with { directory in
                // In a session of its own there is no terminal, wherever the tests run.
                let process = try Laureld.launch(data: directory.path + "/data", command: ["/usr/bin/setsid"])
                _ = try Laureld.port(of: process)
                process.signal(SIGHUP)
                #expect(process.output.line(containing: "SIGHUP: there is neither a certificate") != nil)
                process.signal(SIGTERM)
                #expect(try process.wait() == .exited(0))
            }
        }
    }
}
