internal import ControlPlane
internal import Leaderboards

// Which projects have ever had an anonymous player.
extension AccessDirectory {
    package func usesAnonymity(_ id: String) -> Bool {
        project(ProjectID(unchecked: id))?.project.settings.usesAnonymity == true
    }

    /// Returns once the other nodes have had time to read it.
    package func recordAnonymity(in id: String) async throws {
        // Fails if the database is another installation's.
        try await refresh()
        guard var project = try await store.project(ProjectID(unchecked: id)), !project.isDeleted else { return }
        if project.settings.usesAnonymity != true {
            project.settings.usesAnonymity = true
            let note = AuditNote(actor: "laureld", action: "project.anonymity", target: id, tenant: project.tenant)
            do throws(ControlError) {
                try await store.commit([.replace(.project(project))], note, at: clock.now())
            } catch {
                // Another request may have been faster.
                guard try await store.project(project.id)?.settings.usesAnonymity == true else { throw error }
            }
        }
        try await refresh()
        try await clock.sleep(configuration.interval * 2)
    }
}
