import ControlPlane
import Formats
import Leaderboards
import NodeCalls
import ShardModel
import Telemetry
import Tenancy

/// The short path of `{"updates":[…]}`. A list for one local leaderboard needs no task.
extension Exchange {
    func beginsList(_ body: UnsafeRawBufferPointer) throws(JSONError) -> Bool {
        var (scanner, isFirst) = (JSONScanner(body), true)
        try scanner.beginObject()
        return try scanner.nextName(&isFirst)?.equals("updates") == true && !scanner.isAtNull()
    }

    func submitList(for caller: Caller) throws {
        let timer = OperationTimer()
        defer { timer.end("parse scores", project: caller.project.text) }
        let countMax = gateway.configuration.updateCountMax
        let list = try Updates(request.body, requestKey: request[.idempotencyKey]?.text, countMax: countMax)
        try gateway.charge(scores: list.count, by: caller, from: client)
        guard list.batch.mayNameLogin(besides: caller.userName) else { return try submit(list, for: caller) }
        // The general path would take the signature, which is checked by now, for a replay.
        actor.run {
            var list = list
            try await self.gateway.resolveUsers(of: &list.batch, for: caller)
            return list
        } then: { (result: Result<Updates, any Error>) in
            do { try self.submit(result.get(), for: caller) } catch { self.fail(error) }
        }
    }

    private func submit(_ list: consuming Updates, for caller: Caller) throws {
        var list = list
        list.batch.network = caller.network(of: client)
        try list.restrict(to: caller, CallerFilter(gateway.gatekeeper, caller))
        let batch = list.batch
        (score.list, score.batch) = (list, batch)
        let id = batch.submissions.first?.leaderboard ?? .absent
        batch.bytes.withUnsafeBytes { setKey(id: $0[id], of: caller) }
        if batch.count == 0 { return reply(with: []) }
        // The reader gives consecutive scores of one leaderboard the same slice.
        let isForOne = batch.submissions.allSatisfy { $0.leaderboard == id }
        if !isForOne || gateway.mayAdoptNames(from: batch, project: project) || !enqueue() { awaitList(after: nil) }
    }

    func listDidRun() {
        let answers = score.outcomes.map { SubmissionAnswer(.success($0), at: position) }
        gateway.sample(score.batch, answers, project)
        if answers.count == score.batch.count { return reply(with: answers) }
        // The record had no room for all, or was sealed between two time slices.
        score.earlierAnswers += answers
        score.batch = score.batch.picking(Array(answers.count..<score.batch.count))
        if answers.isEmpty || !enqueue() { awaitList(after: nil) }
    }

    func awaitList(after failure: ServiceError?) {
        actor.run {
            self.inFlight.adoptTask()
            return try await self.gateway.submit(self.score.batch, by: self.caller, after: failure)
        } then: { result in
            do { self.reply(with: try result.get()) } catch { self.failScores(error) }
        }
    }

    /// Once some scores have counted, the error is the answer to each of the others.
    func failScores(_ error: any Error) {
        guard !score.earlierAnswers.isEmpty, let error = error as? ServiceError else { return fail(error) }
        reply(with: Array(repeating: SubmissionAnswer(.failure(error), at: .start), count: score.batch.count))
    }

    private func reply(with answers: [SubmissionAnswer]) {
        let answers = score.earlierAnswers + answers
        gateway.track(answers, to: score.list!, of: caller, from: client)
        json = score.list!.results(answers)
        reply(isReplay: false)
    }
}
