package import ControlPlane
import SQLDatabases

extension SQLControlStore {
    package func tenant(_ id: TenantID) async throws(ControlError) -> Tenant? { try await one(id.text) }
    package func project(_ id: ProjectID) async throws(ControlError) -> Project? { try await one(id.text) }
    package func member(_ id: MemberID) async throws(ControlError) -> Member? { try await one(id.text) }
    package func key(_ id: KeyID) async throws(ControlError) -> KeyRecord? { try await one(id.text) }
    package func plan(_ id: PlanID) async throws(ControlError) -> Plan? { try await one(id.text) }

    package func tenants(after id: TenantID?, limit: Int) async throws(ControlError) -> [Tenant] {
        try await select(Tenant.table.page, [.text(id?.text ?? ""), .count(limit)])
    }

    package func projects(
        of tenant: TenantID?, after id: ProjectID?, limit: Int
    ) async throws(ControlError) -> [Project] {
        guard let tenant else { return try await select(Project.table.page, [.text(id?.text ?? ""), .count(limit)]) }
        return try await select(Self.projectsOfTenant, [.text(tenant.text), .text(id?.text ?? ""), .count(limit)])
    }

    package func members(of tenant: TenantID, after id: MemberID?, limit: Int) async throws(ControlError) -> [Member] {
        try await select(Self.membersOfTenant, [.text(tenant.text), .text(id?.text ?? ""), .count(limit)])
    }

    package func keys(of project: ProjectID, after id: KeyID?, limit: Int) async throws(ControlError) -> [KeyRecord] {
        try await select(Self.keysOfProject, [.text(project.text), .text(id?.text ?? ""), .count(limit)])
    }

    package func plans() async throws(ControlError) -> [Plan] {
        try await select(Plan.table.page, [.text(""), .integer(.max)])
    }

    package func order(_ id: OrderID) async throws(ControlError) -> ClusterOrder? { try await one(id.text) }

    package func orders(of cluster: String) async throws(ControlError) -> [ClusterOrder] {
        try await select(ClusterOrder.ofCluster, [.text(cluster), .text(ClusterOrder.State.lifted.rawValue)])
    }

    private static let projectsOfTenant = Project.table.page(ofOwner: "tenant")
    private static let membersOfTenant = Member.table.page(ofOwner: "tenant")
    private static let keysOfProject = KeyRecord.table.page(ofOwner: "project")

    private func one<Record: StoredRecord>(_ id: String) async throws(ControlError) -> Record? {
        try await (select(Record.table.one, [.text(id)]) as [Record]).first
    }
}
