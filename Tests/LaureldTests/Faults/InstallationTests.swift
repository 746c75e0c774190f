import Foundation
import TestSupport
import Testing

extension RealProcess {
    @Suite("Laurel as a service of the machine")
    struct InstallationTests {
        private static let unit = Repository.path + "/deploy/systemd/laurel.service"
        private static let program = "/usr/local/bin/laureld"

        @Test("systemd finds nothing wrong with the unit")
        func unit() async throws {
            try await TemporaryDirectory.with { directory in
                let copy = directory.path + "/laurel.service"
                try String(contentsOfFile: Self.unit, encoding: .utf8)
                    .replacing(Self.program, with: Laureld.binary())
                    .write(toFile: copy, atomically: true, encoding: .utf8)
                // It passes over what it does not understand, with a word but without an error.
                let (status, text) = try ChildProcess.run(["/usr/bin/systemd-analyze", "verify", "--man=no", copy])
                #expect(status == .exited(0))
                #expect(text == "")
                let exposure = try ChildProcess.run([
                    "/usr/bin/systemd-analyze", "security", "--offline=true", "--threshold=15", copy,
                ])
                #expect(exposure.status == .exited(0), "\(exposure.text)")
            }
        }

        @Test("the unit's command starts for a user who has nothing but the state directory")
        func command() async throws {
            try skip(unless: getuid() == 0, needs: "root")
            let text = try String(contentsOfFile: Self.unit, encoding: .utf8)
            let command = try #require(text.firstMatch(of: /ExecStart=(\S+) (.*)/))
            #expect(command.1 == Self.program)
            #expect(text.contains("\nStateDirectory=laurel\n"))
            try await TemporaryDirectory.with { directory in
                // What systemd makes of `StateDirectory`, below a directory of root's.
                chmod(directory.path, 0o755)
                let state = directory.path + "/laurel"
                let user = try #require(getpwnam("nobody")).pointee
                mkdir(state, 0o750)
                chown(state, user.pw_uid, user.pw_gid)
                let program = directory.path + "/laureld"
                try FileManager.default.copyItem(atPath: Laureld.binary(), toPath: program)
                try String(contentsOfFile: Repository.path + "/deploy/systemd/laurel.yaml", encoding: .utf8)
                    .replacing("/var/lib/laurel", with: state).replacing(/:808\d/, with: ":0")
                    .write(toFile: directory.path + "/laurel.yaml", atomically: false, encoding: .utf8)
                let arguments = command.2.replacing("/etc/laurel", with: directory.path)
                let process = try ChildProcess(
                    ["/usr/bin/setpriv", "--reuid=nobody", "--regid=\(user.pw_gid)", "--clear-groups", program]
                        + arguments.split(separator: " ").map(String.init), directory: "/")
                #expect(process.output.line(containing: "Laurel listens on") != nil, "\(process.output.text)")
                process.signal(SIGTERM)
                #expect(try process.wait() == .exited(0))
            }
        }

        @Test("every directory that a first start makes is synced in the one above it")
        func names() async throws {
            let tracer = "/usr/bin/strace"
            try await TemporaryDirectory.with { directory in
                let data = directory.path + "/new/data"
                let trace = directory.path + "/trace"
                let process = try Laureld.launch(
                    data: data, command: [tracer, "-f", "-y", "-e", "trace=mkdir,mkdirat,fsync", "-o", trace])
                #expect(process.output.line(containing: "Recovered: ") != nil, "\(process.output.text)")
                // The tracer passes no signals on.
                let node = try #require(
                    try String(contentsOfFile: data + "/log/lock", encoding: .utf8).split(separator: "\n").first)
                kill(try #require(pid_t(node)), SIGTERM)
                #expect(try process.wait() == .exited(0))
                let calls = try String(contentsOfFile: trace, encoding: .utf8).split(separator: "\n")
                for name in [directory.path + "/new", data, data + "/log", data + "/checkpoints"] {
                    let made = try #require(
                        calls.firstIndex { $0.contains("mkdir") && $0.contains("\"\(name)\"") && $0.hasSuffix("= 0") },
                        "\(name)")
                    let parent = (name as NSString).deletingLastPathComponent
                    #expect(
                        calls[made...].contains { $0.contains("fsync(") && $0.contains("<\(parent)>") },
                        "\(parent) is not synced after \(name) was made")
                }
            }
        }
    }
}
