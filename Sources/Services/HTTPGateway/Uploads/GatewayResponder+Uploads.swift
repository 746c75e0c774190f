import HTTPServing
import ControlPlane
import Formats
import HTTPTypes
import HummingbirdCore
import Leaderboards
import NIOCore
import NodeCalls
import ShardModel
import Tenancy

/// `POST /v1/scores/bulk`: an upload of any length, one score a line or row.
///
/// While one part is made durable, the next one is read. Only one part is submitted at a time, so that scores are
/// entered in the order of their lines: sums, latest scores and resuming depend on it.
extension GatewayResponder {
    static let uploadRoutes = [
        Route(.post, "/v1/scores/bulk", scope: .write, query: [.fromLine] + ImportOptions.parameters) {
            try await $0.bulk($1, $3)
        }
    ]

    func bulk(_ inquiry: Inquiry, _ query: Query) async throws -> Response {
        let name = try filteredIdempotencyKey(of: inquiry)
        let age = name == nil ? nil : try idempotencyAge(inquiry.request.headers)
        let firstLine = try query.integer(.fromLine, in: UploadReader.firstLines) ?? 1
        try check(inquiry.request, types: ["application/x-ndjson", "text/csv"])
        let options = try tableOptions(inquiry.request, query)
        if inquiry.caller.mustSign {
            throw Problem(.invalidSignature("This project requires signed scores, and an upload can't be signed."))
        }
        let upload = Upload(
            responder: self, inquiry: inquiry, name: name, firstSentAt: age.map { .now - .seconds($0) },
            tableOptions: options,
            reader: UploadReader(
                from: UInt64(firstLine), isTable: options != nil, lineByteCountMax: configuration.lineByteCountMax,
                partLineCountMax: configuration.partLineCountMax, partByteCountMax: configuration.partByteCountMax))
        let body = inquiry.request.body
        if inquiry.request.headers.value(of: .accept)?.lowercased().contains("application/x-ndjson") == true {
            return stream(upload, body)
        }
        let tally = try await upload.run(body) { _ in }
        if let interruption = tally.interruption { throw interrupted(interruption, tally) }
        return answer { $0.summary(tally) }
    }

    /// The options of an upload in CSV; nil for other formats.
    private func tableOptions(_ request: Request, _ query: Query) throws(Problem) -> ImportOptions? {
        let isTable = request.headers.value(of: .contentType).map { isMediaType($0, "text/csv") } ?? false
        for parameter in ImportOptions.parameters where !isTable && query[parameter] != nil {
            throw Problem(invalid: parameter, "Only uploads in text/csv have this parameter.")
        }
        guard isTable else { return nil }
        if query[.fromLine] != nil {
            throw Problem(
                invalid: .fromLine,
                "A table can't be resumed, since its first row names the columns: send all of it again.")
        }
        return try ImportOptions(query)
    }

    private func stream(_ upload: Upload, _ body: RequestBody) -> Response {
        let lines = ResponseBody.stream { output in
            let tally = try await upload.run(body) { tally in
                var writer = JSONWriter(capacity: 128)
                writer.progress(tally)
                try await output.write(writer.buffer)
            }
            var writer = JSONWriter()
            writer.object { $0.summary(tally) }
            writer.newline()
            try await output.write(writer.buffer)
            try await output.finish(nil)
        }
        return Response(status: .ok, headers: [.contentType: "application/x-ndjson"], body: lines)
    }

    private func interrupted(_ interruption: (problem: Problem, line: UInt64), _ tally: UploadTally) -> Problem {
        var problem = tally.qualified(interruption.problem)
        var counts = [
            ("resume_from_line", Int(interruption.line)), ("accepted", tally.accepted),
            ("unchanged", tally.unchanged), ("rejected", tally.rejected), ("skipped", tally.skipped),
        ]
        if tally.acceptedOnLevels > 0 { counts.append(("levels_accepted", tally.acceptedOnLevels)) }
        if tally.pending > 0 { counts.append(("pending", tally.pending)) }
        problem.counts = counts.map { Problem.Count($0, $1) } + problem.counts
        return problem
    }
}

/// One upload in progress.
private struct Upload: Sendable {
    let responder: GatewayResponder
    let inquiry: Inquiry
    let name: String?
    /// Set for a retry with `Idempotency-Age`.
    let firstSentAt: ContinuousClock.Instant?
    let tableOptions: ImportOptions?
    let reader: UploadReader

