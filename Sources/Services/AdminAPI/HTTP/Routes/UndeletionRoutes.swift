import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import UseCases

extension AdminRoute {
    static let undeletions: [AdminRoute] = [
        AdminRoute(.get, "deleted-projects", [.limit, .cursor, .tenant], for: .members) { exchange in
            let page = try await exchange.administration.deletedProjects(
                of: exchange.tenant, after: exchange.after(), limit: exchange.limit, exchange.call)
            return AdminAnswer.page(page) { deleted in
                deleted.project.json.merged(with: [
                    "deleted_at": .time(deleted.deletedAt), "expires_at": .time(deleted.expiresAt),
                ])
            }
        },
        .withoutFields(.post, "projects/{project}/undelete") { exchange in
            let (project, slugs) = try await exchange.administration.undeleteProject(
                exchange.id("project"), exchange.call)
            return AdminAnswer(project.json.merged(with: ["unpublished": .strings(slugs)]), version: project.version)
        },
        .withoutFields(.post, "projects/{project}/purge") { exchange in
            try await exchange.administration.purgeProject(exchange.id("project"), exchange.call)
        },
        .withoutFields(.post, "tenants/{tenant}/undelete") { exchange in
            let (tenant, slugs) = try await exchange.administration.undeleteTenant(exchange.id("tenant"), exchange.call)
            return AdminAnswer(tenant.json.merged(with: ["unpublished": .strings(slugs)]), version: tenant.version)
        },
    ]
}
