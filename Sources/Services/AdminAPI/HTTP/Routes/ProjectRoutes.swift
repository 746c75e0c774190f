import AdminUseCases
import ControlPlane
import HTTPTypes
import UseCases

extension AdminRoute {
    static let projects: [AdminRoute] = [
        AdminRoute(.get, "projects", [.limit, .cursor, .all, .tenant], for: .members) { exchange in
            try await exchange.administration.projects(
                of: exchange.tenant, withDeleted: exchange.withAll, after: exchange.after(), limit: exchange.limit,
                exchange.call)
        },
        AdminRoute(.post, "tenants/{tenant}/projects") { exchange in
            let (id, name, environment) = try exchange.read { body -> (ProjectID?, String, Project.Environment) in
                (body.id("id"), body.name("name", required: true) ?? "", body.choice("environment") ?? .live)
            }
            let project = try await exchange.administration.createProject(
                id: id, name: name, environment: environment, in: exchange.id("tenant"), exchange.call)
            return AdminAnswer.created(project.json, version: project.version, at: "projects/\(project.id)")
        },
        AdminRoute(.get, "projects/{project}") { exchange in
            try await exchange.administration.project(exchange.id("project"), exchange.call)
        },
        AdminRoute(.patch, "projects/{project}") { exchange in
            let name = try exchange.read { $0.name("name", required: true) ?? "" }
            return try await exchange.administration.renameProject(exchange.id("project"), to: name, exchange.call)
        },
        .withoutFields(.delete, "projects/{project}") { exchange in
            try await exchange.administration.deleteProject(exchange.id("project"), exchange.call)
        },
        AdminRoute(.get, "projects/{project}/settings") { exchange in
            let project = try await exchange.administration.project(exchange.id("project"), exchange.call)
            return AdminAnswer(project.settingsJSON, version: project.version)
        },
        AdminRoute(.patch, "projects/{project}/settings") { exchange in
            let project = try await exchange.administration.configureProject(
                exchange.id("project"), by: exchange.patch, exchange.call)
            return AdminAnswer(project.settingsJSON, version: project.version)
        },
        AdminRoute(.get, "projects/{project}/limits") { exchange in
            let limits = try await exchange.administration.limits(of: exchange.id("project"), exchange.call)
            return AdminAnswer(limits.json, version: limits.project.version)
        },
        AdminRoute(.get, "projects/{project}/refusals") { exchange in
            try await exchange.administration.refusals(of: exchange.id("project"), exchange.call)
        },
        AdminRoute(.get, "projects/{project}/filter") { exchange in
            let report = try await exchange.administration.filter(of: exchange.id("project"), exchange.call)
            return AdminAnswer(report.json, version: report.project.version)
        },
    ]
}
