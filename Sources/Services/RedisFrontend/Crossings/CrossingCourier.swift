internal import AsyncIO
internal import Leaderboards
import NodeCalls

/// Brings the steps of crossings to their shards, on this node, another one, or in another region.
struct CrossingCourier: Sendable {
    private let execution: CommandExecution

    init(_ service: any SortedSetService, _ configuration: RedisConfiguration) {
        execution = CommandExecution(service: service, configuration: configuration)
    }

    var configuration: RedisConfiguration { execution.configuration }

    func place(of key: LeaderboardKey) -> ShardPlace { execution.service.place(of: key) }

    /// Tries again for about two seconds while the shard is overloaded, because other shards may have done their part.
    func send(_ step: CrossingStep) async throws(ServiceError) -> CrossingAnswer {
        for pause in 0..<8 {
            do throws(ServiceError) {
                return try await deliver(step)
            } catch {
                guard case .overloaded = error, (try? await Task.sleep(for: .milliseconds(8 << pause))) != nil else {
                    throw error
                }
            }
        }
        return try await deliver(step)
    }

    /// All at once. Returns when all have ended.
    func send(_ steps: [CrossingStep]) async -> [Result<CrossingAnswer, ServiceError>] {
        if steps.count == 1 { return [await result(of: steps[0])] }
        return await steps.concurrentMap { await result(of: $0) }
    }

    private func result(of step: CrossingStep) async -> Result<CrossingAnswer, ServiceError> {
        do throws(ServiceError) { return .success(try await send(step)) } catch { return .failure(error) }
    }

    private func deliver(_ step: CrossingStep) async throws(ServiceError) -> CrossingAnswer {
        guard let routing = execution.service.routing else { return try await execution.carryOut(step) }
        return try await routing.send(.crossingStep, step, to: place(of: step.keys[0]), isRepeatable: step.isRepeatable)
        { () async throws(ServiceError) in try await execution.carryOut(step) }
    }
}
