import Foundation
import JetStreamSupport
import TestSupport
import Testing

extension RealClusters {
    @Suite("A cluster that is run for years", .timeLimit(.minutes(20)))
    struct Growing {
        private func play(_ story: String) throws {
            let directory = try TemporaryDirectory()
            defer { directory.remove() }
            let programs = URL(fileURLWithPath: try Laureld.binary()).deletingLastPathComponent().path
            let outcome = try ChildProcess.run(
                [
                    Repository.python, "Tests/LaureldTests/Cluster/Growing/growing.py", programs,
                    NATSServer.program, directory.path, story,
                ],
                directory: NATSServer.repository, seconds: 2 * patience)
            #expect(outcome.status == .exited(0), "\(outcome.text)")
        }

        @Test("A node that comes back at another address is found by its name")
        func names() throws { try play("names") }

        @Test(
            "Nodes talk over IPv6, and announce names that are too long for gossip",
            .enabled(if: (try? String(contentsOfFile: "/proc/net/if_inet6", encoding: .utf8))?.contains(" lo") == true))
        func ipv6() throws { try play("ipv6") }

        @Test("Shards are divided under clients of both protocols, stay so, and are restored into any number")
        func division() throws { try play("division") }

        @Test("A record that is damaged on all servers is bridged by another node's checkpoint")
        func hole() throws { try play("hole") }

        @Test("A backup leaves out a player who was erased before their leaderboard came from another region")
        func erasure() throws { try play("erasure") }

        @Test("A leaderboard moves to another region and back, and a mirror takes more than its stream has room for")
        func regions() throws { try play("regions") }
    }
}
