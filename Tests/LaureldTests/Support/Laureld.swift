import TestSupport
import Foundation
import Synchronization

/// A running laureld: the fixture that starts a node.
final class Laureld: Sendable {
    let process: ChildProcess
    let port: Int
    let dataDirectory: String
    let key: String

    /// Small files, and no timer that would take a checkpoint between two steps of a test. A stop waits for requests that never
    /// become whole, so it does not wait long.
    static let quietSettings = [
        "checkpoint-bytes=1048576", "checkpoint-seconds=3600", "log-segment-bytes=16777216", "shutdown-seconds=2",
    ]
    /// For tests of recovery: checkpoints are taken and the log is truncated while they run.
    static let timedCheckpoints = ["checkpoint-seconds=1"]
    static let busySettings = quietSettings + timedCheckpoints
    /// All is in the log, and only there, until the node is asked to stop.
    static let logOnly = ["log-segment-bytes=16777216"]

    /// Starts a node and waits until it serves.
    convenience init(
        data: String, settings: [String] = quietSettings, environment: [String: String] = [:], directory: String? = nil
    ) throws {
        let process = try Self.launch(data: data, settings: settings, environment: environment, directory: directory)
        try self.init(launched: process, data: data)
        try waitUntilReady()
    }

    /// Takes over a process from `launch`, and waits only until it listens.
    init(launched process: ChildProcess, data: String) throws {
        self.process = process
        dataDirectory = data
        port = try Self.port(of: process)
        key = try String(contentsOfFile: data + "/admin.key", encoding: .utf8).trimmingCharacters(in: .newlines)
    }

    /// A node listens before it has recovered, and may find out only then that it can't serve.
    func waitUntilReady() throws {
        for words in ["Recovered: ", "Laurel is ready."] where process.output.line(containing: words) == nil {
            throw Refusal(status: try process.wait(), text: process.output.text)
        }
    }

    deinit { try? kill() }

    /// Starts a node and waits for nothing.
    ///
    /// - Parameter command: a program that becomes the node, such as `unshare`
    static func launch(
        data: String, settings: [String] = quietSettings, environment: [String: String] = [:], directory: String? = nil,
        command: [String] = []
    ) throws -> ChildProcess {
        try ChildProcess(
            command + [binary(), "--data-dir", data, "--http", "127.0.0.1:0"] + settings.flatMap { ["--set", $0] },
            environment: environment.merging(["LAUREL_SOCKET_METHOD": "ring"]) { given, _ in given },
            directory: directory)
    }

    /// The port that a node has printed.
    static func port(of process: ChildProcess) throws -> Int {
        guard let line = process.output.line(containing: "Laurel listens on http") else {
            let status = try process.wait()
            throw Refusal(status: status, text: process.output.text)
        }
        guard let port = line.firstMatch(of: /:([0-9]+),/).flatMap({ Int($0.1) }) else {
            throw Failure("no port in '\(line)'")
        }
        return port
    }

    /// A start that ended before any leaderboard was served.
    struct Refusal: Error, CustomStringConvertible {
        let status: ChildProcess.Status
        let text: String

        var description: String { "laureld did not start (\(status)): \(text)" }
    }

    /// Starts a node that is expected not to start, and answers what it says; nil if it starts all the same.
    static func refusal(
        data: String, settings: [String] = quietSettings, environment: [String: String] = [:]
    ) throws -> Refusal? {
        do {
            let laureld = try Laureld(data: data, settings: settings, environment: environment)
            try laureld.kill()
            return nil
        } catch let refusal as Refusal {
            return refusal
        }
    }

    static func verify(_ data: String) throws -> (status: ChildProcess.Status, text: String) {
        let settings = quietSettings.flatMap { ["--set", $0] }
        return try ChildProcess.run([binary(), "verify", "--data-dir", data] + settings)
    }

    func client() -> Client { Client(port: port, key: key) }

    /// `kill -9`.
    func kill() throws {
        try hasEnded.onlyOnce {
            process.signal(SIGKILL)
            try process.wait()
        }
    }

    /// Asks it to stop, and answers its status.
    func stop() throws -> ChildProcess.Status {
        process.signal(SIGTERM)
        return try wait()
    }

    /// Waits for the end of a node that was told to stop.
    func wait(seconds: Double = patience) throws -> ChildProcess.Status {
        var status: ChildProcess.Status?
        try hasEnded.onlyOnce { status = try process.wait(seconds: seconds) }
        guard let status else { throw Failure("it had ended") }
        return status
    }

    private let hasEnded = Once()

    static func binary() throws -> String { try builtProduct("laureld") }
}

/// A program under test. `.ci/test` names their folder in `TEST_PROGRAMS`.
func builtProduct(_ name: String) throws -> String {
    let folder = ProcessInfo.processInfo.environment["TEST_PROGRAMS"] ?? Repository.path + "/.build-release/bin"
    guard FileManager.default.isExecutableFile(atPath: "\(folder)/\(name)") else {
        throw Failure("there is no \(name) in \(folder): run make test")
    }
    return "\(folder)/\(name)"
}

/// Something that must not be done twice, such as ending a process whose id may since belong to another.
private final class Once: Sendable {
    private let isDone = Mutex(false)

    func onlyOnce(_ body: () throws -> Void) throws {
        let isFirst = isDone.withLock { isDone in
            defer { isDone = true }
            return !isDone
        }
        if isFirst { try body() }
    }
}
