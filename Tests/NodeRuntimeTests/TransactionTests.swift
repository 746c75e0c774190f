import Leaderboards
import ShardEngine
import NodeRuntime
import ShardModel
import Testing
@testable import NodeCalls

@Suite("Atomic submissions", .timeLimit(.minutes(20)))
struct TransactionTests {
    /// On three shards. The last one decides.
    private let keys = LeaderboardKey.spread(over: 3).sorted()

    /// What `AtomicSubmission` sends for a point of ann on each.
    private func steps(_ transaction: Transaction) -> [TransactionStep] {
        let first = zip(keys, [TransactionStep.Kind.prepare, .prepare, .decide]).map { key, step in
            var request = TransactionStep(key: key, transaction: transaction, kind: step)
            request.batch = SubmissionBatch(["ann"], key)
            request.partners = (step == .decide ? keys[..<2] : keys[2...]).map(\.id)
            return request
        }
        return first
            + zip(keys, [.commit, .commit, .release]).map {
                TransactionStep(key: $0, transaction: transaction, kind: $1)
            }
    }

    private func tables(_ node: Node) async throws -> [String] {
        var tables: [String] = []
        for key in keys { tables.append(try await node.table(key)) }
        return tables
    }

    /// Does what `laureld` does in the background.
    private func settle(_ node: Node, in place: NodePlace) async {
        for _ in 0..<3 {
            await place.pass(Transaction.patience + .seconds(1))
            await node.settle(node.takeOverduePromises())
        }
    }

    @Test("Wherever the node that began it ends, all scores count once or none does", arguments: 1...6)
    func interrupted(after stepCount: Int) async throws {
        let place = NodePlace(shardCount: 3)
        try await place.run { node in
            for key in keys { _ = try await node.create(key, .points()) }
            let transaction = Transaction(startedAt: place.clock.now(), number: 1)
            for step in steps(transaction).prefix(stepCount) { _ = try await node.apply(step) }
        }
        try await place.run { node in
            await settle(node, in: place)
            #expect(try await tables(node) == Array(repeating: stepCount < 3 ? "" : "ann 1", count: 3))
            // Nothing is held or owed any more.
            for key in keys {
                #expect(try await node.add("ann", to: key).status == .accepted)
                _ = try await node.delete(key)
            }
        }
        #expect(await place.verify() == [])
    }

    @Test("A decision that comes after the others have given up is refused")
    func late() async throws {
        let place = NodePlace(shardCount: 3)
        try await place.run { node in
            for key in keys { _ = try await node.create(key, .points()) }
            let steps = steps(Transaction(startedAt: place.clock.now(), number: 1))
            for step in steps.prefix(2) { _ = try await node.apply(step) }
            await settle(node, in: place)
            #expect(await problem { try await node.apply(steps[2]) } == .refused(.objection(.busy)))
            #expect(try await tables(node) == ["", "", ""])
        }
    }

    @Test("A score that one leaderboard refuses enters none", arguments: 0..<3)
    func refused(by index: Int) async throws {
        let place = NodePlace(shardCount: 3)
        try await place.run { node in
            for key in keys { _ = try await node.create(key, .points()) }
            try await node.add("ann", to: keys[index], points: .max)
            let batch = SubmissionBatch(keys.map { ("ann", $0, 1) })
            var submission = AtomicSubmission(batch, project: "p", to: node, clock: place.clock)
            do throws(AtomicSubmission.Failure) {
                _ = try await submission.run()
                Issue.record("the sum overflows")
            } catch {
                #expect(error.index == index && error.error == .refused(.score(.overflow(column: 0))))
            }
            #expect(try await tables(node) == keys.indices.map { $0 == index ? "ann \(Int64.max)" : "" })
            for key in keys { #expect(try await node.add("ann", to: key, points: -1).status == .accepted) }
        }
    }
}
