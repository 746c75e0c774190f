import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("The pseudonyms of erased players")
struct PseudonymTests {
    private let ended = BoardSelector(window: "day", season: BoardSelector.previousSeason)

    @Test(
        "A place that any release has kept can be freed, and stays freed",
        arguments: [2, 3],
        [LifecycleOperation.replay, .recovery, .eviction, .split, .move, .undeletion, .restore, .reranking, .erasure])
    func freed(revision: Int, operation: LifecycleOperation) throws {
        let project = try TestProject("p", in: TestCluster())
        let (cluster, key) = (project.cluster, project.board)
        try project.change(key) { try $0.setClock(of: key, to: nil, advancedBy: .seconds(86_400), into: &$1) }
        cluster.backup = cluster.home[0].payloads
        let note = Note.erasedMember(
            named: try cluster[key].shard.resident(key, at: project.now).members.nextPlaceholder)
        try project.perform(.erasure)
        if revision == 2 {
            // It wrote a note without a generation.
            try project.change(key) { $0.note(note, ErasedMember(), in: try $0.resident(key, at: $1.time), &$1) }
        }
        let pseudonym = try #require(try places(in: project).first).pseudonym
        try project.change(key) { try $0.setHidden(true, key, user: pseudonym, into: &$1) }
        try project.perform(operation)
        #expect(try places(in: project).map(\.rank) == [nil])
        try project.change(key) { try $0.setHidden(false, key, user: pseudonym, into: &$1) }
        #expect(try places(in: project).map(\.rank) == [1])
    }

    @Test("Stored bans depend on a pseudonym's name, and older nodes on the note's bytes")
    func golden() throws {
        #expect(Pseudonym(nameHash: 7, generation: 1).name == Array("erased-cb46e87cf21bf247".utf8))
        #expect([ErasedMember().encoded, ErasedMember(generation: 2).encoded] == [[0], [0, 2]])
        #expect(try ErasedMember.decode([0, 2]).generation == 2)
    }

    private func places(in project: TestProject) throws -> [ErasedPlaces.Place] {
        try project.cluster[project.board].loading { $0.missing(for: project.board, ended, now: project.now) }
            .shard.results.erasedPlaces(project.board, ended, at: 0..<9, now: project.now).places
    }
}
