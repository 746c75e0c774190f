import AsyncIO
package import NodeCalls
import NodeRuntime
package import ShardModel

extension RoutedService: LeaderboardService {
    package func submit(
        _ batch: SubmissionBatch, project: String, upload: String?
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        var end: Duration?
        // A shard that was divided meanwhile takes only some.
        return await batch.completing(try await submitToShards(batch, project, upload), where: \.isRouted) {
            await pause(until: &end)
        } submit: { rest throws(ServiceError) in
            try await submitToShards(rest, project, upload)
        }
    }

    private func submitToShards(_ batch: SubmissionBatch, _ project: String, _ upload: String?)
        async throws(ServiceError) -> [SubmissionAnswer]
    {
        let node = node
        let parts = SubmissionRouting(batch, project: project, places: node.places).parts
        if parts.count == 1 {
            return try await submit(batch, project, upload, at: parts[0].place, after: nil)
        }
        var answers = try await node.submit(batch, project: project, upload: upload)
        let elsewhere = parts.compactMap { part -> (indices: [Int], error: ServiceError)? in
            let indices = part.indices.filter { answers[$0].error?.isRouted == true }
            return indices.first.flatMap { answers[$0].error }.map { (indices, $0) }
        }
        let results = await elsewhere.concurrentResults { part throws(ServiceError) in
            try await self.submit(batch.picking(part.indices), project, upload, at: nil, after: part.error)
        }
        for (part, result) in zip(elsewhere, results) { answers.fill(part.indices, with: result) }
        return answers
    }

    /// Submissions to one shard.
    private func submit(
        _ batch: SubmissionBatch, _ project: String, _ upload: String?, at place: ShardPlace?,
        after first: ServiceError?
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        var doubt = Doubt()
        do throws(ServiceError) {
            let answers = try await route(isRepeatable: batch.isRepeatable, at: place, after: first) {
                () async throws(ServiceError) in
                do throws(ServiceError) {
                    return try await self.node.submit(batch, project: project, upload: upload)
                } catch { throw doubt.noting(error) }
            } there: { (owner, time) async throws(ServiceError) in
                let request = SubmissionRequest(project: project, upload: upload, batch: batch)
                // A large request takes several records, in turns with others. Giving up leaves its outcome unknown.
                let time = time + .seconds(batch.loggedByteCount / (40 << 10))
                do throws(ServiceError) {
                    let answers: PeerList<SubmissionAnswer> = try await self.ask(owner, .submit, request, within: time)
                    guard answers.elements.count == batch.count else {
                        throw .outcomeUnknown("another node sent an unexpected answer")
                    }
                    return answers.elements
                } catch { throw doubt.noting(error) }
            }
            return doubt.last(answers)
        } catch {
            throw doubt.last(error)
        }
    }

    package func apply<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer> {
        do { try change.check() } catch { throw .refused(error) }
        return try await route(isRepeatable: false, at: node.place(of: change.key)) { () async throws(ServiceError) in
            try await self.node.apply(change)
        } there: { (owner, time) async throws(ServiceError) in
            try await self.ask(owner, Change.operation, change, within: time)
        }
    }

    /// Returns a fresh answer. If there is none, returns what this node has, if the reader accepts that age.
    package func answer<Question: LeaderboardQuestion>(
        _ question: Question
    ) async throws(ServiceError) -> Positioned<Question.Answer> {
        let options = question.options
        let place = node.place(of: question.key)
        let beginsHere = node.owner(at: place, forReads: 1) == nil || options.ageMax != nil
        do throws(ServiceError) {
            return try await route(isRepeatable: true, at: beginsHere ? nil : place) {
                () async throws(ServiceError) in
                try await self.node.answer(question)
            } there: { (owner, time) async throws(ServiceError) in
                try await self.ask(owner, Question.operation, question, within: time)
            }
        } catch {
            if case .refused = error { throw error }
            guard let bound = options.ageMaxOnError else { throw error }
            if let old = try? await node.answer(question, within: bound) { return old }
            throw error
        }
    }

    /// Takes a step of a leaderboard that comes from another region.
    package func take(_ arrival: ArrivalRequest) async throws(ServiceError) -> PeerNothing {
        try await route(isRepeatable: false, at: node.place(of: arrival.key)) { () async throws(ServiceError) in
            try await self.node.take(arrival)
        } there: { (owner, _) async throws(ServiceError) in
            try await self.ask(owner, .arrival, arrival, within: ArrivalRequest.answerTime)
        }
    }

    package func readiness() async -> Readiness { await node.readiness() }
}
