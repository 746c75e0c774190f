import TestSupport
import Foundation
import JetStreamSupport
import Testing

extension RealClusters {
    @Suite("The launcher of faults, cluster/faults", .timeLimit(.minutes(20)))
    struct FaultTool {
        private func python(_ arguments: String...) throws -> (status: ChildProcess.Status, text: String) {
            try ChildProcess.run(
                [Repository.python] + arguments, directory: NATSServer.repository, seconds: 300)
        }

        @Test("Its check sees what is lost, twice there, refused or stale, and its power cut takes only unsynced data")
        func check() throws {
            let (status, text) = try python("-m", "unittest", "discover", "-s", "cluster/faults")
            #expect(status == .exited(0), "\(text)")
            try skip(unless: !text.contains("skipped="), needs: "root")
        }

        @Test(
            "Scenarios 17, 28 and 29: gossip that is cut off or loses a third, and a power cut of everything, lose nothing"
        )
        func play() throws {
            try skip(unless: geteuid() == 0, needs: "root")
            let (status, text) = try python(
                "cluster/faults/play.py", try Laureld.binary(), NATSServer.program, "--fault", "kill-owner",
                "--fault", "partition:seconds=10", "--fault", "loss:seconds=5", "--power-cuts", "1", "--clients", "1")
            print(text)
            #expect(status == .exited(0), "\(text)")
            #expect(text.contains("lost 0, twice 0, refused and there 0, stale reads 0"))
            #expect(text.contains("unpaid 0, paid twice 0"))
        }
    }
}
