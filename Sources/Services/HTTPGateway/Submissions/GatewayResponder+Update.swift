import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import NodeCalls
import ShardModel
import Tenancy

/// `POST /v1/scores/update`: one score, or `{"updates":[…]}`.
extension GatewayResponder {
    static let updateRoute = Route(.post, "/v1/scores/update", scope: .write) { try await $0.update($1, $3) }

    func update(_ inquiry: Inquiry, _: Query) async throws -> Response {
        let key = try filteredIdempotencyKey(of: inquiry)
        try check(inquiry.request, types: ["application/json"])
        let age = key == nil ? nil : try idempotencyAge(inquiry.request.headers)
        let body = try await body(of: inquiry, withAttachment: true)
        // Only now, or a slow client would look like a queue.
        guard let ticket = inquiry.context.ticket ?? shedder.admit(inquiry.caller, byteCount: body.readableBytes)
        else { throw Problem.overload }
        var updates = try await admittedUpdates(in: body, key, inquiry)
        updates.wantsBriefResults = inquiry.request.headers.prefers("laurel-brief")
        if let age { try await refuseForgotten(&updates, age: age, project: inquiry.project) }
        let answers = updates.batch.count == 0 ? [] : try await submit(updates.batch, by: inquiry.caller)
        let response = try answer(answers, to: updates)
        ticket.end(isSuccess: true)
        track(answers, to: updates, of: inquiry.caller, from: inquiry.context.client)
        return response
    }

    /// Throws while the project's scores are paused, unless the request is the retry of one that was accepted.
    func admittedUpdates(in body: ByteBuffer, _ key: String?, _ inquiry: Inquiry) async throws -> Updates {
        let isAdmitted = inquiry.caller.admitScores(byteCount: body.readableBytes)
        guard isAdmitted || key != nil else { throw Problem.scoresPaused }
        let updates = try await updates(in: body, key, inquiry)
        if isAdmitted { return updates }
        let batch = updates.batch
        // Refused elements have no receipt.
        for submission in batch.submissions.prefix(8) {
            let board = LeaderboardKey(project: inquiry.project, id: batch.string(submission.leaderboard))
            do throws(ServiceError) {
                _ = try await service.answer(
                    ReceiptQuestion(board, requestKey: batch.storedKey(of: submission)))
                return updates
            } catch {
                guard case .refused = error else { throw error }
            }
        }
        throw Problem.scoresPaused
    }

    private func updates(in body: ByteBuffer, _ key: String?, _ inquiry: Inquiry) async throws -> Updates {
        if body.readableBytes > configuration.bodyByteCountMax {
            let rest = body.withUnsafeReadableBytes { $0.count - AttachmentField.length(in: $0) }
            if rest > configuration.bodyByteCountMax { throw bodyTooLarge(true) }
        }
        let signature = try checkSignature(inquiry, body, hasKey: key != nil)
        // The signature is over the bytes as they were sent.
        var updates = try utf8(body).withUnsafeReadableBytes { bytes throws(JSONError) in
            try Updates(bytes, requestKey: key ?? signature, countMax: configuration.updateCountMax)
        }
        try charge(scores: updates.count, by: inquiry.caller, from: inquiry.access.address)
        updates.areKnownBySignature = signature != nil
        try await resolveUsers(of: &updates.batch, for: inquiry.caller)
        updates.batch.network = inquiry.caller.network(of: inquiry.context.client)
        try updates.restrict(to: inquiry.caller, CallerFilter(gatekeeper, inquiry.caller))
        try await refuseBlockedValues(in: &updates, by: inquiry.caller)
        return updates
    }

    func answer(_ answers: [SubmissionAnswer], to updates: Updates) throws -> Response {
        if updates.isList { return answer(updates.results(answers)) }
        let batch = updates.batch
        let outcome = try answers[0].result(of: batch.submissions[0], isKnownBySignature: updates.areKnownBySignature)
            .get()
        var writer = JSONWriter()
        writer.outcome(outcome, of: batch.submissions[0], in: batch, at: answers[0].position, answers[0].nameFailure)
        return answer(writer, headers: outcome.isReplay ? [.idempotencyReplayed: "true"] : [:])
    }

    /// Submits a batch. Returns an answer for each submission.
    ///
    /// - Parameter failure: of an earlier attempt. An unknown outcome stays unknown if this attempt fails too.
    func submit(_ batch: SubmissionBatch, by caller: Caller, after failure: ServiceError? = nil)
        async throws(ServiceError) -> [SubmissionAnswer]
    {
        var doubt = Doubt()
        if let failure { _ = doubt.noting(failure) }
        let answers: [SubmissionAnswer]
        do { answers = try await submitWithoutNames(batch, project: caller.project.text, upload: nil) } catch {
            throw doubt.last(error)
        }
        return await adoptNames(from: batch, answers, by: caller)
    }

