package import ControlPlane
import EventHistories
import Formats
import Leaderboards
import Logging
import NodeCalls
package import UseCases

/// An authorized download of all of a project's data.
package struct ProjectExport: Sendable {
    fileprivate let administration: Administration
    fileprivate let project: Project
    fileprivate let call: AdminCall
    fileprivate let sections: [ExportWriter.Section]

    package var fileName: String { "\(project.id).json" }

    /// If it throws, close the connection without ending the response.
    package func write(to send: @escaping ExportWriter.Output) async throws {
        let output = ExportWriter { part in
            try await checkAccess()
            try await send(part)
        }
        do {
            try await output.add("export") {
                $0.member("version", 1)
                $0.member("exported_at", administration.clock())
            }
            for section in sections { try await section(output) }
            try await output.finish()
        } catch {
            let reason = (error as? ServiceError)?.text ?? "\(type(of: error))"
            administration.hooks.logger.notice("the export of project \(project.id) was interrupted: \(reason)")
            throw error
        }
    }

    /// A download can take hours. Meanwhile its caller can lose access, and a purge can remove what is left to send.
    private func checkAccess() async throws {
        try await administration.existingProject(project.id, call).checkNotDeleted()
        guard case .member(let id, let tenant, _) = call.administrator else { return }
        let store = administration.store
        let member = try await administration.existingMember(id, call)
        var isValid = !member.isRemoved && member.administrator.may(.manage, in: tenant)
        if try await store.tenant(tenant)?.status != .active { isValid = false }
        if let token = call.token, try await store.token(token.id)?.isValid(at: administration.clock()) != true {
            isValid = false
        }
        if !isValid { throw AdminProblem(.forbidden, "You no longer have access to this project.") }
    }
}

extension Administration {
    /// For each of a tenant's projects, on all nodes together.
    private static let exportsPerHour = 10

    package func exportProject(_ id: ProjectID, _ call: AdminCall) async throws -> ProjectExport {
        let project = try await project(id, call)
        try call.administrator.check(.manage, in: project.tenant)
        try project.checkNotDeleted()
        if call.administrator != .operator { try await chargeExport(to: project.tenant) }
        let sections: [ExportWriter.Section]
        do {
            sections = try await hooks.export(self, project, call)
        } catch let error as ServiceError {
            let reason = error == .unknownOperation ? "the service is being upgraded" : error.text
            throw AdminProblem(.unavailable, "The data can't be exported right now: \(reason).", retryAfter: 60)
        } catch is FeedError {
            throw AdminProblem(.unavailable, "The data can't be exported while the history is down.", retryAfter: 60)
        }
        try await audit(call, "project.export", id.text, tenant: project.tenant, detail: "")
        return ProjectExport(administration: self, project: project, call: call, sections: sections)
    }

    private func chargeExport(to tenant: TenantID) async throws {
        let projects = try await reading { try await allProjects(of: tenant) }
        let count = Self.exportsPerHour * max(1, projects.count { !$0.isDeleted })
        let limit = try accounts.limit("exports \(tenant)", to: count, minutes: 60)
        guard let end = try await accounts.retryTime(afterCharging: [limit]) else { return }
        throw AdminProblem(
            .rateLimited, "Your studio has reached its limit of \(count) downloads an hour. Try again later.",
            retryAfter: max(1, Int(end.milliseconds - clock().milliseconds) / 1000))
    }
}
