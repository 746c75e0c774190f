package import ControlPlane
package import Tenancy
package import UseCases

extension Administration {
    private static let heaviestCount = 20

    /// Addresses are personal data, so only members who can deny them see them.
    package func traffic(of id: ProjectID, _ call: AdminCall) async throws -> TrafficReport {
        let seesAddresses = call.administrator.may(.configure, in: try await project(id, call).tenant)
        var report = await hooks.traffic(id)
        report.players = Array(report.players.prefix(Self.heaviestCount))
        report.addresses = seesAddresses ? Array(report.addresses.prefix(Self.heaviestCount)) : []
        return report
    }

    /// Whether one player could use up a limit of the project that fair shares would divide.
    package func isUnprotected(_ project: Project) -> Bool {
        guard !project.settings.hasFairShares, let quota = hooks.directory?.quota(of: project.id) else { return false }
        return quota.limitsPlaying || quota.streams != nil || quota.rate != nil || project.settings.rate != nil
    }

    package func unprotectedProjects(
        of tenant: TenantID?, after id: ProjectID?, limit: Int, _ call: AdminCall
    ) async throws -> AdminPage<Project> {
        let page = try await projects(of: tenant, after: id, limit: limit, call)
        return AdminPage(items: page.items.filter(isUnprotected), next: page.next)
    }
}
