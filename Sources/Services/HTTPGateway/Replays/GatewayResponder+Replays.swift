import EventDocuments
import Feeds
import HTTPConventions
import HTTPTypes
import Hummingbird
import JSON
import Leaderboards
import NodeCalls
import Sharding

/// The same scores under other rules.
extension GatewayResponder {
    /// `GET /v1/leaderboards/{id}/replays`
    func replays(_ inquiry: Inquiry, _ match: Route.Match) async throws -> Response {
        let key = try inquiry.key(match)
        _ = try await service.describe(key)
        let found = try await reading { try await $0.replay(of: key) }
        var writer = JSONWriter()
        writer.object {
            $0.name("replays")
            $0.array(found.map { [$0] } ?? []) { writer, replay in writer.object { $0.replay(replay) } }
        }
        return answer(writer)
    }

    /// `POST /v1/leaderboards/{id}/replays`: a merge patch of the definition, and whose scores don't count.
    func startReplay(_ inquiry: Inquiry, _ match: Route.Match) async throws -> Response {
        let key = try inquiry.key(match)
        let document = try await document(of: inquiry, type: "application/json", "application/merge-patch+json")
        let current = try await service.describe(key).value.definition
        var reader = DefinitionReader()
        var progress = Replay.Progress(at: clock.now())
        let patch = reader.replay(document, &progress)
        if let id = patch["id"], id != .null, id != .string(key.id) { throw Problem(Refusal.immutable(field: "id")) }
        var (_, definition) = reader.read(current.json.merged(with: patch))
        definition.keepSpelling(of: current)
        let problems = reader.problems.isEmpty ? current.draftProblems(of: definition) : reader.problems
        guard problems.isEmpty else { throw Problem(Refusal.invalidDefinition(problems)) }
        let replay = Replay(key, id: "rpl_" + requestIDs.next(), by: definition, progress)
        try await reading { try await $0.start(replay) }
        return answer(
            replay, status: .created, headers: [.location: "/v1/leaderboards/\(key.id)/replays/\(replay.id)"])
    }

    /// `GET /v1/leaderboards/{id}/replays/{replay}`: with what it would change.
    func replay(_ inquiry: Inquiry, _ match: Route.Match) async throws -> Response {
        let replay = try await wantedReplay(inquiry, match)
        let isReady = replay.progress.stage == .ready && !replay.progress.isExchanging
        return answer(replay, isReady ? try await service.compareDraft(of: replay.key) : nil)
    }

    /// `DELETE /v1/leaderboards/{id}/replays/{replay}`
    func dropReplay(_ inquiry: Inquiry, _ match: Route.Match) async throws -> Response {
        let replay = try await wantedReplay(inquiry, match)
        try await reading { try await service.dropReplay(replay, in: $0) }
        return Response(status: .noContent)
    }

    /// `POST /v1/leaderboards/{id}/replays/{replay}/adopt`, and `undo`. Both can be repeated.
    func exchange(_ inquiry: Inquiry, _ match: Route.Match, isAdopted: Bool) async throws -> Response {
        let replay = try await wantedReplay(inquiry, match)
        if replay.progress.stage == .failed { throw Problem(.replayFailed, replay.progress.problem ?? "") }
        let now = clock.now()
        let changed = try await reading { try await $0.exchange(replay, isAdopted: isAdopted, at: now) }
        guard let changed else { throw Problem.unknown(replay.id) }
        return answer(changed)
    }

    private func wantedReplay(_ inquiry: Inquiry, _ match: Route.Match) async throws -> Replay {
        let key = try inquiry.key(match)
        _ = try await service.describe(key)
        let found = try await reading { try await $0.replay(of: key) }
        guard let found, found.id == match.user else { throw Problem.unknown(String(match.user)) }
        return found
    }

    private func answer(
        _ replay: Replay, _ comparison: DraftComparison? = nil, status: HTTPResponse.Status = .ok,
        headers: HTTPFields = [:]
    ) -> Response {
        var writer = JSONWriter(capacity: 2048)
        writer.object {
            $0.replay(replay)
            if let comparison {
                $0.name("comparison")
                $0.comparison(comparison)
            }
        }
        return answer(writer, status: status, headers: headers)
    }
}

extension Problem {
    fileprivate static func unknown(_ id: String) -> Problem {
        Problem(.unknownReplay, "The leaderboard has no replay with the id \(id).")
    }
}

extension DefinitionReader {
    /// Takes what isn't part of the definition, and returns the rest.
    fileprivate mutating func replay(_ document: JSONValue, _ progress: inout Replay.Progress) -> JSONValue {
        var fields = fields(of: document, at: "")
        let users = elements(fields.take("without_users"), at: "without_users", countMax: DraftFilter.userCountMax)
        for (index, value) in (users ?? []).enumerated() {
            let field = "without_users[\(index)]"
            guard let name = text(value, at: field) else { continue }
            if let user = EventDocument.name(of: name) {
                progress.withoutUsers.append(EventDocument.text(of: user))
            } else {
                problem(field, .invalidName, UserName.problem.message)
            }
        }
        if let until = text(fields.take("until"), at: "until") {
            progress.until = Timestamp(rfc3339: until)?.milliseconds
            if progress.until == nil {
                problem("until", .invalidTime, Array(until.utf8).withUnsafeBytes(timeMessage))
            }
        }
        return .object(fields)
    }
}

extension JSONWriter {
    fileprivate mutating func replay(_ replay: Replay) {
        let progress = replay.progress
        member("id", replay.id)
        member("leaderboard", replay.key.id)
        member("state", replay.state)
        member("problem", progress.problem)
        member("scores", progress.scoreCount)
        member("refused", progress.refusedCount)
        member("complete", progress.hasBeginning && progress.keepsAllScores)
        name("missing")
        array(replay.gaps) { $0.string($1) }
        member("started_at", Timestamp(milliseconds: progress.startedAt))
        member("kept_until", Timestamp(milliseconds: progress.decidedAt).advanced(by: .seconds(Replay.days * 86_400)))
        name("rules")
        value(replay.draft.json)
    }

    fileprivate mutating func comparison(_ comparison: DraftComparison) {
        object {
            $0.member("compared", comparison.count)
            $0.member("moved", comparison.movedCount)
            $0.member("same", comparison.isSame)
            $0.name("moves")
            $0.array(comparison.moves) { writer, move in
                writer.object {
                    $0.name("user")
                    $0.user(move.user[...])
                    $0.member("rank", move.before)
                    $0.member("new_rank", move.after)
                }
            }
            $0.name("entries")
            $0.entries(comparison.firstBefore)
            $0.name("new_entries")
            $0.entries(comparison.firstAfter)
            $0.member("total", comparison.totalBefore)
            $0.member("new_total", comparison.totalAfter)
        }
    }

    private mutating func entries(_ entries: [Entry]) {
        array(entries) { $0.entry($1, ReadOptions()) }
    }
}
