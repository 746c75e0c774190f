import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Uploads to a leaderboard that moves between regions")
struct MovedUploadTests {
    @Test("A retry enters exactly the missing lines, whatever the new shard has processed", arguments: [0, 2])
    func retry(enteredCount: Int) throws {
        let project = try TestProject("p", in: TestCluster())
        func upload(_ lineCount: Int, to harness: ShardHarness) throws -> [Int] {
            try (1..<lineCount + 1).filter { line in
                defer { harness.commit() }
                let batch = project.batch(TestProject.ann, 5) { $0.line = UInt64(line) }
                return try harness.submit(batch, project: "p", upload: "u")[0].refusal == nil
            }
        }
        var old = project.cluster.home[0]
        #expect(try upload(enteredCount, to: old).count == enteredCount)
        for turn in 1...2 {
            let new = TestCluster().home[0]
            try new.commit { $0.uploads.apply($0.log(UploadOperation(upload: "p/u", line: 9), into: &$1)) }
            let move = try old.commit {
                try $0.beginMove(of: project.board, from: "r\(turn)", to: "r\(turn + 1)", into: &$1)
            }
            let parcels = try MigrationSet.parcels(for: move, in: old.checkpointedManifest(), settings: old.settings)
            try new.receive(parcels, from: old, attempt: 0)
            #expect(try upload(enteredCount + turn, to: new) == [enteredCount + turn])
            #expect(new.shard.uploads.table.line(of: "p/u", at: new.now) == 9)
            #expect(try new.replayed().stateHash() == new.stateHash())
            old = new
        }
    }
}
