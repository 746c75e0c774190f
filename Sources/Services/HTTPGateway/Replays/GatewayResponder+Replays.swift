import ControlPlane
import EventHistories
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import UseCases

/// The same scores under other rules.
extension GatewayResponder {
    static let replayRoutes = [
        Route(.get, "/v1/leaderboards/{id}/replays", scope: .admin) { try await $0.replays($1, $2, $3) },
        Route(.post, "/v1/leaderboards/{id}/replays", scope: .admin) { try await $0.startReplay($1, $2, $3) },
        Route(.get, "/v1/leaderboards/{id}/replays/{replay}", scope: .admin) { try await $0.replay($1, $2, $3) },
        Route(.delete, "/v1/leaderboards/{id}/replays/{replay}", scope: .admin) { try await $0.dropReplay($1, $2, $3) },
        Route(.post, "/v1/leaderboards/{id}/replays/{replay}/adopt", scope: .admin) {
            try await $0.setAdopted(true, $1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/replays/{replay}/undo", scope: .admin) {
            try await $0.setAdopted(false, $1, $2, $3)
        },
    ]

    func replays(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let key = try inquiry.key(match)
        _ = try await service.describe(key)
        let found = try await history().replay(of: key)
        var writer = JSONWriter()
        writer.object {
            $0.name("replays")
            $0.array(found.map { [$0] } ?? []) { writer, replay in writer.object { $0.replay(replay) } }
        }
        return answer(writer)
    }

    /// A merge patch of the definition, and whose scores don't count.
    func startReplay(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let key = try inquiry.key(match)
        let document = try await document(of: inquiry, type: "application/json", "application/merge-patch+json")
        let current = try await service.describe(key).value.definition
        var reader = DefinitionReader()
        var progress = Replay.Progress(at: clock.now())
        let patch = reader.replay(document, &progress)
        if let id = patch["id"], id != .null, id != .string(key.id) { throw Problem(Refusal.immutable(field: "id")) }
        var (_, definition) = reader.read(current.json.merged(with: patch))
        definition.keepSpelling(of: current)
        guard reader.problems.isEmpty else { throw Problem(Refusal.invalidDefinition(reader.problems)) }
        if patch["builds"]?["refused"] != nil { progress.withoutBuilds = definition.contest.builds.refused }
        let replay = Replay(key, id: "rpl_" + requestIDs.next(), by: definition, progress)
        let warnings = try await actions.ruleWarnings(for: replay, from: current)
        try await actions.startReplay(replay, from: current, by: inquiry.principal)
        return answer(
            replay, from: current, warnings: warnings, status: .created,
            headers: [.location: "/v1/leaderboards/\(key.id)/replays/\(replay.id)"])
    }

    /// The replay, with what it would change.
    func replay(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        var replay = try await actions.replay(String(match[.replay]), of: match.leaderboardID(), by: inquiry.principal)
        let preview = try await service.preview(&replay)
        let current = try await service.describe(replay.key).value.definition
        let warnings = try await actions.ruleWarnings(for: replay, from: current)
        let shown = preview.map { $0.usual.firstBefore + $0.usual.firstAfter } ?? []
        let names = await nameDirectory.names(of: shown.map(\.user), in: inquiry.project)
        return answer(replay, preview, from: current, warnings: warnings, names: names)
    }

    func dropReplay(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        try await actions.dropReplay(String(match[.replay]), of: match.leaderboardID(), by: inquiry.principal)
        return Response(status: .noContent)
    }

    func setAdopted(_ isAdopted: Bool, _ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let (id, replay) = (try match.leaderboardID(), String(match[.replay]))
        return answer(try await actions.setAdopted(isAdopted, replay: replay, of: id, by: inquiry.principal))
    }

    private func answer(
        _ replay: Replay, _ preview: DraftPreview? = nil, from current: LeaderboardDefinition? = nil,
        warnings: [String] = [], status: HTTPResponse.Status = .ok,
        headers: HTTPFields = [:], names: NameDirectory.Names = [:]
    ) -> Response {
        var writer = JSONWriter(capacity: 2048)
        writer.object {
            $0.replay(replay)
            if let current {
                $0.name("also_changes")
                $0.array(current.otherFieldsChanged(by: replay.draft)) { $0.string($1) }
                $0.name("rule_warnings")
                $0.array(warnings) { $0.string($1) }
            }
            if let preview {
                $0.name("comparison")
                $0.preview(preview, names)
            }
        }
        return answer(writer, status: status, headers: headers)
    }
}

extension DefinitionReader {
    /// Takes what isn't part of the definition, and returns the rest.
    fileprivate mutating func replay(_ document: JSONValue, _ progress: inout Replay.Progress) -> JSONValue {
        var fields = fields(of: document, at: "")
        let users = elements(fields.take("without_users"), at: "without_users", countMax: DraftPlan.userCountMax)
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
        progress.changesResults = flag(fields.take("closed_results"), at: "closed_results")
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
        member("carried", progress.carriedCount ?? 0)
        member("closed_results", progress.changesResults == true)
        member("complete", replay.isComplete)
        name("missing")
        array(replay.gaps) { $0.string($1) }
        member("started_at", Timestamp(milliseconds: progress.startedAt))
        member("kept_until", Timestamp(milliseconds: progress.decidedAt).advanced(by: .seconds(Replay.days * 86_400)))
        name("rules")
        value(replay.draft.json)
    }

    fileprivate mutating func preview(_ preview: DraftPreview, _ names: NameDirectory.Names) {
        object {
            $0.comparison(preview.usual, isSame: preview.isSame)
            $0.name("entries")
            $0.entries(preview.usual.firstBefore, names)
            $0.name("new_entries")
            $0.entries(preview.usual.firstAfter, names)
            $0.name("rankings")
            $0.array(preview.rankings) { writer, part in
                writer.object {
                    $0.member("window", part.ranking.season?.window)
                    $0.member("season", part.ranking.season?.id)
                    $0.member("closed", part.ranking.isClosed)
                    $0.member("result", part.ranking.hasResult)
                    $0.comparison(part.comparison, isSame: part.comparison.isSame)
                    $0.name("reward_changes")
                    $0.array(part.comparison.rewardChanges) { $0.rewardChange($1) }
                }
            }
        }
    }

    private mutating func comparison(_ comparison: DraftComparison, isSame: Bool) {
        member("compared", comparison.count)
        member("moved", comparison.movedCount)
        member("same", isSame)
        name("moves")
        array(comparison.moves) { writer, move in
            writer.object {
                $0.name("user")
                $0.user(move.user[...])
                $0.member("rank", move.before)
                $0.member("new_rank", move.after)
            }
        }
        member("total", comparison.totalBefore)
        member("new_total", comparison.totalAfter)
    }

    private mutating func rewardChange(_ change: DraftComparison.RewardChange) {
        object {
            $0.name("user")
            $0.user(change.user[...])
            $0.member("reward", change.before)
            $0.member("new_reward", change.after)
            $0.member("claimed", change.hasClaimed)
        }
    }

    private mutating func entries(_ entries: [Entry], _ names: NameDirectory.Names) {
        array(entries) { $0.entry($1.named(from: names), ReadOptions()) }
    }
}
