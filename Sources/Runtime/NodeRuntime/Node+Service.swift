import AsyncIO
import Leaderboards
package import NodeCalls
package import ShardModel

extension Node: LeaderboardService {
    package var shardCount: Int { configuration.shardCount }

    package func submit(
        _ batch: SubmissionBatch, project: String, upload: String?
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        // In this order: there are actors for all places that are known.
        let (places, shards) = (places, try shards())
        var parts = SubmissionRouting(batch, project: project, places: places).parts
        if parts.count == 1 {
            let part = parts.removeFirst()
            let shard = shards[part.place.index]
            return try await shard.submit(batch, at: part.indices, project: project, upload: upload, part.place)
        }
        let unanswered = SubmissionAnswer(.failure(.unavailable("not reached", retryAfter: 1)), at: .start)
        var answers = [SubmissionAnswer](repeating: unanswered, count: batch.count)
        let results = await parts.concurrentResults { part throws(ServiceError) -> [SubmissionAnswer] in
            let shard = shards[part.place.index]
            return try await shard.submit(batch, at: part.indices, project: project, upload: upload, part.place)
        }
        for (part, result) in zip(parts, results) { answers.fill(part.indices, with: result) }
        return answers
    }

    package func answer<Question: LeaderboardQuestion>(
        _ question: Question
    ) async throws(ServiceError) -> Positioned<Question.Answer> {
        try await answer(question, question.options)
    }

    /// - Parameter options: in place of the question's own
    package func answer<Question: LeaderboardQuestion>(
        _ question: Question, _ options: ReadOptions
    ) async throws(ServiceError) -> Positioned<Question.Answer> {
        let actor = try shard(of: question.key)
        let found = try await actor.answer(question, options)
        guard Question.Answer.self == EntryAttachment.self else { return found }
        return try await actor.readingAttachment(of: found)
    }

    package func apply<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer> {
        let actor = try shard(of: change.key)
        let found = try await actor.apply(change)
        guard Change.Answer.self == EntryAttachment.self else { return found }
        return try await actor.readingAttachment(of: found)
    }
}

/// Divides a batch among shards, keeping the order within each.
package struct SubmissionRouting {
    package struct Part {
        package let place: ShardPlace
        package var indices: [Int]
    }

    package private(set) var parts: [Part] = []

    package init(_ batch: SubmissionBatch, project: String, places: ShardPlaces) {
        var known: [Int: Int] = [:]
        var last: (id: Submission.Slice, part: Int)?
        for index in batch.submissions.indices {
            let id = batch.submissions[index].leaderboard
            if let last, last.id == id || batch.text(last.id) == batch.text(id) {
                parts[last.part].indices.append(index)
                continue
            }
            let key = LeaderboardKey(project: project, id: batch.string(id))
            let place = places.place(of: key)
            let part = known[place.index] ?? parts.count
            if part == parts.count {
                parts.append(Part(place: place, indices: []))
                known[place.index] = part
            }
            parts[part].indices.append(index)
            last = (id, part)
        }
    }
}
