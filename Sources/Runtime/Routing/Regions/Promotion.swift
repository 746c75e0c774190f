import AsyncIO
import Leaderboards
package import NodeCalls
package import StoragePorts

/// Promotes the mirrors of a region: all its log groups take that region's place.
package struct Promotion: Sendable {
    private let logs: [any MirroredLog]
    private let clock: any NodeClock

    /// - Parameter logs: the mirrored logs of all groups
    package init(_ logs: [any MirroredLog], clock: any NodeClock) {
        self.logs = logs
        self.clock = clock
    }

    /// Takes the next step, or returns what it would be. Throws a `PromotionStep.Refusal` or a `PromotionProblem`.
    package func advance(acceptsLoss: Bool, dryRun: Bool) async throws -> PromotionProgress {
        let states = try await states()
        let step = try PromotionStep.next(after: states, acceptsLoss: acceptsLoss)
        var progress = PromotionProgress(step: step, logs: states)
        if dryRun { return progress }
        switch step {
        case .catchUp, .cut, .done: break
        case .seal(let names):
            for (log, state) in zip(logs, states) where names.contains(state.name) { try await log.sealOrigin() }
        case .note(let names):
            for (log, state) in zip(logs, states) where names.contains(state.name) {
                try await log.keep(state.note(at: clock.now()))
            }
            progress.logs = try await self.states()
            progress.tails = try await tails()
        case .takeOver(let names):
            progress.tails = try await tails()
            for (log, state) in zip(logs, states) where names.contains(state.name) { try await log.takeOver() }
        }
        return progress
    }

    private func states() async throws -> [MirrorState] {
        try await logs.concurrentMap { try await $0.mirrorState() }
    }

    private func tails() async throws -> [ShardID: LogTail] {
        var tails: [ShardID: LogTail] = [:]
        for log in logs { tails.merge(try await log.tails()) { first, _ in first } }
        return tails
    }
}