    @concurrent
    func run(_ body: RequestBody, progress: @concurrent (UploadTally) async throws -> Void) async throws -> UploadTally
    {
        let filter = CallerFilter(responder.gatekeeper, inquiry.caller)
        var reader = reader
        var table = tableOptions.map { Table($0) { id throws(Problem) in try await shape(of: id) } }
        var tally = UploadTally()
        var iterator = body.makeAsyncIterator()
        var isAtEnd = false
        var part = try await nextPart(&reader, &table, &iterator, &isAtEnd)
        var caller = inquiry.caller
        while part.lineCount > 0 {
            // Rights can change during an upload. If they have ended, `submit` reports that.
            if case .success(let present) = responder.gatekeeper.presentCaller(of: inquiry.access) {
                caller = caller.user.map { present.acting(as: $0) } ?? present
            }
            do throws(ServiceError) { try await responder.resolveUsers(of: &part.batch, for: inquiry.caller) } catch {
                part.interruption = Problem(error)
            }
            part.refuseForeign(to: caller)
            part.batch.offlineSecondsMax = caller.offlineSecondsMax
            part.batch.accountGeneration = inquiry.caller.accountGeneration
            part.batch.network = caller.network(of: inquiry.context.client)
            if let filter { part.remove { filter.problem(with: $0, in: $1) } }
            let current = part
            let isAdmitted = tally.lineCount == 0
            async let answers = submit(current, isAdmitted)
            part = try await nextPart(&reader, &table, &iterator, &isAtEnd)
            switch await answers {
            case .success(let answers):
                tally.settle(current, answers)
                let named = await responder.adoptNames(from: current.batch, answers, by: caller, isImport: true)
                tally.failedNames += named.count { $0.nameFailure != nil }
            case .failure(let problem): tally.interrupt(current, problem)
            }
            if tally.interruption != nil { break }
            try await progress(tally)
        }
        return tally
    }

    @concurrent
    private func nextPart(
        _ reader: inout UploadReader, _ table: inout Table?, _ iterator: inout RequestBody.AsyncIterator,
        _ isAtEnd: inout Bool
    ) async throws -> UploadPart {
        let charge = BodyCharge(inquiry)
        var byteCount = 0
        while !isAtEnd, table?.needsPart != false {
            var part = UploadPart()
            while !reader.read(into: &part) {
                guard let chunk = try await iterator.next() else {
                    reader.finish(&part)
                    isAtEnd = true
                    break
                }
                byteCount += chunk.readableBytes
                try charge.hold(min(byteCount, responder.configuration.partByteCountMax))
                reader.append(chunk)
            }
            if table == nil { return part }
            await table?.add(part, isLast: isAtEnd)
        }
        return table?.next() ?? UploadPart()
    }

    private func shape(of id: String) async throws(Problem) -> BoardShape? {
        guard inquiry.caller.mayUse(leaderboard: id.utf8) else { return nil }
        do throws(ServiceError) {
            let key = LeaderboardKey(project: inquiry.project, id: id)
            var shape = BoardShape(try await responder.service.describe(key).value.definition)
            for dimension in shape.levelDimensions {
                let levels = try await responder.service.levels(
                    of: key, by: dimension, pageCountMax: 1, seenBy: inquiry.caller.viewer)
                for level in levels {
                    shape.levels[RowLevel(dimension: dimension, value: level.value)] = .init(clearedAt: level.clearedAt)
                }
            }
            return shape
        } catch {
            if Problem(error).isTransient { throw Problem(error) }
            return nil
        }
    }

    /// Each part counts as a request. The first one was counted when the upload was admitted.
    private func submit(_ part: UploadPart, _ isAdmitted: Bool) async -> Result<[SubmissionAnswer], Problem> {
        if let problem = part.interruption { return .failure(problem) }
        guard inquiry.caller.admitScores(byteCount: part.batch.loggedByteCount) else { return .failure(.scoresPaused) }
        do throws(Problem) {
            if !isAdmitted { _ = try await responder.admit(inquiry.access) }
            try responder.charge(scores: part.lineCount, by: inquiry.caller, from: inquiry.access.address)
            if let firstSentAt {
                try await responder.refuseForgotten(part.batch, sentAt: firstSentAt, project: inquiry.project)
            }
            try await responder.confirmAccount(of: inquiry)
        } catch {
            return .failure(error)
        }
        if part.batch.count == 0 { return .success([]) }
        do throws(ServiceError) {
            let answers = try await responder.submitWithoutNames(part.batch, project: inquiry.project, upload: name)
            responder.track(answers, to: part.batch, of: inquiry.caller, from: inquiry.context.client)
            return .success(answers)
        } catch {
            return .failure(Problem(error))
        }
    }
}
