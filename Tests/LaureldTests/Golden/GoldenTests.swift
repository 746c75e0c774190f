import TestSupport
import Foundation
import JetStreamSupport
import Testing

extension RealProcess {
    /// `Tests/Golden` has recordings of earlier versions, one a folder, and the programs that make and compare them.
    @Suite("What earlier versions stored and answered")
    struct GoldenTests {
        private static let folder = Repository.path + "/Tests/Golden"
        private static let recordings =
            (try? FileManager.default.contentsOfDirectory(atPath: folder))?
            .filter { FileManager.default.fileExists(atPath: "\(folder)/\($0)/names.json") }.sorted() ?? []

        private func python(_ arguments: [String]) throws {
            let (status, text) = try ChildProcess.run(
                ["/usr/bin/python3", "-B"] + arguments, directory: Self.folder, seconds: 6 * patience)
            #expect(status == .exited(0), "\(text)")
        }

        private func check(_ what: String, _ recording: String) throws {
            try python(["check.py", what, Laureld.binary(), builtProduct("laurel"), recording])
        }

        @Test(
            "Each release whose data must always open has a recording",
            arguments: ["35daabc", "a418e0b5", "0976356f", "fc4a6cb3"])
        func recorded(release: String) { #expect(Self.recordings.contains(release)) }

        @Test(
            "The data directory opens whole, after a crash and after a stop, and is written on; so do the backups",
            arguments: recordings)
        func kept(recording: String) throws { try check("kept", recording) }

        @Test("The same requests get the same answers", arguments: recordings)
        func replayed(recording: String) throws { try check("replay", recording) }

        @Test("Canary: the comparison sees what is different, and no more")
        func canary() throws { try python(["-m", "unittest", "test_compare"]) }
    }
}

private let earlier = ProcessInfo.processInfo.environment["LAUREL_EARLIER_LAURELD"]

extension RealClusters {
    @Suite(
        "An upgrade from an earlier version, node by node", .timeLimit(.minutes(30)),
        .enabled(if: earlier != nil, "LAUREL_EARLIER_LAURELD names its program"))
    struct RealUpgradeTests {
        @Test("Nodes of both versions serve together, none lacks a point, and the last old one can go on alone")
        func upgrade() throws {
            let program = Repository.path + "/Tests/Golden/upgrade.py"
            let (status, text) = try ChildProcess.run(
                [Repository.path + "/Tests/Harness/python", program, earlier!, Laureld.binary(), NATSServer.program],
                seconds: 6 * patience)
            #expect(status == .exited(0), "\(text)")
        }
    }
}
