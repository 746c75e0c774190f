import Foundation
package import NATS
import Synchronization
package import TestSupport

/// One real nats-server of a test, on ports of its own. `.ci/install-nats` has laid the program into `.build-nats`.
package final class NATSServer: Sendable {
    package let name: String
    package let port: Int
    package let directory: String
    package let configuration: String
    private let environment: [String: String]
    private let process = Mutex<ChildProcess?>(nil)

    package static let program = repository + "/.build-nats/nats-server"
    package static let repository = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent().path

    /// - Parameter configuration: text of a configuration file, which names its port `$PORT`.
    package convenience init(_ configuration: String, in directory: TemporaryDirectory, name: String = "server") throws
    {
        let path = "\(directory.path)/\(name).conf"
        let port = try freePort()
        try configuration.replacing("$PORT", with: "\(port)").write(toFile: path, atomically: true, encoding: .utf8)
        try self.init(name: name, port: port, configuration: path, environment: [:], directory: directory.path)
    }

    package init(
        name: String, port: Int, configuration: String, environment: [String: String], directory: String
    ) throws {
        (self.name, self.port, self.directory) = (name, port, directory)
        (self.configuration, self.environment) = (configuration, environment)
        guard FileManager.default.isExecutableFile(atPath: Self.program) else {
            throw SupportError("there is no \(Self.program): .ci/install-nats fetches it")
        }
        try start()
    }

    package var address: ServerAddress { ServerAddress(host: "127.0.0.1", port: port) }
    /// What it has printed since its last start.
    package var log: String { process.withLock { $0 }?.output.text ?? "" }
    package var isRunning: Bool { process.withLock { $0 }?.output.waitForEnd(seconds: 0) == false }

    /// Starts it again after its end. It takes connections a moment later.
    package func start() throws {
        kill()
        let new = try ChildProcess([Self.program, "-c", configuration], environment: environment)
        process.withLock { $0 = new }
    }

    deinit { kill() }

    package func kill() { process.withLock { $0.take() }?.end() }
    package func terminate() { process.withLock { $0.take() }?.end(with: SIGTERM) }
    package func pause() { process.withLock { $0?.signal(SIGSTOP) } }
    package func resume() { process.withLock { $0?.signal(SIGCONT) } }
}
