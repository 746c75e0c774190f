package import EventHistories
import ShardModel

/// Answers other regions' questions about this region's history.
package struct HistoryGateway: PeerHandler {
    package typealias History = any EventHistory & PlayerScoreStore

    private let history: History?

    package init(_ history: History?) { self.history = history }

    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        switch operation {
        case ScoreEventsQuestion.operation: await read(request, as: ScoreEventsQuestion.self)
        case ScoreEventQuestion.operation: await read(request, as: ScoreEventQuestion.self)
        case HistoryProgressQuestion.operation: await read(request, as: HistoryProgressQuestion.self)
        case HistoryCoverageQuestion.operation: await read(request, as: HistoryCoverageQuestion.self)
        case PlayerEventsQuestion.operation:
            await read(request) { (question: PlayerEventsQuestion, history) in try await question.answer(from: history)
            }
        case ProjectEventsQuestion.operation:
            await read(request) { (page: ProjectEventsQuestion, history) in try await page.answer(from: history) }
        default: nil
        }
    }

    private func read<Question: ScoreHistoryQuestion>(_ request: [UInt8], as _: Question.Type) async -> [UInt8] {
        await read(request) { (question: Question, history) in try await question.answer(from: history) }
    }

    private func read<Question: HistoryQuestion>(
        _ request: [UInt8], _ body: (Question, History) async throws -> Question.Answer
    ) async -> [UInt8] {
        await carryOut(request) { (question: Question) async throws(ServiceError) -> [Question.Answer] in
            guard let history else { return [] }
            do { return [try await body(question, history)] } catch {
                // Clients see this text, so it leaves out the database's own message.
                throw .unavailable("its database is unavailable", retryAfter: 5)
            }
        }
    }
}
