import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Leaderboards themselves: create, list, describe, change, delete.
extension GatewayResponder {
    static let leaderboardRoutes = [
        Route(.post, "/v1/leaderboards", scope: .admin, query: [.dryRun]) { try await $0.create($1, $3) },
        Route(.get, "/v1/leaderboards", scope: .read, query: [.limit, .cursor]) { try await $0.list($1, $3) },
        Route(.get, "/v1/leaderboards/{id}", scope: .read) { try await $0.describe($1, $2, $3) },
        Route(.patch, "/v1/leaderboards/{id}", scope: .admin) { try await $0.change($1, $2, $3) },
        Route(.delete, "/v1/leaderboards/{id}", scope: .admin) { try await $0.delete($1, $2, $3) },
    ]

    static let listLimitMax = 100

    func create(_ inquiry: Inquiry, _ query: Query) async throws -> Response {
        let document = try await document(of: inquiry)
        let reader = ObjectReader(document, Findings())
        let (id, definition) = reader.leaderboard()
        var problems = reader.findings.problems
        if id == nil, document.kind == .object, !problems.contains(where: { $0.field == "id" }) {
            problems.insert(contentsOf: Problem(.missingField, at: "id", "The field is required.").fields, at: 0)
        }
        // A refused id is reported first, also when nothing will be created.
        if let id, !problems.isEmpty || query[.dryRun] ?? "false" != "false" {
            try actions.checkNewID(id, by: inquiry.principal)
        }
        guard let id, problems.isEmpty else { throw Problem(Refusal.invalidDefinition(problems)) }
        let key = LeaderboardKey(project: inquiry.project, id: id)
        if try query.flag(.dryRun) { return answer(wouldBe: key, definition) }
        do {
            let created = try await actions.create(id, definition, by: inquiry.principal)
            return answer(changed: created, status: .created, headers: [.location: "/v1/leaderboards/\(id)"])
        } catch let error as ServiceError {
            // A plain sorted set was never created by such a call, so "it exists" alone would be confusing.
            guard error == .refused(.leaderboardExists), let there = try? await service.describe(key).value,
                there.definition.isPlainSet
            else { throw error }
            throw Problem(
                .leaderboardExists,
                "\(id) is a plain sorted set with \(there.entryCount) entries, made over the Redis protocol. Choose "
                    + "another id, or first rename the set (RENAME) or delete it (DEL, or DELETE "
                    + "/v1/leaderboards/\(id)).")
        }
    }

    /// The leaderboard as it would be, with all defaults.
    private func answer(wouldBe key: LeaderboardKey, _ definition: LeaderboardDefinition) -> Response {
        let now = clock.now()
        let description = LeaderboardDescription(
            key: key, definition: definition, createdAt: now, updatedAt: now, entryCount: 0)
        return answer(json: description.json.adding("warnings", definition.warningsJSON))
    }

    func list(_ inquiry: Inquiry, _ query: Query) async throws -> Response {
        let limit = try query.integer(.limit, in: 1...Self.listLimitMax) ?? Self.listLimitMax
        let name = "\(inquiry.project)\nleaderboards"
        let id = try query.name(behind: name)
        // One more than requested shows whether there is a next page.
        let found = try await service.list(for: inquiry.caller, after: id, limit: limit + 1)
        let page = found.prefix(limit)
        let next = found.count > limit ? page.last.map { Cursor(.after($0.key.id)).encoded(for: name) } : nil
        return answer {
            $0.array("leaderboards", page) { $0.value($1.json) }
            $0.member("next", next)
        }
    }

    func describe(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let key = try inquiry.key(match)
        let known = try TagCondition(inquiry.request.headers, .ifNoneMatch)
        let description = try await service.describe(key)
        let tag = description.entityTag
        if let known, known.names(tag) { return Response(status: .notModified, headers: [.eTag: tag]) }
        return answer(description, tag: tag)
    }

    /// A merge patch, applied to the definition as `GET` shows it.
    func change(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let key = try inquiry.key(match)
        let expected = try TagCondition(inquiry.request.headers, .ifMatch)
        let patch = try await document(of: inquiry, types: ["application/merge-patch+json", "application/json"])
        guard patch.kind == .object else {
            throw JSONError(.wrongType, "Expected an object, not \(patch.kind.rawValue).")
        }
        let current = try await service.describe(key).value.definition
        if expected?.allows(version: current.version) == false { throw Problem.precondition(current.version) }
        let definition = try ObjectReader.read(patch) { try $0.patching(current, id: key.id) }
        do {
            return answer(
                changed: try await actions.change(key.id, from: current, to: definition, by: inquiry.principal))
        } catch ServiceError.refused(.versionConflict(let version)) where expected != nil {
            throw Problem.precondition(version)
        }
    }

    func delete(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let key = try inquiry.key(match)
        var version: UInt32?
        if let expected = try TagCondition(inquiry.request.headers, .ifMatch) {
            let current = try await service.describe(key).value.definition.version
            guard expected.allows(version: current) else { throw Problem.precondition(current) }
            if !expected.isAny { version = current }
        }
        do {
            try await actions.delete(key.id, ifVersion: version, by: inquiry.principal)
        } catch ServiceError.refused(.versionConflict(let current)) {
            throw Problem.precondition(current)
        }
        return Response(status: .noContent)
    }

    func document(of inquiry: Inquiry, types: [String] = ["application/json"]) async throws -> JSONValue {
        try await utf8(body(of: inquiry, types: types)).withUnsafeReadableBytes { bytes throws(JSONError) in
            try JSONValue(bytes)
        }
    }

    func answer(
        changed description: Positioned<LeaderboardDescription>, status: HTTPResponse.Status = .ok,
        headers: HTTPFields = [:]
    ) -> Response {
        answer(
            description, tag: description.versionTag, status: status, headers: headers,
            warnings: description.value.definition.warningsJSON)
    }

    private func answer(
        _ description: Positioned<LeaderboardDescription>, tag: String, status: HTTPResponse.Status = .ok,
        headers: HTTPFields = [:], warnings: JSONValue? = nil
    ) -> Response {
        var headers = headers
        headers[.eTag] = tag
        let json = description.value.json.adding("position", .string(description.position.description))
        return answer(json: json.adding("warnings", warnings), status: status, headers: headers)
    }
}

extension LeaderboardDefinition {
    /// Copies bounds that are equal numbers from the definition that this one replaces. They may be stored in another
    /// form than the one they are read in, and a column that differs would count as changed.
    mutating func keepSpelling(of current: LeaderboardDefinition) {
        for (index, old) in current.columns.enumerated() where index < columns.count && columns[index].type == old.type
        {
            for bound in [\Column.minimum, \Column.maximum] {
                let (new, stored) = (columns[index][keyPath: bound], old[keyPath: bound])
                if new.flatMap(old.bits(of:)) == stored.flatMap(old.bits(of:)) {
                    columns[index][keyPath: bound] = stored
                }
            }
        }
    }
}

extension Problem {
    fileprivate static func precondition(_ version: UInt32) -> Problem {
        Problem(.preconditionFailed, "The current version is \(version). Read it, then make your change again.")
    }
}
