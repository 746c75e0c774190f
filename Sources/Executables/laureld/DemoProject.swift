import ControlDatabase
import ControlPlane
import Foundation
import Jobs
import Leaderboards
import NodeCalls
import NodeSettings
import PublicPages
import ServiceLifecycle
import Tenancy
import UseCases

extension OpenNode {
    /// Nil unless the settings want one.
    var demonstration: Demonstration? {
        guard context.settings.hasDemonstration else { return nil }
        return Demonstration(
            of: service, names: names, clock: SystemClock(),
            secret: control.gatekeeper.lastingSecret(for: "demo players"))
    }

    /// Plays along, on one node of a cluster.
    func demonstrationService(isResponsible: @escaping @Sendable () async -> Bool) async throws -> (any Service)? {
        guard let demonstration else { return nil }
        if control.copied == nil {
            try await control.addDemoProject(secret: control.gatekeeper.lastingSecret(for: "demo players"))
        }
        return PeriodicJob(
            "the demo", every: .seconds(2), state: Demonstration.Course(), logger: context.logger, when: isResponsible,
            step: { [liveBoards] in try await demonstration.goOn(&$0, isWatched: liveBoards.watcherCount > 0) })
    }
}

extension OpenControlPlane {
    /// A project in which every visitor may send scores of their own, and only a few at a time.
    fileprivate func addDemoProject(secret: [UInt8]) async throws {
        var settings = ProjectSettings.initial
        var tokens = PlayerTokenSettings()
        tokens.keys = [.init(id: nil, algorithm: .hs256, material: Data(secret).base64EncodedString())]
        settings.playerTokens = tokens
        settings.addressRate = Rate(requests: 20, seconds: 1, burst: 200)
        settings.authoritativeLeaderboards = ["careers"]
        settings.history = .nothing
        var (reaction, careers) = (
            PublicBoard(slug: "reaction", leaderboard: "reaction"), PublicBoard(slug: "careers", leaderboard: "careers")
        )
        reaction.title = "The quickest"
        careers.title = "Basketball careers"
        settings.publicBoards = [reaction, careers]
        let id = ProjectID(unchecked: Demonstration.project)
        let now = AccessClock.system.now()
        var project = Project(
            id: id, tenant: TenantID(unchecked: "default"), name: "Demonstration", settings: settings, createdAt: now)
        if let known = try await store.project(id) {
            // Somebody may have changed it; only the key must be this node's.
            if known.settings.playerTokens == tokens || known.isDeleted { return }
            project = known
            project.settings.playerTokens = tokens
        }
        let note = AuditNote(
            actor: "laureld", action: "project.demo", target: id.text, tenant: project.tenant, detail: "setting demo")
        do throws(ControlError) {
            try await store.commit(
                [project.version == 0 ? .insert(.project(project)) : .replace(.project(project))], note, at: now)
        } catch {
            // Another node was faster.
            guard case .exists = error else { throw error }
        }
        try await directory.refresh()
    }
}
