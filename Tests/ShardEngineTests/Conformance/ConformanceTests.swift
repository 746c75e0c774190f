import Testing

@testable import ShardEngine

@Suite("Every kind of state in every lifecycle operation")
struct ConformanceTests {
    private static let kernelSamples: [any StateSample] = [
        RunSample(), SortedSetSample(id: "b"), SortedSetSample(id: "b\u{1}\u{1}draft"),
    ]
    static let samples =
        kernelSamples + Components.all.flatMap { ($0 as? any SampledComponent.Type)?.samples ?? [] }

    /// The pairs that don't follow from a sample's contract. A test fails once they do.
    private func isKnownViolation(_ sample: any StateSample, _ operations: [LifecycleOperation]) -> Bool {
        switch operations {
        // A restore relies on the archive of the serving shard. Nodes never restore into a purged project.
        case [.purge, .restore]: (sample as? IdempotencyKeySample)?.isArchived == true
        // Only a seat in the running season has attempts to renew.
        case [.closing, .selfErasure]: sample is TournamentSample
        default: false
        }
    }

    @Test("Every component has a sample")
    func coverage() {
        for type in Components.all {
            #expect((type as? any SampledComponent.Type)?.samples.isEmpty == false, "\(type)")
        }
    }

    @Test("A component adds stored bytes exactly if its project pays for it")
    func payers() {
        for type in Components.all {
            for sample in (type as? any SampledComponent.Type)?.samples ?? [] {
                let isCharged = if case .storedBytes = sample.contract.payer { true } else { false }
                #expect(isCharged == [Payer.player, .project].contains(type.payer), "\(type)")
            }
        }
    }

    @Test("No two components have the same letter for their notes")
    func letters() {
        var letters: [Unicode.Scalar] = ["b", "s", "\u{A7}"]
        for case .notes(let own) in Components.all.flatMap({ $0.storage }) { letters += own.map { $0.key } }
        #expect(Set(letters).count == letters.count)
    }

    @Test("Each operation keeps the contract", arguments: samples)
    func single(sample: any StateSample) {
        for operation in LifecycleOperation.allCases {
            #expect(ConformanceRun.violations(of: sample, after: [operation]) == [], "\(operation)")
        }
    }

    @Test("Each ordered pair of operations keeps the contract", arguments: samples)
    func pairs(sample: any StateSample) {
        for first in LifecycleOperation.allCases {
            for second in LifecycleOperation.allCases {
                let violations = ConformanceRun.violations(of: sample, after: [first, second])
                #expect(
                    violations.isEmpty != isKnownViolation(sample, [first, second]),
                    "\(first), \(second): \(violations)")
            }
        }
    }

    @Test(
        "Canary: a contract that promises too much is caught",
        arguments: [
            (LifecycleOperation.erasure, "a checkpoint has ann-player"), (.erasure, "instead of [nil, "),
            (.deletion, "instead of [nil, nil]"), (.export, "the export is wrong"), (.replay, "nobody pays"),
        ])
    func canary(operation: LifecycleOperation, violation: String) {
        #expect(ConformanceRun.violations(of: Canary(), after: [operation]).contains { $0.contains(violation) })
    }
}

/// Redis values under the contract of a leaderboard's entries.
private struct Canary: StateSample {
    var contract: Contract {
        var contract = RunSample().contract
        contract.payer = .requestBytes
        return contract
    }

    func fill(_ project: TestProject) throws { try RedisValueSample().fill(project) }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try RedisValueSample().observe(user, in: project)
    }
}
