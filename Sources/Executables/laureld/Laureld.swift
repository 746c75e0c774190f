import ArgumentParser
import Foundation
import HostProcess
import Logging
import NIOCore
import NIOPosix

/// The Laurel server. Without an argument it is a complete node: data in `./laurel-data`, HTTP on 127.0.0.1:8080.
@main
struct Laureld: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "laureld",
        abstract: "A leaderboard server with exact ranks, which loses nothing that it has acknowledged.",
        discussion: """
            Without a subcommand it serves: the API on http://127.0.0.1:8080, with the data in ./laurel-data and the key for all \
            requests in ./laurel-data/admin.key. laureld serve --help lists the flags, laureld settings all settings. Each setting can be \
            a flag (--set key=value), a variable (LAUREL_HTTP for http) or a line in a file (--config).
            """,
        version: Release.description,
        subcommands: [Serve.self, ShowSettings.self, Verify.self, Backup.self, Restore.self, Refill.self],
        defaultSubcommand: Serve.self)

    static let timeZones = SystemTimeZones.install()

    static func main() {
        StandardStreams.secure()
        // For the libraries too: the usual handlers block when nobody reads standard error.
        LoggingSystem.bootstrap { StreamLogHandler(label: $0, stream: StandardStreams.errors) }
        NIOSingletons.groupLoopCountSuggestion = usableCoreCount
        var patience = Self.patience
        do {
            var command = try parseAsRoot()
            // A node raises these itself.
            for remark in timeZones.remarks where !(command is Serve) { StandardStreams.errors.say(remark) }
            if !(command is Serve) { patience = .infinity }
            try command.run()
        } catch  where exitCode(for: error) == .success {
            // Help, the version, a completion script.
            exit(withError: error)
        } catch {
            let message = fullMessage(for: error)
            if !message.isEmpty { StandardStreams.errors.say(message) }
            end(with: exitCode(for: error), patience: patience)
        }
        end(with: .success, patience: patience)
    }

    /// Ends the process without the exit handlers of libraries. The threads of closed Postgres connections may still be ending, which
    /// runs code of OpenSSL, and they would crash if its handler freed its locks meanwhile.
    private static func end(with code: ExitCode, patience: Double) -> Never {
        fflush(nil)
        StandardStreams.flush(within: patience)
        _exit(code.rawValue)
    }

    /// How long a node that ends waits for its last lines to be read, in seconds.
    private static let patience = 2.0

    /// Number of processors that this process may run on. More threads would only compete with each other. Read from the kernel's text,
    /// since Swift's Glibc has no `sched_getaffinity`.
    private static var usableCoreCount: Int {
        guard let status = try? String(contentsOfFile: "/proc/self/status", encoding: .utf8),
            let line = status.split(separator: "\n").first(where: { $0.hasPrefix("Cpus_allowed:") })
        else { return System.coreCount }
        let count = line.dropFirst("Cpus_allowed:".count).reduce(0) {
            $0 + ($1.hexDigitValue?.nonzeroBitCount ?? 0)
        }
        return max(1, min(count, System.coreCount))
    }
}
