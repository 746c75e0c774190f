import Foundation
import TestSupport
import Testing

extension RealProcess {
    @Suite("A full disk")
    struct FullDiskTests {
        @Test(
            "refuses writes with 507, serves reads, and takes writes again once there is space",
            arguments: [(DiskImage.Kind.ext4, 160), (.btrfs, 256)])
        func fullDisk(_ kind: DiskImage.Kind, megabytes: Int) async throws {
            let disk = try DiskImage(kind, megabytes: megabytes)
            defer { disk.remove() }
            let data = disk.path + "/data"
            // Room for two files of the log and little more.
            try disk.fill(sparing: 56 << 20)
            _ = try Torture(data: data, seed: 1)
            var ledger = Ledger()
            let laureld = try Laureld(data: data, settings: Laureld.busySettings)
            let client = laureld.client()
            disk.fill()

            var random = SplitMix64(seed: 21)
            // What is refused depends on how much room the log has left, so small submissions may go on for a while.
            for count in [1000, 1] { try fill(laureld, client, &ledger, &random, count) }
            #expect(try ledger.problems(in: TortureState(client)).prefix(5) == [])
            #expect(try TortureState(client).contradictions == [])
            let refusal = try Laureld.refusal(data: data)
            #expect(refusal?.text.contains("the log is open in process") == true, "still the same process")

            disk.empty()
            let request = LoadRequest(form: .single, submissions: [.random(using: &random)])
            try eventually("writes are taken again") {
                let answer = LoadAnswer(request, by: client)
                ledger.enter(request, answer.fates)
                return answer.fates == [.acknowledged] ? () : nil
            }
            // Each shard tries the disk again a second after its own last refusal.
            try eventually("all shards take writes again") {
                let more = LoadRequest(form: .batch, submissions: (0..<500).map { _ in .random(using: &random) })
                let answer = LoadAnswer(more, by: client)
                ledger.enter(more, answer.fates)
                return Set(answer.fates) == [.acknowledged] ? () : nil
            }
            try laureld.kill()
            let again = try Laureld(data: data, settings: Laureld.busySettings)
            #expect(try ledger.problems(in: TortureState(again.client())).prefix(5) == [])
            #expect(try again.stop() == .exited(0))
            let (status, text) = try Laureld.verify(data)
            #expect(status == .exited(0), "\(text)")
        }

        @Test(
            "keeps a node from starting, which says what to do", arguments: [(DiskImage.Kind.ext4, 160), (.btrfs, 256)])
        func start(_ kind: DiskImage.Kind, megabytes: Int) async throws {
            let disk = try DiskImage(kind, megabytes: megabytes)
            defer { disk.remove() }
            let data = disk.path + "/data"
            let laureld = try Laureld(data: data, settings: Laureld.busySettings)
            let client = laureld.client()
            for board in TortureBoard.all { try client.createLeaderboard(board.definition) }
            var random = SplitMix64(seed: 22)
            var ledger = Ledger()
            let request = LoadRequest(form: .batch, submissions: (0..<500).map { _ in .random(using: &random) })
            ledger.enter(request, LoadAnswer(request, by: client).fates)
            try laureld.kill()
            // The node would free their space, and start.
            for file in ["/reserve", "/log/segment.new"] { unlink(data + file) }
            try disk.sync()
            disk.fill()
            for _ in 0..<2 {
                let refusal = try #require(try Laureld.refusal(data: data))
                #expect(refusal.status == .exited(1), "\(refusal)")
                #expect(
                    refusal.text.contains("free some space") || refusal.text.contains("are free, but"), "\(refusal)")
            }
            disk.empty()
            let again = try eventually("there is room") { try? Laureld(data: data, settings: Laureld.busySettings) }
            #expect(try ledger.problems(in: TortureState(again.client())).prefix(5) == [])
            #expect(try again.stop() == .exited(0))
        }

        @Test("that has no room for SQLite's index ends neither a node nor its reads", arguments: [true, false])
        func index(getsRoom: Bool) async throws {
            let disk = try DiskImage(.btrfs, megabytes: 256)
            defer { disk.remove() }
            let laureld = try Laureld(data: disk.path + "/data", settings: Laureld.logOnly)
            let (client, output) = (laureld.client(), laureld.process.output)
            try client.createLeaderboard(Client.points("race"))
            try client.submit("race", "ann", 1)
            try pauseBeforeChange(laureld)
            try disk.fillForGood()
            laureld.process.signal(SIGCONT)

            let line = try #require(output.line(containing: "the control database is unavailable"), "\(output.text)")
            #expect(line.contains("the disk is full"))
            #expect(try client.ranking("race").map(\.user) == ["ann"])
            if getsRoom {
                disk.empty()
                try disk.sync()
                #expect(output.line(containing: "the control database is available again") != nil, "\(output.text)")
                _ = try eventually("writes are taken again") { try? client.submit("race", "bob", 2) }
                try eventually("writing to the history has resumed") {
                    try client.get("/v1/events").text.contains("bob") ? () : nil
                }
            }
            #expect(try laureld.stop() == .exited(0), "\(output.text)")
        }

        @Test("isn't taken for the cause of other bus errors, which end a node")
        func otherBusError() async throws {
            try await TemporaryDirectory.with { directory in
                let process = try Laureld.launch(data: directory.path, environment: ["SWIFT_BACKTRACE": "enable=no"])
                try #require(process.output.line(containing: "Recovered: ") != nil, "\(process.output.text)")
                try #require(truncate(directory.path + "/control.sqlite-shm", 0) == 0)
                #expect(try process.wait() == .killed(SIGBUS))
            }
        }

        /// Pauses a node and commits to its control database. The node's next read notes that in the index.
        private func pauseBeforeChange(_ laureld: Laureld) throws {
            let script = "import sqlite3, sys; sqlite3.connect(sys.argv[1], 0).execute('CREATE TABLE other (a)')"
            try eventually("the node is paused outside a transaction") { () -> Void? in
                laureld.process.signal(SIGSTOP)
                let command = ["/usr/bin/python3", "-c", script, laureld.dataDirectory + "/control.sqlite"]
                if try ChildProcess.run(command).status == .exited(0) { return () }
                laureld.process.signal(SIGCONT)
                return nil
            }
        }

        /// Submits so many at a time until the log has no room for them.
        private func fill(
            _ laureld: Laureld, _ client: Client, _ ledger: inout Ledger, _ random: inout SplitMix64, _ count: Int
        ) throws {
            for number in 0..<100_000 / count {
                let request = LoadRequest(
                    form: count == 1 ? .single : .upload,
                    submissions: (0..<count).map { _ in .random(using: &random) })
                let answer = LoadAnswer(request, by: client)
                ledger.enter(request, answer.fates)
                if let surprise = answer.surprise { throw Failure(surprise) }
                guard let response = answer.response else {
                    let reason = String(describing: answer.failure)
                    throw Failure("no answer to \(request.form) \(number): \(reason)\n\(laureld.process.output.text)")
                }
                if count > 1, answer.isLast {
                    #expect(response.text.contains(#""code":"no_space""#), "\(response.text)")
                    return
                }
                if response.status != 200 {
                    #expect(response.status == 507)
                    #expect(response.code == "no_space")
                    return
                }
            }
            throw Failure("100,000 scores went onto a full disk")
        }
    }
}
