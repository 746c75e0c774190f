import Foundation
import TestSupport
import Testing

extension RealProcess {
    @Suite("Processes that tests start")
    struct ChildProcessTests {
        @Test("One that was waited for is sent no signal: another process may have its id")
        func usedID() throws {
            let directory = try TemporaryDirectory()
            defer { directory.remove() }
            for _ in 0..<100 {
                let first = try ChildProcess(["/bin/true"])
                try first.wait()
                // The next process gets the id behind this one, if nobody is faster.
                let chosen: Void? = try? "\(first.id - 1)".write(
                    toFile: "/proc/sys/kernel/ns_last_pid", atomically: false, encoding: .utf8)
                try skip(unless: chosen != nil, needs: "the right to choose process ids")
                // It ends by itself once it may.
                let file = directory.path + "/go"
                let second = try ChildProcess([
                    "/bin/bash", "-c", #"until [ -e "$1" ]; do :; done; exit 7"#, "bash", file,
                ])
                if second.id == first.id { first.signal(SIGKILL) }
                try "".write(toFile: file, atomically: false, encoding: .utf8)
                #expect(try second.wait() == .exited(7))
                unlink(file)
                if second.id == first.id { return }
            }
            Issue.record("no id was used again")
        }
    }
}