    func submitWithoutNames(
        _ batch: SubmissionBatch, project: String, upload: String?
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        let answers = try await service.submit(batch, project: project, upload: upload)
        precondition(answers.count == batch.count, "The service answers every submission.")
        sample(batch, answers, project)
        return answers
    }

    /// Reports the accepted scores to the anomaly detection: the first column, as it was submitted.
    func sample(_ batch: SubmissionBatch, _ answers: [SubmissionAnswer], _ project: String) {
        func score(_ index: Int) -> Double? {
            guard case .success(let outcome) = answers[index].outcome else { return nil }
            return outcome.sample(of: batch.submissions[index])
        }
        var first = 0
        while first < answers.count {
            // Consecutive scores of one leaderboard are reported together.
            let id = batch.text(batch.submissions[first].leaderboard)
            var end = first + 1
            while end < answers.count,
                batch.submissions[end].leaderboard == batch.submissions[first].leaderboard
                    || batch.text(batch.submissions[end].leaderboard) == id
            { end += 1 }
            gatekeeper.scores.add(
                (first..<end).compactMap(score),
                to: ScoredLeaderboard(
                    project: ProjectID(unchecked: project), id: String(decoding: id, as: UTF8.self)))
            first = end
        }
    }
}

extension HTTPFields {
    /// Whether `Prefer` lists a preference (RFC 7240), whose name is given in lowercase.
    fileprivate func prefers(_ name: Substring) -> Bool {
        guard let list = value(of: .prefer) else { return false }
        return list.lowercased().split(separator: ",").contains {
            $0.split(whereSeparator: " \t;=".contains).first == name
        }
    }
}

extension SubmissionOutcome {
    /// The value for the anomaly detection. Nil unless this request changed the entry.
    @inline(__always)
    func sample(of submission: Submission) -> Double? {
        guard isAccepted, !isReplay, submission.score.count > 0 else { return nil }
        // Plain sorted sets may have infinite scores.
        let value = submission.score.value(0).double
        return value.isFinite ? value : nil
    }
}

extension SubmissionAnswer {
    /// The outcome, or the error that the client gets.
    ///
    /// - Parameter isKnownBySignature: see `Updates.areKnownBySignature`
    func result(of submission: Submission, isKnownBySignature: Bool) -> Result<SubmissionOutcome, Problem> {
        switch outcome {
        case .success(let outcome):
            if isKnownBySignature, outcome.isReplay || outcome.status == .refused(.requestKeyReused) {
                return .failure(Problem(Denial.replayedSignature))
            }
            if case .refused(let refusal) = outcome.status { return .failure(Problem(refusal, of: submission)) }
            return .success(outcome)
        case .failure(let error): return .failure(Problem(error))
        }
    }
}

/// The submissions in the body of an update.
struct Updates {
    var batch = SubmissionBatch()
    /// The body is `{"updates":[…]}`, not a single submission.
    var isList = false
    /// Their request key was made of the signature, so a second request with it is a replay attack and not a retry.
    var areKnownBySignature = false
    /// The results of a list leave out users, scores and all-time ranks.
    var wantsBriefResults = false
    /// The elements that aren't in the batch, in the order of the list.
    private(set) var failures: [(index: Int, problem: Problem)] = []

    var count: Int { batch.count + failures.count }

    init(_ bytes: UnsafeRawBufferPointer, requestKey: String?, countMax: Int) throws(JSONError) {
        var scanner = JSONScanner(bytes)
        var reader = SubmissionReader()
        var look = scanner
        var isFirst = true
        try look.beginObject()
        // A client with one type for both forms of the body writes the fields of the other form as null.
        var first = try look.nextName(&isFirst)
        while let name = first, !name.equals("updates"), look.isAtNull() {
            try look.null()
            first = try look.nextName(&isFirst)
        }
        if let name = first, name.equals("updates"), !look.isAtNull() {
            isList = true
            try readList(&look, &reader, requestKey, countMax)
            while let other = try look.nextName(&isFirst) {
                guard look.isAtNull(), !other.equals("updates") else {
                    throw JSONError(
                        other.equals("updates") ? .duplicateField : .unknownField, at: other.string,
                        "A body with updates has no other fields.")
                }
                try look.null()
            }
            try look.finish()
            return
        }
        batch.bytes.reserveCapacity(bytes.count + 64)
        reader.allowsAttachment = true
        var submission = try reader.read(&scanner, into: &batch)
        try scanner.finish()
        if let requestKey { submission.requestKey = batch.appendText(requestKey) }
        batch.submissions.append(submission)
    }

