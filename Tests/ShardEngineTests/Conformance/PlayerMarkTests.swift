import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

struct MarkSample: StateSample {
    let kind: PlayerMark.Kind

    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes,
            selfErasure: kind == .block ? .keeps(because: "Players can't end their own block") : .removes,
            purge: .removes, export: .shows { $0.marks.contains { $0.kind == kind } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            if kind == .block { try project.block(user) } else { try project.note(source: 7, of: user) }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.directory).accounts.mark(kind, of: user, in: project.name, at: project.now)?
            .hashes.description
    }
}

extension TestProject {
    fileprivate func block(_ user: [UInt8], seconds: Int? = nil) throws {
        _ = try change(directory) { try $0.accounts.block(user, seconds: seconds, in: name, into: &$1) }
    }

    fileprivate func note(source: UInt64, of user: [UInt8], countMax: Int = 1000) throws {
        try change(directory) {
            try $0.accounts.note(source: source, of: user, countMax: countMax, in: name, into: &$1)
        }
    }

    fileprivate func marks(_ kind: PlayerMark.Kind) throws -> MarkTable {
        MarkTable(kind: kind, directory: try shard(of: directory).directory.leaderboard(of: name))
    }
}

@Suite("Blocks and sources are bounded, and expire")
struct PlayerMarkTests {
    private let project: TestProject

    init() throws { project = try TestProject("p", in: TestCluster()) }

    @Test("Due work leaves nothing of expired marks")
    func expiry() throws {
        try project.block([1], seconds: 60)
        try project.note(source: 7, of: [1])
        project.cluster.advance(by: .seconds(PlayerMark.sourceDays * 86_400 + 3600))
        #expect(try project.shard(of: project.directory).hasDueWork(at: project.now))
        _ = try project.change(project.directory) { $0.doDueWork(into: &$1) }
        let directory = try #require(project.marks(.block).directory)
        #expect(directory.members.notes.firstKey(from: [0xA5]) == nil)
        #expect(directory.nextDue == nil)
    }

    @Test("The oldest guests make room, in a source and in a project")
    func sources() throws {
        let limit = PlayerAccounts.guestsOfSourceMax
        for guest in 0...UInt8(limit) {
            try project.note(source: 7, of: [guest])
            project.cluster.advance(by: .seconds(1))
        }
        try project.note(source: 8, of: [255], countMax: limit)
        let sources = try project.marks(.source)
        #expect(sources.count == limit)
        #expect(sources.firstToExpire?.user == [2])
        #expect(sources.entries(ofSource: 7).count == limit - 1)
    }

    @Test("A full list takes another block only in place of an expired one")
    func blocks() throws {
        for numbers in (1..<PlayerAccounts.revocationCountMax).chunks(of: 50) {
            try project.change(project.directory) { shard, record in
                for number in numbers {
                    _ = try shard.accounts.block(Array("\(number)".utf8), seconds: nil, in: project.name, into: &record)
                }
            }
        }
        try project.block([1], seconds: 60)
        #expect(throws: Refusal.self) { try project.block([2]) }
        project.cluster.advance(by: .seconds(60))
        try project.block([2])
        #expect(try project.marks(.block).count == PlayerAccounts.revocationCountMax)
    }
}
