import Leaderboards
import ShardModel

@testable import ShardEngine

/// Takes one sample through some operations, and collects the violations of its contract.
///
/// It looks at the state only after the last operation, because looking loads what an earlier one has left on disk.
struct ConformanceRun {
    /// A project whose keys all leave the first shard in the first split.
    private static let name = (0...).lazy.map { "p\($0)" }.first { name in
        let keys = ["a", "b"].map { LeaderboardKey(project: name, id: $0) } + [LeaderboardKey(directoryOf: name)]
        return keys.allSatisfy { ShardMap.place(of: $0, among: 2) == 1 }
    }!

    private let sample: any StateSample
    private let cluster = TestCluster()
    private let project: TestProject
    /// Has the same players and keys.
    private let neighbor: TestProject
    private var model: ContractModel
    private var neighborModel: ContractModel
    private var filled: [String: [String?]] = [:]
    private var violations: [String] = []

    static func violations(of sample: any StateSample, after operations: [LifecycleOperation]) -> [String] {
        do {
            var run = try ConformanceRun(sample)
            try run.fill()
            for operation in operations { try run.perform(operation) }
            try run.checkState()
            if operations.last == .purge { run.checkUsageIsZero() }
            if run.model.isOriginalInTrash {
                try run.perform(.undeletion)
                try run.checkState()
            }
            try run.checkShards()
            try run.checkForgottenIDs()
            return run.violations
        } catch {
            return ["throws \(error)"]
        }
    }

    /// The same for a clear, one operation, and the undo.
    static func violations(of sample: any StateSample, clearedDuring operation: LifecycleOperation, isCarried: Bool)
        -> [String]
    {
        do {
            var run = try ConformanceRun(sample)
            try run.fill()
            try run.project.clear(ClearCommand())
            run.model.clear(isCarried: isCarried)
            try run.perform(operation)
            try run.checkState()
            try run.project.clear(ClearCommand(undo: .init()))
            run.model.apply(.undeletion)
            try run.checkState()
            try run.checkShards()
            try run.checkForgottenIDs()
            return run.violations
        } catch {
            return ["throws \(error)"]
        }
    }

    private init(_ sample: any StateSample) throws {
        self.sample = sample
        (project, neighbor) = try (TestProject(Self.name, in: cluster), TestProject("neighbor", in: cluster))
        (model, neighborModel) = (ContractModel(sample.contract), ContractModel(sample.contract))
    }

    private mutating func fill() throws {
        cluster.advance(by: .seconds(2))
        for each in [neighbor, project] {
            require(try observe(each) == [nil, nil], "the state exists before it's added")
            let before = charge(of: each)
            try sample.fill(each)
            filled[each.name] = try observe(each)
            require(filled[each.name]?.contains(nil) == false, "the state wasn't added")
            if let before, let after = charge(of: each) { require(after > before, "nobody pays") }
        }
        cluster.backup = cluster.home[0].payloads
    }

    private mutating func perform(_ operation: LifecycleOperation) throws {
        let isShardWide = [.replay, .recovery, .eviction, .split].contains(operation)
        let before = holdings(of: neighbor)
        try project.perform(operation)
        model.apply(operation)
        if isShardWide { neighborModel.apply(operation) }
        // A split gives each shard a value store.
        require(operation == .split || holdings(of: neighbor) == before, "the neighbor's usage has changed")
    }

    private mutating func checkState() throws {
        for (each, model) in [(project, model), (neighbor, neighborModel)] {
            let expected = zip(TestProject.players, filled[each.name] ?? []).map {
                model.visible.contains($0) ? $1 : nil
            }
            let found = try observe(each)
            require(found == expected, "\(each.name) has \(found) instead of \(expected)")
        }
        if case .shows(let isShown) = sample.contract.export {
            require(isShown(try project.export()) == model.stored.contains(TestProject.ann), "the export is wrong")
        }
    }

    private mutating func checkUsageIsZero() {
        require(holdings(of: project) == Holdings() && requestBytes(of: project) == 0, "usage is left")
    }

    private mutating func checkShards() throws {
        for harness in cluster.all {
            let hash = try harness.stateHash()
            require(try harness.replayed().stateHash() == hash, "a replay differs")
            if harness.generation > 0 {
                require(
                    try harness.stateHash(of: harness.recovered(from: harness.generation)) == hash, "a recovery differs"
                )
            }
            try harness.load(harness.shard.quotas.missingSeasons)
            violations += harness.shard.quotas.usageProblems()
        }
    }

    private mutating func checkForgottenIDs() throws {
        if model.forgotten.isEmpty { return }
        try neighbor.perform(.purge)
        for harness in cluster.all {
            require(try harness.garbage().isEmpty, "unused pieces are left")
            let pieces = harness.store.pieces.compactMap(harness.store.bytes(of:))
            let stored = try pieces + [harness.checkpointedManifest().encoded()]
            for id in model.forgotten where stored.contains(where: { $0.firstRange(of: id) != nil }) {
                violations.append("a checkpoint has \(project.text(id))")
            }
        }
    }

    private func observe(_ project: TestProject) throws -> [String?] {
        try TestProject.players.map {
            do { return try sample.observe($0, in: project) } catch Refusal.unknownLeaderboard { return nil }
        }
    }

    private func charge(of project: TestProject) -> Int? {
        switch sample.contract.payer {
        case .storedBytes: holdings(of: project).storedBytes
        case .requestBytes: requestBytes(of: project)
        case .nobody: nil
        }
    }

    private func holdings(of project: TestProject) -> Holdings {
        cluster.all.reduce(into: Holdings()) { $0 += $1.shard.usage(of: project.name).holdings }
    }

    private func requestBytes(of project: TestProject) -> Int {
        let archives = cluster.all.compactMap { $0.shard.idempotencyKeys.archive.projects[project.name] }
        return archives.reduce(0) { $0 + $1.byteCount + $1.open.byteCount }
    }

    private mutating func require(_ condition: Bool, _ violation: @autoclosure () -> String) {
        if !condition { violations.append(violation()) }
    }
}
