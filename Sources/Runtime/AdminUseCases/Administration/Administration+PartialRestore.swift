package import ControlPlane
package import EventHistories
import Formats
package import Leaderboards
package import NodeCalls
import ShardModel
package import UseCases

/// The connections of partial restores to the node.
package struct PartialRestoreHooks: Sendable {
    fileprivate let service: any LeaderboardService
    fileprivate let history: (any PurgeableHistory)?

    package init(_ service: any LeaderboardService, history: (any PurgeableHistory)?) {
        (self.service, self.history) = (service, history)
    }
}

/// What the client of a partial restore needs before its first step.
package struct RestoreDestination: Sendable {
    /// Nil if the project has keys in several regions, so that the number says nothing about which lie together.
    package let shardCount: Int?
    /// The history's erasures, by the hexadecimal SHA-256 of the player's id. Older versions listed them nowhere else.
    package let erasures: [String: Timestamp]
    /// The ids that have as many deleted copies as the trash keeps.
    package let irreplaceable: [String]

    /// As `TrashLimits.copyCountMax`.
    fileprivate static let copyCountMax = 5
}

// The client reads the backup and drives the restore. Its parcels bypass every rule, so only the operator may send them.
extension Administration {
    package func restoreDestination(_ id: ProjectID, _ call: AdminCall) async throws -> RestoreDestination {
        _ = try await restorableProject(id, call)
        let node = try partialRestoreHooks()
        if hooks.cluster?.layout.isDividing == true {
            throw AdminProblem(.unavailable, "The shards are being divided. Restore when that is done.")
        }
        let erasures: [String: Timestamp]?
        do throws(FeedError) { erasures = try await node.history?.erasures(in: id.text, after: .start) } catch {
            throw AdminProblem(.unavailable, "The history's erasures can't be read: \(error.reason)", retryAfter: 5)
        }
        let deleted = try await restoring { try await node.service.deletedLeaderboards(of: id.text) }
        let full = Dictionary(grouping: deleted, by: \.key.id).filter {
            $0.value.count >= RestoreDestination.copyCountMax
        }
        let isInOneRegion = node.service.furtherRegions(of: id.text).isEmpty
        return RestoreDestination(
            shardCount: isInOneRegion ? hooks.cluster?.layout.to ?? node.service.shardCount : nil,
            erasures: erasures ?? [:],
            irreplaceable: full.keys.sorted())
    }

    /// Records the start or the end of a partial restore.
    package func noteRestore(of id: ProjectID, detail: String, _ call: AdminCall) async throws {
        let project = try await restorableProject(id, call)
        try await audit(call, "project.restore", id.text, tenant: project.tenant, detail: detail)
    }

    /// Carries a ban of a purged project over to the one that gets its data.
    package func restoreBan(of user: [UInt8], in id: ProjectID, _ call: AdminCall) async throws {
        _ = try await restorableProject(id, call)
        let service = try partialRestoreHooks().service
        if user.isEmpty {
            throw AdminProblem(fields: [DefinitionProblem(field: "ban", code: "value", message: "It isn't base64url.")])
        }
        try await restoring { try await service.setBanned(true, project: id.text, user: user) }
    }

    /// Takes an encoded `RestoreStepRequest`, and returns its encoded result.
    package func performRestoreStep(_ bytes: [UInt8], in id: ProjectID, _ call: AdminCall) async throws -> [UInt8] {
        let project = try await restorableProject(id, call)
        let service = try partialRestoreHooks().service
        guard let request = try? RestoreStepRequest.decode(bytes), request.isForClients,
            request.keys.allSatisfy({ $0.project == id.text })
        else {
            let message = "It isn't a step for this project. Use the version of laurel that came with the node."
            throw AdminProblem(fields: [DefinitionProblem(field: "step", code: "value", message: message)])
        }
        // In a task of its own, so that a client that is killed leaves neither a lock nor a change without its entry.
        let task = Task { () async throws -> [UInt8] in
            let reply = try await restoring { try await service.perform(request, at: clock()) }
            if let key = reply.restored {
                try await audit(call, "leaderboard.restore", "\(id.text)/\(key.id)", tenant: project.tenant, detail: "")
            }
            return reply.bytes
        }
        return try await task.value
    }

    private func restorableProject(_ id: ProjectID, _ call: AdminCall) async throws -> Project {
        let project = try await reading { try await existingProject(id, call) }
        try call.administrator.check(.operate, in: project.tenant)
        if project.isDeleted {
            throw AdminProblem(
                .projectDeleted,
                "Project \(id) is deleted. Undelete it first. After its purge, restore it --into a new project.")
        }
        return project
    }

    private func partialRestoreHooks() throws -> PartialRestoreHooks {
        guard let node = hooks.partialRestore else { throw AdminProblem(.notFound, "This node has no leaderboards.") }
        return node
    }

    private func restoring<Value>(_ body: () async throws -> Value) async throws -> Value {
        do { return try await body() } catch let error as ServiceError { throw AdminProblem(restoring: error) }
    }
}

extension AdminProblem {
    fileprivate init(restoring error: ServiceError) {
        switch error {
        case .refused(.objection(.busy)):
            self.init(.unavailable, "Another restore, a move or a transaction is in the way.", retryAfter: 1)
        case .refused(.invalidDefinition(let problems)): self.init(fields: problems)
        case .refused, .noSpace, .corrupted: self.init(.notPossible, error.text + ".")
        case .outcomeUnknown: self.init(.outcomeUnknown, error.text + ".", retryAfter: 1)
        case .overloaded, .unavailable, .moved: self.init(.unavailable, error.text + ".", retryAfter: 1)
        }
    }
}