    private mutating func readList(
        _ scanner: inout JSONScanner, _ reader: inout SubmissionReader, _ requestKey: String?, _ countMax: Int
    ) throws(JSONError) {
        batch.bytes.reserveCapacity(scanner.bytes.count)
        batch.submissions.reserveCapacity(min(countMax, scanner.bytes.count / 64))
        var key = requestKey.map { Array("\($0)/0".utf8) }
        var index = 0
        var isFirst = true
        do {
            try scanner.beginArray()
        } catch {
            throw error.within("updates")
        }
        while try scanner.nextElement(&isFirst) {
            guard index < countMax else {
                throw JSONError(.tooMany, at: "updates", "One request may have at most \(countMax) updates.")
            }
            let start = scanner
            do {
                var submission = try reader.read(&scanner, into: &batch)
                key?.withUnsafeBytes { submission.requestKey = batch.append($0) }
                batch.submissions.append(submission)
            } catch {
                // The next element begins after this one, whatever was wrong with it, as long as it is JSON.
                scanner = start
                do { try scanner.skipValue() } catch { throw error.within("updates[\(index)]") }
                failures.append((index, Problem(error.within("updates[\(index)]"))))
            }
            index += 1
            key?.incrementSuffix()
        }
    }

    /// Removes the submissions that the caller may not enter or that the project's filter blocks. In a list each gets
    /// its own error; a single one throws it.
    mutating func restrict(to caller: Caller, _ filter: CallerFilter?) throws(Problem) {
        batch.offlineSecondsMax = caller.offlineSecondsMax
        batch.accountGeneration = caller.accountGeneration
        if !caller.maySubmitAll(of: batch) {
            try remove { submission, batch, _ in caller.denial(of: submission, in: batch).map { Problem($0) } }
        }
        guard let filter else { return }
        let isList = isList
        try remove { submission, batch, index in
            filter.problem(with: submission, in: batch, item: index, at: isList ? "updates" : nil)
        }
    }

    mutating func remove(
        _ problem: (Submission, SubmissionBatch, _ index: Int) -> Problem?
    ) throws(Problem) {
        var known = failures[...]
        var index = 0
        var refused: [(index: Int, problem: Problem)] = []
        var places: Set<Int> = []
        for (place, submission) in batch.submissions.enumerated() {
            while known.first?.index == index {
                known.removeFirst()
                index += 1
            }
            if let problem = problem(submission, batch, index) {
                refused.append((index, problem))
                places.insert(place)
            }
            index += 1
        }
        guard let first = refused.first else { return }
        if !isList { throw first.problem }
        failures = (failures + refused).sorted { $0.index < $1.index }
        batch.submissions = batch.submissions.enumerated().filter { !places.contains($0.offset) }.map(\.element)
    }

    /// The answer to a list: a result for each element, in the same order.
    func results(_ answers: [SubmissionAnswer]) -> JSONWriter {
        var writer = JSONWriter(capacity: (wantsBriefResults ? 32 : 256) * (answers.count + failures.count) + 64)
        writer.object {
            $0.name("results")
            var failures = failures[...]
            var answered = 0
            $0.array(0..<(answers.count + failures.count)) { writer, index in
                if let failure = failures.first, failure.index == index {
                    failures.removeFirst()
                    writer.problemElement(failure.problem)
                    return
                }
                let (answer, submission) = (answers[answered], batch.submissions[answered])
                switch answer.result(of: submission, isKnownBySignature: areKnownBySignature) {
                case .success(let outcome) where wantsBriefResults: writer.brief(outcome, answer.nameFailure)
                case .success(let outcome):
                    writer.outcome(outcome, of: submission, in: batch, at: answer.position, answer.nameFailure)
                case .failure(let problem): writer.problemElement(problem)
                }
                answered += 1
            }
        }
        return writer
    }
}

extension [UInt8] {
    /// Adds 1 to the decimal number after the last slash.
    fileprivate mutating func incrementSuffix() {
        var place = count - 1
        while self[place] == UInt8(ascii: "9") {
            self[place] = UInt8(ascii: "0")
            place -= 1
        }
        if self[place] == UInt8(ascii: "/") { insert(UInt8(ascii: "1"), at: place + 1) } else { self[place] += 1 }
    }
}

extension SubmissionBatch {
    mutating func appendText(_ text: String) -> Submission.Slice {
        let slice = Submission.Slice(offset: bytes.count, count: text.utf8.count)
        bytes.append(contentsOf: text.utf8)
        return slice
    }
}
