import Admission
import ControlPlane
import Formats
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Tenancy

/// A request's scores and their outcomes.
struct ScoreState {
    var batch = SubmissionBatch()
    /// The shard overwrites them in place.
    var outcomes: [SubmissionOutcome] = []

    /// The body is `{"updates":[…]}`. It may be long, so it is read into `list` only after authentication.
    var isList = false
    var list: Updates?
    /// For a list that takes several records. `batch` is then its rest.
    var earlierAnswers: [SubmissionAnswer] = []

    /// How many scores of `batch` earlier time slices have entered into the open record.
    var enteredCount = 0

    /// Longer bodies have an attachment or a list.
    static var bodyByteCountMax: Int { 4 << 10 }

    /// False unless the body is one valid score without an attachment.
    mutating func parse(_ body: UnsafeRawBufferPointer, requestKey: UnsafeRawBufferPointer?) -> Bool {
        batch.removeAll()
        var (scanner, reader) = (JSONScanner(body), SubmissionReader())
        do {
            var submission = try reader.read(&scanner, into: &batch)
            try scanner.finish()
            if let requestKey { submission.requestKey = batch.append(requestKey) }
            batch.submissions.append(submission)
            return true
        } catch {
            return false
        }
    }

    mutating func run(_ step: ShardStep, project: String, into record: inout RecordBuilder) {
        step.shard.submitter.submitBatch(
            batch, from: enteredCount, project: project, outcomes: &outcomes, into: &record
        ) {
            step.slice?.pause(after: 1) == true
        }
        enteredCount = outcomes.count
    }
}

/// The short path of `POST /v1/scores/update`.
extension Exchange {
    /// Has no side effects. Returns false if the request is one for the general path.
    func parseScore() -> Bool {
        let (body, requestKey) = (request.body, request[.idempotencyKey])
        guard body.count <= gateway.configuration.bodyByteCountMax,
            let type = request[.contentType], type.equals("application/json") || type.begins(with: "application/json;"),
            requestKey.map(isIdempotencyKey) ?? true
        else { return false }
        if body.count <= ScoreState.bodyByteCountMax, score.parse(body, requestKey: requestKey) { return true }
        score.isList = (try? beginsList(body)) ?? false
        return score.isList
    }

    func takesScore(of caller: Caller) -> Bool {
        if caller.areScoresRationed { return false }
        if score.isList || !score.batch.submissions[0].attributes.isEmpty, mayHaveBlockedValues(of: caller) {
            return false
        }
        return !caller.mustSign || request[.idempotencyKey] != nil
    }

    @inline(never)
    private func mayHaveBlockedValues(of caller: Caller) -> Bool {
        guard gateway.checksValues(of: caller) else { return false }
        return score.isList
            || !gateway.suspectValues(of: score.batch.submissions[0], in: score.batch, by: caller).isEmpty
    }

    func submit(for caller: Caller) throws {
        if !score.isList, score.batch.mayNameLogin(besides: caller.userName) { return handOverAdmitted() }
        score.batch.offlineSecondsMax = caller.offlineSecondsMax
        score.batch.accountGeneration = caller.accountGeneration
        score.batch.network = caller.network(of: client)
        try check(for: caller)
        if score.isList { return try submitList(for: caller) }
        withLeaderboard { setKey(id: $0, of: caller) }
        let hasMetadata = !score.batch.submissions[0].metadata.isEmpty
        if hasMetadata && gateway.mayAdoptNames(from: score.batch, project: key.project) || !enqueue() {
            awaitScore(after: nil)
        }
    }

    /// As a method of `ScoreState`, it would copy the whole state.
    @inline(__always)
    private func withLeaderboard(_ body: (UnsafeRawBufferPointer) -> Void) {
        let id = score.batch.submissions[0].leaderboard
        score.batch.bytes.withUnsafeBytes { body($0[id]) }
    }

    /// In the order of `GatewayResponder.update`.
    private func check(for caller: Caller) throws(Problem) {
        let filter = CallerFilter(gateway.gatekeeper, caller)
        if let key = request[.idempotencyKey] { try filter?.check(key, as: .idempotencyKey, at: "Idempotency-Key") }
        if caller.mustSign,
            let denial = gateway.gatekeeper.checkSignature(
                request[.signature]?.text, of: request.body, from: caller, at: client, hasKey: true)
        {
            throw Problem(denial)
        }
        if score.isList { return }
        let batch = score.batch
        if let denial = caller.denial(of: batch.submissions[0], in: batch) { throw Problem(denial) }
        if let problem = filter?.problem(with: batch.submissions[0], in: batch) { throw problem }
    }

    func scoreDidRun() {
        if score.isList { return listDidRun() }
        if let value = score.outcomes[0].sample(of: score.batch.submissions[0]) {
            withLeaderboard { gateway.gatekeeper.scores.add(value, to: $0, of: caller.project) }
        }
        replyWithOutcome()
    }

    func scoreDidFail(_ error: ServiceError) {
        if error.isFinal(isRepeatable: score.batch.isRepeatable) { return failScores(error) }
        if score.isList { awaitList(after: error) } else { awaitScore(after: error) }
    }

    /// For a shard on another node, and for a second attempt.
    private func awaitScore(after failure: ServiceError?) {
        actor.run {
            try await self.gateway.submit(self.score.batch, by: self.caller, after: failure)[0]
        } then: { result in
            do {
                let answer = try result.get()
                (self.score.outcomes, self.position) = ([try answer.outcome.get()], answer.position)
                self.replyWithOutcome(answer.nameFailure)
            } catch {
                self.fail(error)
            }
        }
    }

    private func replyWithOutcome(_ nameFailure: SubmissionAnswer.NameFailure? = nil) {
        if case .refused(let refusal) = score.outcomes[0].status {
            return fail(Problem(refusal, of: score.batch.submissions[0]))
        }
        json.outcome(score.outcomes[0], of: score.batch.submissions[0], in: score.batch, at: position, nameFailure)
        reply(isReplay: score.outcomes[0].isReplay)
    }
}
