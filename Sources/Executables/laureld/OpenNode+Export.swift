import AdminAPI
import AdminUseCases
import ControlPlane
import HTTPGateway
import Leaderboards
import RedisFrontend
import SQLDatabases
import UseCases

extension OpenNode {
    /// A project's export uses the documents of both APIs.
    func addExport(to hooks: inout Administration.Hooks) {
        hooks.export = { [service, actions, history = history?.store] administration, project, call in
            let game = GameExport(of: project.id.text, from: service, actions, history: history) { $0.name }
            let data = try await game.prepare()
            @Sendable func records(_ output: ExportWriter) async throws {
                try await administration.writeRecords(of: project, call, to: output)
            }
            return [records, data]
        }
    }
}
