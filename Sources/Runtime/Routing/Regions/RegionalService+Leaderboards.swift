import AsyncIO
package import Leaderboards
package import NodeCalls
import NodeRuntime
import ShardEngine
package import ShardModel

extension RegionalService: LeaderboardService {
    package func furtherRegions(of project: String) -> [String] {
        let first = regions.home(of: LeaderboardKey(besideLeaderboardsOf: project, number: 0))
        return regions.homes(ofProject: project).filter { $0 != first }
    }

    package func foreignHome(of key: LeaderboardKey) -> String? {
        let home = regions.home(of: key)
        return home == regions.me ? nil : home
    }

    package func submit(
        _ batch: SubmissionBatch, project: String, upload: String?
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        let answers = try await routed.repeating(while: .homeMoved) { () async throws(ServiceError) in
            try await submitToHomes(batch, project, upload)
        }
        var end: Duration?
        return await batch.completing(
            answers, where: { $0 == .homeMoved }, pause: { await routed.pause(until: &end) },
            submit: { rest throws(ServiceError) in try await submitToHomes(rest, project, upload) })
    }

    /// Divides a batch among the home regions of its leaderboards.
    private func submitToHomes(_ batch: SubmissionBatch, _ project: String, _ upload: String?)
        async throws(ServiceError) -> [SubmissionAnswer]
    {
        var parts: [String: [Int]] = [:]
        for (index, submission) in batch.submissions.enumerated() {
            let key = LeaderboardKey(project: project, id: batch.string(submission.leaderboard))
            parts[try regions.awayHome(of: key) ?? regions.me, default: []].append(index)
        }
        if parts.count == 1, let (region, _) = parts.first {
            return try await submit(batch, project, upload, to: region)
        }
        let unanswered = SubmissionAnswer(.failure(.unavailable("not reached", retryAfter: 1)), at: .start)
        var answers = [SubmissionAnswer](repeating: unanswered, count: batch.count)
        let results = await parts.concurrentResults { part throws(ServiceError) in
            try await self.submit(batch.picking(part.value), project, upload, to: part.key)
        }
        for (part, result) in zip(parts, results) { answers.fill(part.value, with: result) }
        return answers
    }

    private func submit(
        _ batch: SubmissionBatch, _ project: String, _ upload: String?, to region: String
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        if region == regions.me { return try await routed.submit(batch, project: project, upload: upload) }
        let answers: PeerList<SubmissionAnswer> = try await ask(
            region: region, .submit, SubmissionRequest(project: project, upload: upload, batch: batch),
            isRepeatable: batch.isRepeatable)
        guard answers.elements.count == batch.count else {
            throw .outcomeUnknown("another region sent an unexpected answer")
        }
        return answers.elements
    }

    package func apply<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer> {
        do { try change.check() } catch { throw .refused(error) }
        return try await routed.repeating(while: .homeMoved) { () async throws(ServiceError) in
            guard let home = try regions.awayHome(of: change.key) else { return try await routed.apply(change) }
            return try await ask(region: home, Change.operation, change, isRepeatable: false)
        }
    }

    /// Asks the home region. If the reader accepts an age, a mirror is asked first, or after an error.
    package func answer<Question: LeaderboardQuestion>(
        _ question: Question
    ) async throws(ServiceError) -> Positioned<Question.Answer> {
        try await routed.repeating(while: .homeMoved) { () async throws(ServiceError) in try await answerOnce(question)
        }
    }

    private func answerOnce<Question: LeaderboardQuestion>(_ question: Question) async throws(ServiceError)
        -> Positioned<Question.Answer>
    {
        guard let home = try regions.awayHome(of: question.key) else { return try await routed.answer(question) }
        let options = question.options
        if let answer = await mirrored(question, in: home, within: options.ageMax, onlyIfNearer: true) { return answer }
        if playTwin == nil, question.key == LeaderboardKey(directoryOf: question.key.project), isMirrored(home),
            let answer = await answerWithoutWaiting(question, from: home)
        {
            return answer
        }
        do throws(ServiceError) {
            return try await ask(region: home, Question.operation, question, isRepeatable: true)
        } catch {
            if case .refused = error { throw error }
            guard let answer = await mirrored(question, in: home, within: options.ageMaxOnError) else { throw error }
            return answer
        }
    }

    /// Asks this node's mirror, then that of the nearest region. Nil if neither has an answer: then the home region decides.
    func mirrored<Question: LeaderboardQuestion>(
        _ question: Question, in home: String, within bound: Duration?, onlyIfNearer: Bool = false
    ) async -> Positioned<Question.Answer>? {
        guard let bound else { return nil }
        if let answer = try? await mirrors[home]?.answer(question, within: bound) { return answer }
        guard let region = regions.nearestMirror(of: home, onlyIfNearer: onlyIfNearer) else { return nil }
        let request = MirrorQuestion(question, ageMax: bound).encoded
        let answer: MirrorAnswer? = try? decodeAnswer(
            await regions.links.call(.mirrored, request, to: region, within: .seconds(1)))
        return try? answer?.decoded()
    }

    package func readiness() async -> Readiness { await routed.readiness() }
}

extension RegionalService: UsageService {
    package func usage(of project: String) async throws(ServiceError) -> Positioned<ProjectUsage> {
        try await routed.usage(of: project)
    }

    package func usageOfAll() async throws(ServiceError) -> Positioned<[String: ProjectUsage]> {
        try await routed.usageOfAll()
    }

    package func report(usage: [ReportedUsage]) async -> [ReportedUsage] { await routed.report(usage: usage) }
}
