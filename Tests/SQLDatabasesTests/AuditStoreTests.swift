import ControlPlane
import Leaderboards
import Testing

@testable import ControlDatabase
@testable import SQLDatabases

struct AuditStoreTests {
    @Test("Redaction changes only one project's entries about one player", arguments: [Engine.sqlite, .postgres])
    func redaction(_ engine: Engine) async throws {
        let rows = [
            ("player.hide", "p/é_%", "p/a player"), ("review.keep", "p/race/é_%", "p/race/a player"),
            ("player.hide", "p/xé_%", "p/xé_%"), ("player.hide", "p/éa", "p/éa"), ("player.hide", "p/a", "p/a"),
            ("player.hide", "pp/é_%", "pp/é_%"), ("review.rules", "p/é_%", "p/é_%"),
            ("run.accept", "p/race/é_%", "p/race/a player"),
        ]
        let tenant = TenantID(unchecked: "acme")
        let place = try await engine.place()
        defer { withExtendedLifetime(place) {} }
        try await place.with { database in
            let store = try await SQLControlStore(database)
            try await store.append(
                rows.map { (AuditNote(actor: "key k", action: $0.0, target: $0.1, tenant: tenant), .example) })
            let (project, earlier) = (ProjectID(unchecked: "p"), Timestamp.example.advanced(by: .seconds(-1)))
            try await store.redact(player: "é_%", in: project, of: tenant, until: .example)
            // This player has returned since their erasure.
            try await store.redact(player: "a", in: project, of: tenant, until: earlier)
            let entries = try await store.audit(of: tenant, before: nil, limit: 100)
            #expect(entries.reversed().map(\.note.target) == rows.map(\.2))
            #expect(try await Set(store.auditEntries(during: earlier...Timestamp.example)) == Set(entries))
            #expect(try await store.commit([], .example, at: .example) == Int64(rows.count + 1))
        }
    }
}
