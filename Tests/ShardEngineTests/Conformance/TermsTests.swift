import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

extension Terms: SampledComponent {
    static var samples: [any StateSample] { [TermsSample()] }
}

/// Yesterday still takes late scores, and its reward has been replaced.
struct TermsSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .omits(because: "terms name nobody"), payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.replaceBoard {
            $0.windows = [WindowDefinition(name: "day", schedule: .every(.daily), grace: .seconds(2 * 86_400))]
            $0.contest.rewards[0].name = "former"
        }
        for user in TestProject.players { try project.submit(project.batch(user, 1)) }
        try project.pass(days: 1)
        try project.renameReward(to: "next")
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let key = project.board
        let whole = try project.shard(of: key).resident(key, at: project.now)
        guard let first = whole.seasons.first(where: { !$0.isDraft }) else { return nil }
        let shard = try project.cluster[key].loading {
            $0.missing(for: key, first.selector(.leaderboard), now: project.now)
        }.shard
        let result = try shard.results.result(key, first.selector(.leaderboard), of: user, at: 0..<9, now: project.now)
        return result.places.first { $0.reward?.name == "former" }.map { _ in "former" }
    }
}

@Suite("The terms of ended seasons")
struct TermsTests {
    private func storedCount(_ project: TestProject) throws -> Int {
        try project.shard(of: project.board).resident(project.board, at: project.now).formerTerms.count
    }

    @Test("Changes store nothing while no season waits")
    func running() throws {
        let project = try TestProject("game", in: TestCluster())
        try project.renameReward(to: "next")
        #expect(try storedCount(project) == 0)
    }

    @Test("They are stored once for each end, and go with the closing that needed them")
    func lifetime() throws {
        let project = try TestProject("game", in: TestCluster())
        try TermsSample().fill(project)
        try project.renameReward(to: "third")
        #expect(try storedCount(project) == 1)
        try project.pass(days: 3)
        #expect(try storedCount(project) == 0)
        #expect(try TermsSample().observe(TestProject.ann, in: project) == "former")
    }
}

extension TestProject {
    fileprivate func pass(days: Int) throws {
        try change(board) { try $0.setClock(of: board, to: nil, advancedBy: .seconds(days * 86_400), into: &$1) }
    }

    fileprivate func renameReward(to name: String) throws {
        var definition = try shard(of: board).describe(board, now: now).definition
        definition.contest.rewards[0].name = name
        try change(board) { try $0.update(board, definition, replacing: definition.version, into: &$1) }
    }
}
