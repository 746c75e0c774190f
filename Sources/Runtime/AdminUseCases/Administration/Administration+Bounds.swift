import ControlPlane
import Formats
import Leaderboards
import UseCases

// The rows that a tenant's members can add to the control database are bounded in proportion to the plan's projects.
// A soft plan is paid for by use, and gets a hundred times as many.
extension Administration {
    private typealias Bound = (count: Int, perProject: Int64, what: String, remedy: String)

    func checkBounds(of change: Change<some Versioned>, by administrator: Administrator) async throws {
        let adding = ["member.add", "token.create", "token.rotate", "key.create", "key.rotate", "project.create"]
        guard administrator != .operator, adding.contains(change.action), let id = change.tenant else { return }
        try await reading {
            guard let tenant = try await store.tenant(id) else { return }
            let plan = try await existingPlan(tenant.plan)
            guard let projects = plan.quota.projects else { return }
            let scale = min(max(projects, 2), 1_000_000) * (plan.quota.isSoft == true ? 100 : 1)
            for bound in try await bounds(on: change.writes) where bound.count >= bound.perProject * scale {
                throw AdminProblem(
                    .planLimit,
                    "The \(plan.name) plan allows \(bound.perProject * scale) \(bound.what). \(bound.remedy)")
            }
        }
    }

    private func bounds(on writes: [ControlWrite]) async throws -> [Bound] {
        let (now, wait) = (clock(), "Older ones are removed after a week.")
        switch writes[0].record {
        case .member(let member):
            let others = try await allMembers(of: member.tenant).filter { $0.id != member.id }
            let count = others.count { !$0.isRemoved }
            return [(count, 25, "members", "Remove one first."), (others.count - count, 75, "removed members", wait)]
        case .token(let token):
            let count = try await allTokens(of: token.member).count
            return [(count, 50, "tokens for each member, including replaced and revoked ones", wait)]
        case .key(let key):
            let keys = try await allKeys(of: key.project)
            return [(keys.count { !$0.isValid(at: now) }, 100, "revoked or expired keys in a project", wait)]
        case .project(let project):
            let deleted = try await allProjects(of: project.tenant).filter(\.isDeleted)
            var unpurgedCount = 0
            for project in deleted where try await auditEntry(of: project.version)?.note.action != "project.purge" {
                unpurgedCount += 1
            }
            // A purged project keeps its row, because the log refers to its id.
            return [
                (unpurgedCount, 2, "deleted projects with their data", "Purge one, or wait until one expires."),
                (deleted.count, 50, "deleted projects in all", "Ask the operator to create this one."),
            ]
        case .plan, .tenant, .order: return []
        }
    }
}
