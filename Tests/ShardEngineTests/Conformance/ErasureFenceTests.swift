import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

extension ErasureFences: SampledComponent {
    static var samples: [any StateSample] { [PendingErasureSample()] }
}

/// Unfinished erasures of other players than the one whom the suite erases.
struct PendingErasureSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .keepsAnonymously, selfErasure: .keepsAnonymously,
            purge: .removes, export: .omits(because: "It ends with the erasure"),
            payer: .nobody(because: "A project has a limited number"))
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players { try project.step(.begin, of: [user[0]], attempt: UInt64(user[0])) }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.step(.resume, of: [user[0]], attempt: 0).map { "\($0.attempt)" }
    }
}

extension TestProject {
    @discardableResult
    fileprivate func step(
        _ step: PendingErasure.Step, of user: [UInt8] = ann, attempt: UInt64, _ kind: ErasureKind = .complete
    ) throws -> PendingErasure? {
        var erasure = PendingErasure(attempt: attempt)
        (erasure.user, erasure.kind) = (user, kind)
        return try cluster[ErasureList.key(of: name)].loading { $0.fences.missingPendingErasures(of: name) }
            .commit { try $0.fences.perform(step, erasure, in: name, into: &$1) }
    }
}

@Suite("An erasure's fences and progress")
struct ErasureFenceTests {
    private let project: TestProject
    private let ann = TestProject.ann
    private let busy = Refusal.objection(.busy)
    private var shard: Shard { project.cluster.home[0].shard }

    init() throws { project = try TestProject("p", in: TestCluster()) }

    /// The batch comes from another node.
    private func submit(generation: Int?) throws {
        var batch = project.batch(ann, 5)
        if let generation { (batch.offlineSecondsMax, batch.accountGeneration) = (60, generation) }
        try project.submit(SubmissionBatch.decode(batch.picking([0]).encoded))
    }

    @Test("A fence refuses all of a player's scores, then those of earlier tokens, and then expires")
    func stages() throws {
        try shard.fences.raise(for: ann, in: "p", at: project.now)
        #expect(throws: busy) { try submit(generation: nil) }
        _ = try TestProject("neighbor", in: project.cluster)
        #expect(shard.fences.lift(for: ann, in: "p", generation: 2, at: project.now))
        #expect(throws: busy) { try submit(generation: 1) }
        for generation in [2, nil] { try submit(generation: generation) }
        project.cluster.advance(by: ErasureFences.liftedLifetime)
        try submit(generation: nil)
        #expect(shard.fences.isEmpty)
    }

    @Test("A fence counts as lost once another owner has written")
    func failover() throws {
        try shard.fences.raise(for: ann, in: "p", at: project.now)
        try shard.makeRecord(at: project.now).payload.withUnsafeBytes { try shard.apply(payload: $0) }
        #expect(!shard.fences.lift(for: ann, in: "p", generation: 0, at: project.now))
    }

    @Test("A node takes over after the lease, and requests then wait for it")
    func lease() throws {
        try project.step(.begin, attempt: 1)
        #expect(try project.step(.begin, attempt: 2, .keepingBans)?.kind == .complete)
        try project.step(.finish, attempt: 1)
        #expect(try project.step(.takeOver, of: [], attempt: 3) == nil)
        project.cluster.advance(by: PendingErasure.lease)
        #expect(try project.step(.takeOver, of: [], attempt: 3)?.user == ann)
        #expect(throws: busy) { try project.step(.finish, attempt: 2) }
        #expect(shard.fences.projectsWithPendingErasures == ["p"])
        try project.step(.finish, attempt: 3)
        #expect(try project.step(.renew, attempt: 3) == nil)
        #expect(shard.fences.projectsWithPendingErasures == [])
    }

    @Test("Players leave half of the pending erasures to moderators")
    func reserve() throws {
        for number in 0..<ErasureFences.pendingCountMax / 2 {
            try project.step(.begin, of: Array("\(number)".utf8), attempt: 1, .keepingBans)
        }
        #expect(throws: busy) { try project.step(.begin, attempt: 1, .keepingBans) }
        #expect(try project.step(.begin, attempt: 1) != nil)
    }

    @Test("A project has a limited number of fences and pending erasures")
    func limits() throws {
        let (fences, now) = (shard.fences, project.now)
        for number in 0..<ErasureFences.fenceCountMax {
            try fences.raise(for: Array("\(number)".utf8), in: "p", at: now)
        }
        #expect(throws: busy) { try fences.raise(for: ann, in: "p", at: now) }
        try fences.raise(for: ann, in: "neighbor", at: now)
        for number in 0..<ErasureFences.pendingCountMax {
            try project.step(.begin, of: Array("\(number)".utf8), attempt: 1)
        }
        #expect(throws: busy) { try project.step(.begin, attempt: 1) }
    }
}
